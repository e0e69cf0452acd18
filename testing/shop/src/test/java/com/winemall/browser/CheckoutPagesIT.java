package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.winemall.shop.Shopper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// The way from the basket to the payment, which takes one page and one button.
@Tag("slow")
class CheckoutPagesIT extends ShoppingTest {

    private static final Map<String, ?> HOME =
            deliveryTo("Kim Seoyeon", "010-1234-5678", "1 Home-ro");
    private static final String PAID = "Thank you! Your order is confirmed";

    private final String email = unique("kim") + "@example.test";

    @Test
    void a_returning_customer_gets_from_the_shelf_to_the_payment_with_four_taps() {
        var customer = logIn();
        ship(unpaidOrder(customer, Map.of("fulfilment", HOME, "confirmedAge", 19)).pay());
        var wine = addWine(7);
        page.setViewportSize(390, 844);
        open("/?sort=newest");
        page.evaluate(
                """
                () => {
                  const count = (name) => (sessionStorage[name] = +(sessionStorage[name] ?? 0) + 1);
                  addEventListener("pointerdown", () => count("taps"), true);
                  new MutationObserver(() => document.querySelector(".countdown") && count("countdowns"))
                    .observe(document.body, { childList: true, subtree: true });
                }
                """);

        page.locator("a[href='" + pageOf(wine) + "']").click();
        checkOut();
        button("Order and pay 250,000 won").click();

        assertThat(heading("Test payment")).isVisible();
        button("Pay").click();
        assertThat(heading(PAID)).isVisible();
        assertThat(page.evaluate("sessionStorage.taps")).isEqualTo("4");
        assertThat(page.evaluate("sessionStorage.countdowns")).isNull();
        assertThat(ordersOf(customer).get(0).at("/fulfilment/address/line1").asString())
                .isEqualTo("1 Home-ro");
    }

    @Test
    void a_guest_orders_with_one_button() {
        var mainland =
                Map.of(
                        "name", "Mainland",
                        "countries", List.of("KR"),
                        "postalCodes", List.of(),
                        "prices", List.of(Map.of("upTo", 1, "cost", 3_000), Map.of("cost", 6_000)));
        merchant.changeSettings("delivery", it -> it.set("zones", json(List.of(mainland))));
        open(addWine(7));
        checkOut();

        button("Increase quantity").click();
        fillInGuest(email);
        choosePlace("DELIVERY");
        assertThat(page.locator("[name=recipient]")).hasValue("Kim Seoyeon");
        assertThat(page.locator("[name=recipient]")).isHidden();
        field("Phone (optional)").fill("none");
        field("Postal code").fill("04524");
        field("Street and town").fill("1 Home-ro");

        button("Order and pay 506,000 won").click();
        assertThat(page.getByLabel("old enough to buy alcohol")).isFocused();
        orderAndPay("506,000 won");

        // The session exists when the order is rejected, and nothing has to be typed again.
        assertThat(field("Phone (optional)")).isFocused();
        assertThat(link("Kim Seoyeon")).isVisible();
        field("Phone (optional)").fill("010-1234-5678");
        orderAndPay("506,000 won");
        assertThat(heading("Test payment")).isVisible();
        button("Pay").click();

        assertThat(page.getByText("You paid 506,000 won.")).isVisible();
        assertThat(guestOrders()).hasSize(1);
    }

    @Test
    void a_customer_whose_address_has_an_account_logs_in_and_keeps_the_basket() {
        var login = signUp(shop);
        open(addWine(7));
        checkOut();
        fillInGuest(login.email());

        button("Log in").click();
        assertThat(field("Email address")).hasValue(login.email());
        field("Password").fill(login.password());
        field("Password").press("Enter");
        assertThat(page.getByText("Kim Seoyeon, " + login.email())).isVisible();
        assertThat(button("Order and pay 250,000 won")).isVisible();
    }

    @Test
    void the_checkout_of_a_visitor_is_accessible_and_fits_a_phone() {
        merchant.offerAllPaymentMethods();
        closeTheStores();
        open(addWine(7, LONG_TITLE));
        checkOut();

        var violations =
                Accessibility.violations(
                        page, address, List.of("/basket"), "en", ColorScheme.LIGHT);

        assertThat(violations).isEmpty();
    }

