package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.browser.Console.action;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Closing the shop, and the email to staff for a new order.
@Tag("slow")
class HolidayPagesIT extends ShoppingTest {

    private static final ZoneId SEOUL = ZoneId.of("Asia/Seoul");

    @Test
    void customers_read_until_when_and_why_and_order_again_once_the_shop_is_opened() {
        var last = LocalDate.ofInstant(shop.now(), SEOUL).plusDays(3);
        var customer = shop.newShopper();
        var unpaid = unpaidOrder(customer);
        var wine = addWine(7);
        merchant.endCurrentSales();
        var release = planRelease(Duration.ofDays(1), Map.of());
        merchant.afterTest(() -> merchant.login().delete("/api/holiday").expect(204));
        openAsAdministrator("/console/holidays");
        page.getByLabel("Last day closed").fill(last.toString());
        page.getByLabel("in English").fill("We are at the harvest.");
        button("Close shop").click();
        assertThat(page.locator("[role=alert] a"))
                .hasAttribute("href", "/console/sales/" + release.id());
        merchant.login().delete(release.path()).expect(204);
        button("Close shop").click();
        assertThat(heading("The shop is closed")).isVisible();
        assertThat(Instant.parse(merchant.read("/api/holiday").at("/holiday/until").asString()))
                .isEqualTo(last.plusDays(1).atStartOfDay(SEOUL).toInstant());

        logIn(customer.login());
        open(wine);
        checkOut();
        assertThat(page.locator(".basket"))
                .containsText(
                        "You can order again from 00:00 on " + last.plusDays(1).getDayOfMonth());
        assertThat(page.locator(".basket")).containsText("We are at the harvest.");
        assertThat(button("Order and pay")).hasCount(0);
        open(unpaid);
        assertThat(button("Pay").first()).isVisible();

        openAsAdministrator("/console/packing");
        link("Reopen early").click();
        button("Reopen now").click();
        assertThat(heading("The shop is open")).isVisible();
        logIn(customer.login());
        open("/basket");
        assertThat(button("Order and pay")).isVisible();
    }

    @Test
    void an_administrator_chooses_who_gets_an_email_for_each_new_order() {
        var path = "/api/notifications/new-order-recipients";
        var before = Map.of("addresses", merchant.read(path).get("addresses"));
        merchant.afterTest(() -> merchant.login().put(path, before).expect(200));

        openAsAdministrator("/console/emails");
        action(page, "Edit recipients").click();
        page.getByLabel("Staff email addresses").fill("a@shop.test, b@shop.test");

        button("Save recipients").click();

        assertThat(page.getByText("Sent to a@shop.test, b@shop.test when")).isVisible();
        assertThat(merchant.read(path).get("addresses").values())
                .map(JsonNode::asString)
                .containsExactly("a@shop.test", "b@shop.test");
    }
}
