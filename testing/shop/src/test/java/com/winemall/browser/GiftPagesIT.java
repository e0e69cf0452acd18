package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goods and gift messages, from the product's page to the packing slip.
@Tag("slow")
class GiftPagesIT extends ShoppingTest {

    private static final String MESSAGE = "Happy birthday, Jun!";

    @Test
    void a_gift_box_needs_a_wine_and_the_gift_message_is_printed_on_the_slip() {
        var box = addWine(7, Map.of("name", "Gift box", "type", "GOODS", "price", 12_000));
        var wine = addWine(7);
        var customer = logIn();
        var home = deliveryTo("Kim Seoyeon", "010-1234-5678", "1 Home-ro");
        ship(unpaidOrder(customer, Map.of("fulfilment", home, "confirmedAge", 19)).pay());

        open(box);
        assertThat(page.locator("h1")).containsText("Gift box");
        assertThat(page.locator(".product")).not().containsText("750");
        checkOut();
        assertThat(page.getByText("An order needs at least one wine")).isVisible();

        open(wine);
        checkOut();
        page.getByLabel("Add a gift message").check();
        page.locator("[name=giftMessage]").fill(MESSAGE);
        page.reload();
        assertThat(page.locator("[name=giftMessage]")).hasValue(MESSAGE);
        button("Order and pay 262,000 won").click();
        assertThat(heading("Test payment")).isVisible();
        button("Pay").click();

        assertThat(heading("Thank you! Your order is confirmed")).isVisible();
        assertThat(page.getByText("1 item at")).isVisible();
        assertThat(page.locator(".gift-message")).containsText(MESSAGE);

        openAs("CELLAR", "/console/packing/slips?order=" + shownOrder(customer).id());
        assertThat(page.locator(".slip")).containsText("Gift box");
        assertThat(page.locator(".slip .gift-message")).containsText(MESSAGE);
    }
}