    @Test
    void the_order_goes_on_after_the_age_check() {
        merchant.changeAccess("age", age -> age.put("adultCheck", "ORDER"));
        open(addWine(7));
        checkOut();
        fillInGuest(email);
        choosePlace("DELIVERY");
        field("Phone (optional)").fill("010-1234-5678");
        field("Postal code").fill("04524");
        field("Street and town").fill("1 Home-ro");
        button("Order and pay 250,000 won").click();
        assertThat(heading("Verify your age")).isVisible();

        page.goBack();
        assertThat(field("Street and town")).hasValue("1 Home-ro");
        button("Order and pay 250,000 won").click();
        assertThat(heading("Verify your age")).isVisible();
        page.locator("main button").click();

        assertThat(heading("Test payment")).isVisible();
        assertThat(guestOrders()).hasSize(1);
    }

    @Test
    void a_basket_that_changed_during_the_age_check_is_not_ordered_without_a_click() {
        merchant.changeAccess("age", age -> age.put("adultCheck", "ORDER"));
        open(addWine(7));
        checkOut();
        fillInGuest(email);
        button("Order and pay 250,000 won").click();
        assertThat(heading("Verify your age")).isVisible();

        page.goBack();
        button("Increase quantity").click();
        page.goForward();
        assertThat(heading("Verify your age")).isVisible();
        page.locator("main button").click();

        button("Order and pay 500,000 won").click();
        assertThat(heading("Test payment")).isVisible();
        assertThat(guestOrders()).hasSize(1);
    }

    @Test
    void the_countdown_appears_after_the_back_button_and_after_a_declined_card() {
        var customer = logInAndCheckOut();
        orderAndPay("250,000 won");
        assertThat(heading("Test payment")).isVisible();

        page.goBack();
        assertThat(page.getByRole(AriaRole.TIMER)).isVisible();
        button("Pay 250,000 won").click();
        button("Simulate a declined card").click();

        assertThat(heading("Your card was declined")).isVisible();
        assertThat(page.getByRole(AriaRole.TIMER)).isVisible();
        button("Pay 250,000 won").click();
        assertThat(heading("Test payment")).isVisible();
        button("Pay").click();
        assertThat(heading(PAID)).isVisible();
        assertThat(ordersOf(customer)).hasSize(1);
    }

    @Test
    void a_reload_before_the_response_continues_with_the_same_order() {
        var customer = logIn();
        giveCoupon(customer, 100_000);
        open(addWine(7));
        checkOut();
        // The shop gets the order, which spends the coupon, and its response never reaches the
        // page.
        List<Route> sent = new ArrayList<>();
        page.route(
                "**/api/orders",
                route -> {
                    sent.add(route);
                    if (sent.size() == 1) {
                        forward(route);
                    } else {
                        route.resume();
                    }
                });
        orderAndPay("200,000 won");
        page.waitForCondition(() -> ordersOf(customer).size() == 1);

        page.reload();

        assertThat(leavePayment(customer).total()).isEqualTo(200_000);
        assertThat(sent).hasSize(2);
        assertThat(ordersOf(customer)).hasSize(1);
        assertThat(link("Basket")).isVisible();
    }

    @Test
    void a_winner_gets_the_saved_choices_and_can_add_a_billing_address() {
        merchant.issueInvoices();
        merchant.changeSettings("delivery", it -> it.put("cost", 3_000).put("days", 2));
        var customer = logIn();
        ship(unpaidOrder(customer, Map.of("fulfilment", HOME, "confirmedAge", 19)).pay());
        open(openRelease(Map.of()));

        button("Order one bottle").click();
        button("Change Delivery method").click();
        assertThat(field("Street and town")).hasValue("1 Home-ro");
        assertThat(page.getByLabel("arrive within 2 working days")).isChecked();
        page.getByLabel("Use a different billing address").check();
        field("Street and town").nth(1).fill("2 Office-ro");
        button("Pay 253,000 won").click();

        var order = leavePayment(customer);
        var invoices = customer.login().get("/api/orders/" + order.id() + "/invoices").body();
        assertThat(order.read().at("/fulfilment/address/line1").asString()).isEqualTo("1 Home-ro");
        assertThat(invoices.at("/billingAddress/line1").asString()).isEqualTo("2 Office-ro");
    }

