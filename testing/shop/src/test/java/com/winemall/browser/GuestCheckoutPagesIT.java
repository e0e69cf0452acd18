package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.nio.file.Files;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Guest checkout on a phone, and what staff do for a guest.
@Tag("slow")
class GuestCheckoutPagesIT extends ShoppingTest {

    private static final String PAID = "Thank you! Your order is confirmed";

    private final String email = unique("guest") + "@example.test";

    @BeforeEach
    void use_a_phone() {
        page.setViewportSize(390, 844);
    }

    @Test
    void a_guest_buys_in_two_browsers_mistypes_once_and_claims_both_orders() {
        var wine = addWine(7);
        open(wine);
        checkOutAsGuest(email);
        orderAndPay("250,000 won");
        pay();
        assertThat(page.locator("main h1")).hasCSS("outline-style", "none");
        assertThat(page.getByText("We send your order emails to " + email)).isVisible();
        var firstOrder = shop.awaitLink(email, "/orders/");

        changeDevice();
        open(wine);
        checkOutAsGuest("typo-" + email);
        orderAndPay("250,000 won");
        pay();
        page.getByText("Wrong email address?").click();
        page.locator("[name=email]").fill(email);
        button("Update address").click();
        assertThat(page.getByText("We send your order emails to " + email)).isVisible();
        eventually().until(() -> shop.mailbox().to(email).size() == 2);

        changeDevice();
        page.navigate(firstOrder);
        page.locator("[name=email]").fill(email);
        assertThat(page.locator("[type=password]")).hasCount(0);
        button("Email me a login link").click();
        assertThat(page.getByText("We sent a link to " + email)).isVisible();
        signUpWithLink(email);
        assertThat(button("Add to my account")).isVisible();
        button("Add to my account").click();
        assertThat(heading(PAID)).isVisible();
        open("/orders");
        assertThat(heading("Guest orders with your email address")).isVisible();
        button("Add to my account").click();
        assertThat(page.locator(".lines .line")).hasCount(2);

        open("/account");
        page.getByText("Not set").click();
        page.locator("details[open] button").click();
        page.navigate(shop.awaitLink(email, "/reset"));
        assertThat(shop.mailbox().to(email).getFirst().subject()).endsWith("Set your password");
        assertThat(heading("Set your password")).isVisible();
        page.locator("[name=password]").fill("a long secret of the cellar");
        button("Save password").click();
        assertThat(page.getByText("Set a new password")).isVisible();
    }

    @Test
    void
            a_guest_without_a_phone_subscribes_and_pays_for_a_bottle_that_staff_add_to_a_postponed_box() {
        merchant.changeSettings("delivery", it -> it.put("cost", 3_000));
        var wine = addWine(7);
        open(wine);
        checkOutAsGuest(email);
        page.getByLabel("Email me with news and offers").check();
        choosePlace("DELIVERY");
        page.getByLabel("Postal code").fill("04524");
        page.locator("[name=line1]").fill("110 Sejong-daero");
        saveScreenshot("list-guest-checkout");
        orderAndPay("253,000 won");
        pay();
        var first = page.url().replaceAll(".*/|\\?.*", "");
        page.navigate(shop.awaitLink(email, "/confirm"));
        button("Confirm subscription").click();
        assertThat(page.getByText("You are subscribed")).isVisible();

        changeDevice();
        page.setViewportSize(1280, 900);
        openAsAdministrator("/console/orders/" + first);
        var form = Console.openAction(page, "Do not ship before");
        var day = LocalDate.ofInstant(shop.now(), ZoneOffset.UTC).plusDays(20);
        form.getByLabel("Earliest shipping date").fill(day.toString());
        saveScreenshot("list-postpone");
        button("Save date").click();
        var dayInWords = day.format(DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.ENGLISH));
        assertThat(page.getByText("Do not ship before " + dayInWords)).isVisible();
        Console.action(page, "Add wines").click();
        page.getByLabel("Find a wine").fill(titleOf(wine));
        button(titleOf(wine)).click();
        page.getByLabel("The customer requested these wines").check();
        button("Place order for").click();
        assertThat(page.locator("dialog [role=status] .notice")).containsText("Reserved until");
        saveScreenshot("list-add-wines");
        var added =
                page.locator("dialog [role=status] a").getAttribute("href").replace("/console", "");
        open("/console/packing?q=" + first + "&status=POSTPONED");
        assertThat(row("Do not ship before")).hasCount(1);
        saveScreenshot("list-postponed-orders");
        assertThat(merchant.read("/api/orders?scope=all&postponed=false&q=" + first).get("content"))
                .isEmpty();
        merchant.login().post("/api/orders/" + first + "/packing", Map.of()).expect(409);