    @Test
    void the_form_survives_the_terms_link_and_a_reload() {
        merchant.offerAllPaymentMethods();
        open(addWine(7));
        checkOut();
        fillInGuest(email);
        choosePlace("DELIVERY");
        field("Street and town").fill("1 Home-ro");
        page.getByLabel("Bank transfer").check();
        page.getByLabel("old enough to buy alcohol").check();

        page.locator(".summary a[href='/terms']").click();
        assertThat(heading("Basket")).isHidden();
        page.goBack();
        assertThat(field("Street and town")).hasValue("1 Home-ro");
        page.reload();

        assertThat(field("Email address")).hasValue(email);
        assertThat(field("Street and town")).hasValue("1 Home-ro");
        assertThat(page.getByLabel("Bank transfer")).isChecked();
        assertThat(page.getByLabel("old enough to buy alcohol")).isChecked();
    }

    @Test
    void the_basket_is_kept_until_an_order_is_paid() {
        var customer = logIn();
        open(addWine(1));
        checkOut();
        orderAndPay("250,000 won");
        leavePayment(customer);

        link("Basket").click();
        assertThat(link("Continue to payment")).isVisible();
        button("Cancel order").click();
        page.getByRole(AriaRole.DIALOG).getByText("Cancel order").click();
        button("Order and pay 250,000 won").click();
        assertThat(heading("Test payment")).isVisible();
        button("Pay").click();

        assertThat(heading(PAID)).isVisible();
        assertThat(link("Basket")).isHidden();
    }

    @Test
    void a_slow_decision_still_leads_to_the_payment() {
        page.clock().install();
        logInAndCheckOut();
        page.routeWebSocket("**/live", _ -> {});
        for (var url : List.of(".*/api/orders$", ".*/api/orders/[\\w-]+$")) {
            page.route(
                    Pattern.compile(url),
                    route ->
                            changeResponse(
                                    route,
                                    order ->
                                            order.put("status", "PENDING")
                                                    .put("displayStatus", "PENDING")));
        }
        orderAndPay("250,000 won");
        assertThat(heading("Checking availability")).isVisible();

        page.unrouteAll();
        // The page polls an undecided order every ten seconds.
        page.clock().runFor(11_000);

        assertThat(heading("Test payment")).isVisible();
    }

    @Test
    void a_price_that_has_changed_is_shown_before_any_payment_starts() {
        var wine = addWine(7);
        logIn();
        open(wine);
        checkOut();
        List<Route> orders = new ArrayList<>();
        page.route("**/api/orders", orders::add);
        orderAndPay("250,000 won");
        page.waitForCondition(() -> !orders.isEmpty());

        merchant.login().patch(wine.path(), Map.of("price", 260_000)).expect(200);
        orders.getFirst().resume();

        assertThat(page.getByRole(AriaRole.ALERT))
                .containsText("Your total has changed from 250,000 won to 260,000 won");
        assertThat(button("Pay 260,000 won")).isVisible();
    }

    @Test
    void a_wine_that_is_short_by_the_time_of_the_order_is_named() {
        var wine = addWine(2);
        logIn();
        open(wine);
        checkOut();
        button("Increase quantity").click();
        page.route(
                "**/api/orders",
                route -> {
                    shop.newShopper().buy(wine, 1);
                    route.resume();
                },
                new Page.RouteOptions().setTimes(1));

        orderAndPay("500,000 won");

        assertThat(page.getByRole(AriaRole.ALERT)).containsText(titleOf(wine) + ": only 1 left");
        assertThat(page.locator(".lines").getByText("Only 1 left")).isVisible();
        button("Decrease quantity").click();
        orderAndPay("250,000 won");
        assertThat(heading("Test payment")).isVisible();
    }

    @Test
    void after_a_rejected_coupon_the_button_has_the_full_price() {
        var customer = logIn();
        var code = giveCoupon(customer, 100_000);
        open(addWine(7));
        checkOut();
        assertThat(button("Order and pay 200,000 won")).isVisible();
        unpaidOrder(customer, Map.of("promoCode", code));

        orderAndPay("200,000 won");

        assertThat(page.getByRole(AriaRole.ALERT)).containsText("promo code could not be used");
        orderAndPay("250,000 won");
        assertThat(leavePayment(customer).total()).isEqualTo(250_000);
    }

    @Test
    void a_visitor_sees_the_discount_of_a_code_and_gets_it_on_a_first_order() {
        var code = unique("code");
        merchant.post(
                "/api/discount-codes",
                Map.of(
                        "code",
                        code,
                        "discount",
                        Map.of("type", "AMOUNT", "value", 50_000),
                        "minimumSubtotal",
                        300_000));
        open(addWine(7));
        checkOut();

        applyCode("MISTYPED", "We could not find this code");
        applyCode(code, "for orders of 300,000 won or more");
        button("Increase quantity").click();
        assertThat(button("Order and pay 450,000 won")).isVisible();
        page.reload();
        fillInGuest(email);
        orderAndPay("450,000 won");
        assertThat(heading("Test payment")).isVisible();
        button("Pay").click();

        assertThat(page.getByText("You paid 450,000 won.")).isVisible();
    }

    @Test
    void a_customer_who_loses_the_last_use_of_a_code_sees_why() {
        var code = merchant.addDiscountCode(50_000, Map.of("usesMax", 1));
        logIn();
        open(addWine(7));
        checkOut();
        applyCode(code, "Code applied.");
        unpaidOrder(shop.newShopper(), Map.of("promoCode", code));

        orderAndPay("200,000 won");

        assertThat(page.getByText("has reached its usage limit")).isVisible();
        assertThat(button("Order and pay 250,000 won")).isVisible();
    }

    @Test
    void a_returning_winner_sees_the_countdown_and_pay_without_scrolling() {
        merchant.offerAllPaymentMethods();
        merchant.issueInvoices();
        var customer = logIn();
        ship(unpaidOrder(customer, Map.of("fulfilment", HOME, "confirmedAge", 19)).pay());
        page.setViewportSize(390, 844);
        open(openRelease(Map.of()));

        button("Order one bottle").click();

        var pay = button("Pay 250,000 won");
        pay.waitFor();
        page.evaluate("scrollTo(0, 0)");
        var address = page.locator(".collapsed").getByText("1 Home-ro");
        for (var part : List.of(page.getByRole(AriaRole.TIMER), address, pay)) {
            assertThat(bottomOf(part)).isBetween(0.0, 844.0);
        }
        assertThat(bottomOf(address)).isLessThan(pay.boundingBox().y);
        assertThat(field("Street and town")).isHidden();
        pay.click();
        assertThat(leavePayment(customer).read().at("/fulfilment/address/line1").asString())
                .isEqualTo("1 Home-ro");
    }

    @Test
    void a_guest_on_a_phone_has_the_button_in_view_searches_the_address_and_orders_with_enter() {
        page.setViewportSize(390, 844);
        open(addWine(7));
        checkOut();
        fillInGuest(email);
        choosePlace("DELIVERY");
        var search = page.locator(".address-search input");
        search.fill("세종대로 110");
        search.press("Enter");
        page.locator(".address-search .found").first().click();
        field("Phone (optional)").fill("010-1234-5678");
        page.getByLabel("old enough to buy alcohol").check();
        page.evaluate("scrollTo(0, 0)");
        assertThat(bottomOf(button("Order and pay 250,000 won"))).isLessThanOrEqualTo(844);
        assertThat(page.locator(".header .nav").evaluate("it => it.scrollWidth - it.clientWidth"))
                .isEqualTo(0);

        field("Phone (optional)").press("Enter");

        assertThat(heading("Test payment")).isVisible();
    }

    @Test
    void a_code_that_is_typed_but_not_applied_is_never_dropped() {
        var code = merchant.addDiscountCode(50_000, Map.of());
        var customer = logInAndCheckOut();
        field("Promo code").fill("MISTYPED");
        orderAndPay("250,000 won");
        assertThat(page.getByText("To order without it, clear the field.")).isVisible();

        field("Promo code").fill(code);
        orderAndPay("250,000 won");

        assertThat(page.getByText("Check your new total")).isVisible();
        assertThat(field("Promo code")).isEmpty();
        assertThat(page.getByText(code)).hasCount(1);
        assertThat(ordersOf(customer)).isEmpty();
        orderAndPay("200,000 won");
        assertThat(leavePayment(customer).total()).isEqualTo(200_000);
    }

    @Test
    void a_code_returns_to_the_basket_after_a_declined_card_and_a_cancellation() {
        var code = merchant.addDiscountCode(50_000, Map.of("usesPerCustomer", 1));
        logInAndCheckOut();
        applyCode(code, "Code applied.");
        orderAndPay("200,000 won");
        button("Simulate a declined card").click();
        assertThat(heading("Your card was declined")).isVisible();

        link("Basket").click();
        button("Cancel order").click();
        page.getByRole(AriaRole.DIALOG).getByText("Cancel order").click();

        assertThat(button("Order and pay 200,000 won")).isVisible();
        assertThat(page.locator(".promo-code .notice")).hasCount(0);
    }