        changeDevice();
        page.setViewportSize(390, 844);
        page.navigate(awaitPaymentLink(email, added));
        page.locator("[name=email]").fill(email);
        button("Email me a login link").click();
        signUpWithLink(email);
        button("Add to my account").click();
        page.getByLabel("old enough to buy alcohol").check();
        saveScreenshot("list-pay-addition");
        button("Pay 250,000 won").click();
        pay();
        assertThat(page.getByText("We will not ship your order before " + dayInWords)).isVisible();
        saveScreenshot("list-postponed-order");
        assertThat(merchant.read("/api" + added).get("boxId").asString()).isEqualTo(first);
        assertThat(merchant.read("/api/users?email=" + email).at("/0").has("marketingConsentAt"))
                .isTrue();
        assertThat(shop.mailbox().to(email))
                .filteredOn(it -> it.text().contains(added))
                .isNotEmpty()
                .noneMatch(it -> it.text().contains("253,000"));
    }

    @Test
    void a_login_link_in_a_new_tab_keeps_the_address_and_the_gift_message() {
        open(addWine(3));
        checkOutAsGuest(email);
        choosePlace("DELIVERY");
        page.locator("[name=line1]").fill("1 Sejong-daero");
        page.getByLabel("Add a gift message").check();
        page.locator("[name=giftMessage]").fill("Happy birthday");
        button("Log in").click();
        button("Email me a login link").click();
        assertThat(page.getByText("We sent a link to " + email)).isVisible();

        page.evaluate("sessionStorage.clear()");
        signUpWithLink(email);

        assertThat(page.locator("[name=line1]")).hasValue("1 Sejong-daero");
        assertThat(page.locator("[name=giftMessage]")).hasValue("Happy birthday");
        assertThat((String) page.evaluate("JSON.stringify(localStorage)"))
                .doesNotContain("Sejong", "birthday");

        page.locator("[name=phone]").fill("010-1234-5678");
        page.locator("[name=postalCode]").fill("1");
        orderAndPay("250,000 won");
        assertThat(page.getByText("Not accepted: Post")).isVisible();
        assertThat(page.locator("main")).not().containsText("postalCode");
    }

    @Test
    void the_owner_declines_a_strangers_order() {
        var owner = logIn();
        shop.guest(owner.login().email(), shop.newNetwork()).buy(addWine(7), 1);
        open("/orders");

        button("Not my order").click();
        page.getByRole(AriaRole.DIALOG).getByText("Not my order").click();

        assertThat(heading("Guest orders with your email address")).isHidden();
        assertThat(page.getByText("You have not placed any orders yet.")).isVisible();
    }

    @Test
    void the_basket_and_a_limited_code_survive_the_confirmation_of_the_address() {
        var code = merchant.addDiscountCode(50_000, Map.of());
        open(addWine(7));
        checkOutAsGuest(email);
        page.getByLabel("Promo code").fill(code);
        button("Apply").click();
        button("Email me a login link").click();
        assertThat(page.getByText("We sent a link to " + email)).isVisible();

        signUpWithLink(email);

        assertThat(button("Order and pay 200,000 won")).isVisible();
    }

    @Test
    void staff_correct_an_address_hand_over_on_an_id_and_export_the_data() throws IOException {
        var guest = shop.guest("typo-" + email, shop.newNetwork());
        var order = guest.order(addWine(7), 1, Map.of("fulfilment", PICKUP)).pay();
        merchant.post(order.path() + "/readiness", Map.of());
        page.setViewportSize(1280, 900);
        logIn(merchant.login());

        open("/console/customers/" + guest.id());
        button("Correct email address").click();
        page.locator("[name=email]").fill(email);
        button("Save address").click();
        eventually().until(() -> !shop.mailbox().to(email).isEmpty());
        open("/console/pickup");
        page.getByRole(AriaRole.ROW)
                .filter(
                        new Locator.FilterOptions()
                                .setHas(page.locator("a[href$='" + order.id() + "']")))
                .getByText("Hand over on ID")
                .click();
        page.getByLabel("I have checked the ID").check();
        page.locator("main form.stack button").click();
        order.awaitStatus("COLLECTED");
        open("/console/orders/" + order.id());
        assertThat(page.getByText("On an identity document, without the code")).isVisible();
        open("/console/customers/" + guest.id());
        button("More actions").click();
        button("Export data").click();
        var download = page.waitForDownload(() -> button("Download").click());

        assertThat(Files.readString(download.path()))
                .contains(email, order.id(), "ORDER_PAID", "userAgent", "timeline");
    }

    private void checkOutAsGuest(String address) {
        checkOut();
        page.locator("[name=name]").fill("Kim Seoyeon");
        page.locator("[name=email]").fill(address);
    }

    private void pay() {
        assertThat(heading("Test payment")).isVisible();
        button("Pay").click();
        assertThat(heading(PAID)).isVisible();
    }

    private void changeDevice() {
        open("/terms");
        page.context().clearCookies();
        page.evaluate("localStorage.clear(); sessionStorage.clear()");
    }
}