    private static double bottomOf(Locator element) {
        var box = element.boundingBox();
        return box.y + box.height;
    }

    private void applyCode(String code, String expectedMessage) {
        field("Promo code").fill(code);
        button("Apply").click();
        assertThat(page.getByText(expectedMessage)).isVisible();
    }

    @Test
    void an_order_that_a_coupon_covers_needs_no_payment() {
        giveCoupon(logIn(), 0);
        open(addWine(7, Map.of("price", 40_000)));
        checkOut();

        orderAndPay("0 won");

        assertThat(heading(PAID)).isVisible();
    }

    @Test
    void the_checkout_points_to_an_order_that_is_not_paid() {
        var order = unpaidOrder(logInAndCheckOut());

        page.reload();

        link(numberOf(order) + " is awaiting payment").click();
        assertThat(page).hasURL(address + pageOf(order));
    }

    @Test
    void a_transfer_is_chosen_in_the_checkout_and_proposed_for_the_next_order() {
        merchant.offerAllPaymentMethods();
        logInAndCheckOut();
        page.getByLabel("Bank transfer").check();

        orderAndPay("250,000 won");

        assertThat(heading("Awaiting your bank transfer")).isVisible();
        open(addWine(7));
        checkOut();
        assertThat(page.getByLabel("Bank transfer")).isChecked();
    }

    @Test
    void a_new_customer_confirms_the_address_before_paying_at_pickup() {
        merchant.offerAllPaymentMethods();
        open(addWine(7));
        checkOut();
        fillInGuest(email);
        page.getByLabel("In store at pick-up").check();
        assertThat(page.getByText("payment method requires a confirmed email address")).isVisible();

        orderAndPay("250,000 won");

        assertThat(page.getByRole(AriaRole.ALERT)).containsText("confirm your email address");
        page.getByRole(AriaRole.ALERT).getByText("Email me a link").click();
        signUpWithLink(email);
        button("Add to my account").click();
        page.getByLabel("In store at pick-up").check();
        button("Pay 250,000 won at pick-up").click();
        assertThat(heading("Pay when you pick up your wine")).isVisible();
    }

    @Test
    void an_order_is_added_to_a_box_and_shows_its_lower_total() {
        merchant.changeSettings("delivery", delivery -> delivery.put("cost", 3_000));
        var customer = logIn();
        var first = unpaidOrder(customer, Map.of("fulfilment", HOME)).pay();
        open(addWine(7));
        checkOut();
        page.getByLabel("Add to order " + numberOf(first)).check();

        orderAndPay("253,000 won");

        assertThat(button("Pay 250,000 won")).isVisible();
        assertThat(shownOrder(customer).read().get("boxId").asString()).isEqualTo(first.id());
    }

    @Test
    void an_order_that_costs_nothing_is_offered_no_box() {
        var customer = logIn();
        var first = unpaidOrder(customer, Map.of("fulfilment", HOME)).pay();
        giveCoupon(customer, 0);
        open(addWine(7, Map.of("price", 40_000)));
        checkOut();
        var box = page.getByLabel("Add to order " + numberOf(first));
        button("Remove code").click();
        box.check();

        page.locator(".promo .collapsed button").click();

        assertThat(box).hasCount(0);
        orderAndPay("0 won");
        assertThat(heading(PAID)).isVisible();
    }

    @Test
    void a_visitor_learns_nothing_that_is_for_users() {
        merchant.offerAllPaymentMethods();
        var order = unpaidOrder(shop.newShopper());
        var gateway = shop.gateway();

        var options = gateway.get("/api/checkout", null).expect(200).body();

        assertThat(options.propertyNames()).containsExactly("stores", "methods");
        assertThat(options.get("methods")).hasSize(3);

        gateway.post("/api/addresses/quotes", null, Map.of("orderId", order.id())).expect(401);
    }

    private Shopper logInAndCheckOut() {
        var customer = logIn();
        open(addWine(7));
        checkOut();
        return customer;
    }

    private void fillInGuest(String address) {
        page.locator("[name=name]").fill("Kim Seoyeon");
        field("Email address").fill(address);
    }

    private JsonNode guestOrders() {
        return shop.signUpWithLink(email).login().get("/api/guest-orders").expect(200).body();
    }

    private static JsonNode ordersOf(Shopper customer) {
        return customer.login().get("/api/orders").body().get("content");
    }

    private Locator field(String label) {
        return page.getByLabel(label, new Page.GetByLabelOptions().setExact(true));
    }
}
