package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.browser.Console.action;
import static com.winemall.shop.Merchant.with;
import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.SelectOption;
import com.winemall.shop.Order;
import com.winemall.shop.Shopper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The address of an order, its parcels, and what its customer does afterwards.
@Tag("slow")
class DeliveryPagesIT extends ShoppingTest {

    private static final Map<String, ?> HOME =
            with(delivery("Kim Seoyeon", "1 Home-ro"), Map.of("note", "Ring twice"));
    private static final int BOX_ORDERS_MAX = 10;

    private Shopper customer;

    @BeforeEach
    void meet_a_customer() {
        customer = shop.newShopper("Kim Seoyeon");
    }

    @Test
    void the_last_address_is_filled_in_and_an_earlier_one_is_chosen_or_removed() {
        addEarlierAddresses();
        checkOutForDelivery();
        assertThat(field("Street and town")).hasValue("1 Home-ro");
        assertThat(field("Delivery instructions (optional)")).hasValue("Ring twice");

        button("Remove this address").click();
        assertThat(field("Street and town")).isEmpty();
        assertThat(customer.login().get("/api/addresses").list()).hasSize(1);
        field("Previous addresses")
                .selectOption(new SelectOption().setLabel("Lee Jun, 2 Office-ro, 30128"));
        assertThat(field("Street and town")).hasValue("2 Office-ro");
        field("Delivery instructions (optional)").fill("Second floor");

        assertThat(order()).contains("2 Office-ro", "Lee Jun", "\"note\":\"Second floor\"");
        assertThat(page.getByText("Delivery instructions: Second floor")).isVisible();
    }

    @Test
    void at_home_the_address_is_searched_for_and_no_country_is_asked() {
        checkOutForDelivery();
        field("Phone (optional)").fill("010-1234-5678");
        assertThat(field("Country")).hasCount(0);

        // The local mall's directory is never down, and finds no search too vague.
        page.route(
                "**/api/addresses/searches",
                route -> reject(route, 422, "ADDRESS_SEARCH_TOO_VAGUE"),
                new Page.RouteOptions().setTimes(1));
        search("서울");
        assertThat(page.getByText("Please enter a street and number")).isVisible();
        page.route(
                "**/api/addresses/searches",
                route -> reject(route, 503, "ADDRESS_SEARCH_UNAVAILABLE"),
                new Page.RouteOptions().setTimes(1));
        search("while it is down");
        assertThat(page.getByText("Address search is unavailable")).isVisible();
        search("세종대로 110");
        button("110 Sejong-daero, Jung-gu").click();

        assertThat(field("Apartment, floor (optional)")).isFocused();
        assertThat(order()).contains("\"postalCode\":\"04524\"", "세종대로 110", "\"country\":\"KR\"");
    }

    @Test
    void a_rejected_phone_number_and_post_code_are_marked_at_their_fields() {
        checkOutForDelivery();
        field("Phone (optional)").fill("none");
        field("Postal code").fill("x");
        field("Street and town").fill("1 Home-ro");

        orderAndPay("250,000 won");

        assertThat(field("Phone (optional)")).isFocused();
        assertThat(field("Phone (optional)"))
                .hasAccessibleDescription(Pattern.compile("Enter a valid phone number"));
        assertThat(field("Postal code")).hasAccessibleDescription(Pattern.compile("South Korea"));
        field("Phone (optional)").fill("010-1234-5678");
        assertThat(field("Phone (optional)")).hasAttribute("aria-invalid", "false");
        field("Postal code").fill("04 524");
        assertThat(order()).contains("\"postalCode\":\"04524\"");
    }

    @Test
    void no_post_code_is_asked_where_there_is_none() {
        merchant.changeSettings("delivery", it -> it.putArray("countries").add("KR").add("HK"));
        checkOutForDelivery();
        field("Phone (optional)").fill("2123 4567");
        field("Postal code").fill("04524");
        field("Street and town").fill("1 Queen's Road");

        button("Ship to another country").click();
        field("Country").selectOption("HK");
        field("Town").fill("Central");

        assertThat(field("Postal code")).hasCount(0);
        assertThat(field("Find your address")).hasCount(0);
        assertThat(order())
                .contains("\"country\":\"HK\"", "\"town\":\"Central\"")
                .doesNotContain("04524");
        assertThat(shownAddress("1 Queen's Road, Central, Hong Kong")).isVisible();
    }

    @Test
    void an_irish_address_is_ordered_without_an_eircode() {
        merchant.changeSettings("delivery", it -> it.putArray("countries").add("KR").add("IE"));
        checkOutForDelivery();
        field("Phone (optional)").fill("085 012 3456");
        field("Street and town").fill("1 Main Street");

        button("Ship to another country").click();
        field("Country").selectOption("IE");
        field("Town").fill("Dingle");

        assertThat(field("Postal code (optional)")).isEmpty();
        assertThat(order()).contains("\"country\":\"IE\"", "\"town\":\"Dingle\"");
        assertThat(shownAddress("1 Main Street, Dingle, Ireland")).isVisible();
    }

    @Test
    void the_price_follows_the_place_and_the_bottles_and_a_place_without_a_zone_is_rejected() {
        chargeByZone();
        giveCoupon(customer, 300_000);
        addEarlierAddresses();
        checkOutForDelivery();
        assertThat(button("Order and pay 253,000 won")).isVisible();

        field("Postal code").fill("");
        assertThat(page.getByText("The final cost depends on your address")).isVisible();
        field("Postal code").fill("63122");
        assertThat(button("Order and pay 256,000 won")).isVisible();
        button("Increase quantity").click();
        assertThat(page.getByText("below includes 12,000 won for delivery")).isVisible();

        button("Ship to another country").click();
        field("Country").selectOption("FR");
        field("Town").fill("Ceyrat");
        assertThat(page.getByText("We do not deliver to this address")).isVisible();
        assertThat(page.locator("form:has(.places) input:invalid"))
                .hasAttribute("name", "postalCode");

        field("Country").selectOption("KR");
        orderAndPay("462,000 won");
        leavePayment(customer);
        assertThat(shownAddress("1 Home-ro, 63122")).isVisible();
    }

    @Test
    void an_order_without_a_checkout_shows_the_price_of_its_zone_before_it_is_paid() {
        chargeByZone();
        visit(pageOf(unpaidOrder(customer)));

        choosePlace("DELIVERY");
        search("세종대로 110");
        button("110 Sejong-daero, Jung-gu").click();

        assertThat(button("Pay 453,000 won")).isVisible();
    }

    @Test
    void a_winner_can_pay_for_delivery_to_the_last_address_without_a_request() {
        openAndConnect(releaseForARegular());
        var requests = recordApiRequests();

        button("Order one bottle").click();

        assertLastChoicesArePreselected();
        assertThat(requests).isEmpty();
        assertPaymentStarts();
    }

    @Test
    void a_winner_gets_the_same_choices_without_the_push_and_after_a_reload() {
        var release = releaseForARegular();
        List<String> frames = new ArrayList<>();
        page.routeWebSocket(
                "**/live",
                socket ->
                        socket.connectToServer()
                                .onMessage(frame -> {
                                    frames.add(frame.text());
                                    if (frame.text().contains("\"checkout\"")) {
                                        socket.close();
                                    } else {
                                        socket.send(frame.text());
                                    }
                                }));
        open(release);
        // The gateway has subscribed the customer once the earlier order arrives.
        page.waitForCondition(() -> frames.stream().anyMatch(it -> it.contains("PREPARING")));
        var requests = recordApiRequests();

        button("Order one bottle").click();

        assertLastChoicesArePreselected();
        assertThat(requests).anyMatch(url -> url.endsWith("/checkout"));

        page.reload();

        assertLastChoicesArePreselected();
        assertPaymentStarts();
    }

    /// Logs in a customer whose last order was delivered, in a shop with delivery zones and all
    /// payment methods.
    ///
    /// @return the page of an open release
    private String releaseForARegular() {
        chargeByZone();
        merchant.offerAllPaymentMethods();
        unpaidOrder(customer, Map.of("fulfilment", HOME, "confirmedAge", 19)).pay();
        logIn(customer.login());
        return pageOf(openRelease(Map.of()));
    }

    private List<String> recordApiRequests() {
        List<String> urls = new ArrayList<>();
        page.onRequest(request -> {
            if (request.url().contains("/api/")) {
                urls.add(request.url());
            }
        });
        return urls;
    }

    private void assertLastChoicesArePreselected() {
        assertThat(field("Street and town")).hasValue("1 Home-ro");
        assertThat(page.getByLabel("Online payment")).isChecked();
        assertThat(page.getByLabel("old enough to buy alcohol")).hasCount(0);
        assertThat(page.getByText("The final cost depends on your address")).hasCount(0);
    }

    private void assertPaymentStarts() {
        button("Pay 253,000 won").click();
        assertThat(leavePayment(customer).total()).isEqualTo(253_000);
    }

    @Test
    void a_full_box_is_not_offered() {
        var first = paid();
        var wine = addWine(BOX_ORDERS_MAX);
        for (int count = 2; count < BOX_ORDERS_MAX; count++) {
            addToBox(customer.order(wine, 1).awaitStatus("NOTPAYED"), first);
        }
        var last = customer.order(wine, 1).awaitStatus("NOTPAYED");
        visit(pageOf(last));
        choosePlace("DELIVERY");
        assertThat(button("Add to order")).isVisible();

        addToBox(last, first);
        open(openRelease(Map.of()));
        button("Order one bottle").click();
        choosePlace("DELIVERY");
        button("Combine with an earlier order").click();

        assertThat(page.getByText("You have no paid orders waiting to be packed.")).isVisible();
        assertThat(button("Add to order")).hasCount(0);
    }

    @Test
    void the_customer_changes_the_address_until_the_order_is_packed() {
        var order = paid();
        // The page is not notified that the order is packed.
        page.routeWebSocket("**/live", _ -> {});
        visit(pageOf(order));
        page.getByText("Change address").click();
        field("Street and town").fill("3 New-ro");
        button("Save address").click();
        assertThat(shownAddress("3 New-ro, 30128")).isVisible();

        merchant.post(order.path() + "/packing", Map.of());
        field("Street and town").fill("4 Late-ro");
        button("Save address").click();
        assertThat(page.getByText("This order has already been packed")).isVisible();
        page.reload();

        assertThat(page.getByText("Your order is packed")).isVisible();
        assertThat(page.getByText("Change address")).hasCount(0);
    }

    @Test
    void each_parcel_is_tracked_and_wine_is_returned_before_it_counts_as_delivered() {
        var order = paid();
        var second = newTrackingNumber();
        merchant.post(
                order.path() + "/shipment",
                Map.of(
                        "carrier",
                        "CJ",
                        "trackingNumber",
                        newTrackingNumber(),
                        "moreTrackingNumbers",
                        List.of(second)));
        visit(pageOf(order));
        assertThat(link("Track parcel")).hasCount(2);
        assertThat(link("Track parcel").last())
                .hasAttribute("href", Pattern.compile("^https://.*" + second));

        button("Return items").click();
        assertThat(page.getByText("we will refund 450,000 won")).isVisible();
        page.locator("dialog[open] button.danger").click();

        assertThat(page.locator("aside div.notice")).containsText("You are returning:2 × ");

        openAs("SUPPORT", "/console" + pageOf(order));
        assertThat(page.locator(".badge:text-is('requested')")).isVisible();
        action(page, "Refund").click();
        page.getByLabel("Bottles of").fill("1");
        assertThat(page.getByText("This refund settles the return")).isVisible();
    }

    @Test
    void on_a_desktop_five_wines_get_half_of_the_page_and_fit_its_first_screen() {
        var wines = Stream.generate(() -> addWine(2)).limit(5).toList();
        var lines = wines.stream().map(wine -> wine.line(2)).toList();
        var order = customer.order(wines.getFirst(), 2, Map.of("lines", lines, "fulfilment", HOME));
        page.setViewportSize(1280, 900);

        visit(pageOf(order.awaitStatus("NOTPAYED").pay()));

        assertThat(button("Remove bottles")).hasCount(5);
        assertThat(button("Remove bottles").last()).isInViewport();
        assertThat(page.locator("main aside").boundingBox().width).isGreaterThan(500);
    }

    @Test
    void a_customer_who_cancels_one_bottle_of_two_is_warned_first_that_the_coupon_is_lost() {
        visit(pageOf(paidWithCoupon()));

        button("Remove bottles").click();

        assertThat(page.locator("dialog[open]"))
                .containsText("which saves you 50,000 won on this order");
        assertThat(page.locator("dialog[open]")).containsText("We will refund 200,000 won");
        var request =
                page.waitForRequest(
                        "**/cancellation",
                        () -> page.locator("dialog[open] button.danger").click());
        assertThat(request.postData()).contains("\"quantity\":1");
    }

    @Test
    void the_reason_of_a_withdrawal_decides_its_quote_and_staff_can_correct_it() {
        var order = ship(paidWithCoupon());
        visit(pageOf(order));
        var dialog = page.locator("dialog[open]");

        button("Return items").click();
        dialog.locator("input[type=number]").fill("1");
        assertThat(dialog).containsText("we will refund 200,000 won");
        dialog.getByLabel("Reason for return").selectOption("DAMAGED");
        assertThat(dialog).containsText("we will refund 250,000 won");
        assertThat(dialog).not().containsText("promo code");
        dialog.locator("button.danger").click();
        assertThat(page.locator("aside div.notice")).containsText("It arrived broken or leaking");

        openAs("SUPPORT", "/console" + pageOf(order));
        button("Mark as received").click();
        assertThat(dialog).containsText("The customer gets 250,000 won");
        dialog.getByLabel("Refund category").selectOption("CHANGED_MIND");
        assertThat(dialog).containsText("The customer gets 200,000 won");
        dialog.getByLabel("Write off as broken").check();
        dialog.locator("button.danger").click();

        assertThat(dialog).hasCount(0);
        assertThat(merchant.read(order.path() + "/refunds").at("/0/amount").asLong())
                .isEqualTo(200_000);
    }

    @Test
    void an_open_order_page_drops_a_withdrawal_that_staff_decline() {
        var wine = merchant.addWine(1);
        var order = customer.buy(wine, 1);
        var withdrawal =
                customer.login().post(order.path() + "/withdrawals", wine.line(1)).expect(201);
        logIn(customer.login());
        openAndConnect(pageOf(order));
        var notice = page.getByText("and will review it");
        assertThat(notice).isVisible();

        merchant.post(
                "/api/withdrawals/" + withdrawal.body().get("id").asString() + "/rejection",
                Map.of("message", "As agreed by phone."));

        assertThat(notice).isHidden();
        assertThat(button("Withdraw from purchase")).hasCount(0);
    }

    @Test
    void an_order_shows_that_six_bottles_were_bought_and_six_refunded() {
        var wine = merchant.addWine(6);
        var order = customer.buy(wine, 6);
        merchant.post(
                order.path() + "/refunds",
                Map.of("lines", List.of(wine.line(6)), "reason", "Broken", "restock", false));

        visit(pageOf(order.awaitStatus("CANCELLED")));
        assertThat(heading("We had to cancel your order")).isVisible();
        assertThat(page.locator("aside .line"))
                .containsText(Pattern.compile("6 bottles at 39,000.*6 bottles refunded"));
        assertThat(page.locator("aside .total")).hasCount(0);
        open("/orders");
        assertThat(page.getByText("6 bottles, 6 bottles refunded")).isVisible();

        openAs("SUPPORT", "/console" + pageOf(order));
        assertThat(page.locator("table:has(th:text-is('Ordered')) td"))
                .hasText(new String[] {titleOf(wine), "6", "6", "39,000 won", "–"});
    }

    @Test
    void cancelling_an_added_order_first_says_what_the_rest_of_the_box_owes() {
        merchant.changeSettings("delivery", it -> it.put("cost", 3_000).put("freeFrom", 400_000));
        var first = customer.order(addWine(1), 1, Map.of("fulfilment", HOME)).pay();
        var added = unpaidOrder(customer);
        addToBox(added, first);
        added.pay();
        // The added order has made the box free, so the first one gets its delivery back.
        eventually().until(() -> !merchant.read(first.path() + "/refunds").isEmpty());
        visit(pageOf(added));

        button("Cancel and get a refund").click();

        assertThat(page.locator("dialog[open]"))
                .containsText(Pattern.compile("rest of your box.*costs 3,000.*refund 447,000"));
    }

    @Test
    void a_refunded_order_is_not_in_transit() {
        var wine = addWine(2);
        var order = ship(customer.order(wine, 2, Map.of("fulfilment", HOME)).pay());
        merchant.post(
                order.path() + "/refunds",
                Map.of("lines", List.of(wine.line(2)), "reason", "Lost", "restock", false));
        eventually().until(() -> order.read().has("refunded"));

        visit(pageOf(order));
        assertThat(heading("This order has been refunded")).isVisible();
        assertThat(page.locator("main"))
                .not()
                .containsText(Pattern.compile("on its way|to your door"));
        open("/orders");
        assertThat(page.locator(".badge").getByText("Refunded")).isVisible();
        assertThat(page.getByText("On its way")).hasCount(0);

        openAs("SUPPORT", "/console" + pageOf(order));
        assertThat(page.locator("h1")).containsText("refunded");
    }

    @Test
    void a_refund_changes_nothing_that_the_timeline_has_shown() {
        var order = paidWithCoupon();
        merchant.post(
                order.path() + "/refunds",
                Map.of("amount", 10_000, "reason", "A torn label", "restock", false));
        eventually()
                .until(() ->
                        merchant.read(order.path() + "/refunds")
                                .findValuesAsString("status")
                                .contains("REFUNDED"));
        merchant.post(
                order.path() + "/cancellation", Map.of("message", "Corked.", "reason", "Corked"));
        eventually()
                .until(() ->
                        merchant.read(order.path() + "/timeline").toString().contains("440000"));

        visit(pageOf(order));

        assertThat(page.locator(".timeline"))
                .containsText(
                        Pattern.compile(
                                "saves you 50,000 won.*ready for payment.*You paid 450,000.*refunded 10,000.*refunded 440,000"));
    }

    @Test
    void an_order_is_reordered_as_far_as_its_wine_is_in_stock() {
        var wine = addWine(3);
        var order = ship(customer.order(wine, 2, Map.of("fulfilment", HOME)).pay());
        merchant.post(order.path() + "/delivery", Map.of());
        visit(pageOf(order));
        button("Order again").click();
        assertThat(
                        page.getByText(
                                "Sold out, or not available in the same quantity: "
                                        + titleOf(wine)))
                .isVisible();
        link("The available wines are in your basket").click();
        assertThat(button("Order and pay 250,000 won")).isVisible();

        merchant.receive(wine, 8);
        open("/orders");
        button("Order again").click();

        assertThat(button("Order and pay 500,000 won")).isVisible();
    }

    @Test
    void the_cellar_packs_an_order_and_ships_it_in_two_parcels() {
        var order = paid();
        var first = newTrackingNumber();
        var second = newTrackingNumber();
        openAs("CELLAR", "/console/packing?q=" + order.id());
        assertThat(page.getByText("Delivery instructions: Ring twice")).isVisible();
        button("Mark as packed").click();
        assertThat(page.locator("td .badge:text-is('packed')")).isVisible();

        page.getByLabel("Tracking number").fill(first);
        button("Add parcel").click();
        assertThat(page.getByLabel("Tracking number 2")).isFocused();
        page.keyboard().type(second);
        page.getByLabel("Carrier").fill("CJ");
        button("Ship 1 order").click();
        assertThat(page.getByText("CJ " + first + ", " + second)).isVisible();

        open("/console" + pageOf(order));
        action(page, "Edit tracking").click();
        assertThat(field("Additional tracking numbers")).hasValue(second);
        field("Additional tracking numbers").fill(second + "\n" + newTrackingNumber() + "\n");
        button("Save and notify customer").click();
        assertThat(link("Track parcel")).hasCount(3);
    }

    @Test
    void an_order_that_was_cancelled_meanwhile_is_named_and_the_others_are_shipped() {
        var cancelled = paid();
        paid();
        var number = newTrackingNumber();
        openAs("CELLAR", "/console/packing?q=" + customer.id());
        page.getByLabel("Tracking number").first().fill(newTrackingNumber());
        page.getByLabel("Tracking number").last().fill(number);
        page.getByLabel("Carrier").fill("CJ");
        cancelled.cancel();
        cancelled.awaitStatus("CANCELLED");

        button("Ship 2 orders").click();

        assertThat(page.getByText("1 order shipped")).isVisible();
        assertThat(page.getByText("CJ " + number)).isVisible();
        assertThat(page.locator(".row:has(> [role=alert]) > a"))
                .hasAttribute("href", "/console" + pageOf(cancelled));
        assertThat(page.getByText("This order was cancelled. Do not ship it")).isVisible();
    }

    @Test
    void staff_unpack_an_order_to_change_its_address() {
        var order = paid();
        openAs("CELLAR", "/console/packing?q=" + order.id());
        button("Mark all as packed").click();
        page.locator("dialog[open] button.danger").click();
        assertThat(page.locator("dialog[open]")).hasCount(0);
        assertThat(order.read().has("packedAt")).isTrue();

        open("/console" + pageOf(order));
        action(page, "Unpack").click();
        button("Mark as not packed").click();
        action(page, "Change address").click();
        field("Street and town").fill("3 New-ro");
        button("Save address").click();

        assertThat(shownAddress("3 New-ro, 30128")).isVisible();
        assertThat(page.getByText("address changed")).isVisible();
    }

    @Test
    void the_pages_are_accessible_and_fit_a_phone() {
        var preparing = paid();
        var shipping = ship(paid());
        logInWithForm(customer.login());
        var orderPages = List.of(pageOf(preparing), pageOf(shipping));
        assertThat(Accessibility.violations(page, address, orderPages, "ko", ColorScheme.LIGHT))
                .isEmpty();

        logInAs("CELLAR");
        var console = List.of("/console/packing?q=" + customer.id(), "/console" + pageOf(shipping));
        assertThat(Accessibility.violations(page, address, console, "ko", ColorScheme.LIGHT))
                .isEmpty();
    }

    private static Map<String, ?> delivery(String recipient, String street) {
        var address =
                Map.of(
                        "recipient",
                        recipient,
                        "phone",
                        "010-1234-5678",
                        "postalCode",
                        "30128",
                        "line1",
                        street);
        return Map.of("type", "DELIVERY", "address", address);
    }

    /// Gives the customer two earlier addresses. The last one is [#HOME].
    private void addEarlierAddresses() {
        unpaidOrder(customer, Map.of("fulfilment", delivery("Lee Jun", "2 Office-ro")));
        unpaidOrder(customer, Map.of("fulfilment", HOME));
    }

    /// Returns a paid order of two bottles for 450,000 won, which is to be sent.
    private Order paid() {
        return unpaidOrder(customer, Map.of("fulfilment", HOME)).pay();
    }

    /// Like [#paid], with a coupon for 50,000 won whose minimum one bottle would not reach.
    private Order paidWithCoupon() {
        var coupon = giveCoupon(customer, 300_000);
        return customer.order(addWine(2), 2, Map.of("fulfilment", HOME, "promoCode", coupon)).pay();
    }

    /// Delivery within Korea costs 3,000 won. To Jeju, one bottle costs 6,000 and more cost 12,000.
    /// Abroad, the shop delivers only to Paris.

    private void chargeByZone() {
        var jeju =
                Map.of(
                        "name",
                        "Jeju",
                        "countries",
                        List.of("KR"),
                        "postalCodes",
                        List.of("63"),
                        "prices",
                        List.of(Map.of("upTo", 1, "cost", 6_000), Map.of("cost", 12_000)));
        var mainland =
                Map.of(
                        "name",
                        "Mainland",
                        "countries",
                        List.of("KR"),
                        "postalCodes",
                        List.of(),
                        "prices",
                        List.of(Map.of("cost", 3_000)));
        var paris =
                Map.of(
                        "name",
                        "Paris",
                        "countries",
                        List.of("FR"),
                        "postalCodes",
                        List.of("75"),
                        "prices",
                        List.of(Map.of("cost", 50_000)));
        merchant.changeSettings(
                "delivery", it -> it.set("zones", json(List.of(jeju, mainland, paris))));
    }

    private void addToBox(Order added, Order first) {
        customer.login().put(added.path() + "/box", Map.of("orderId", first.id())).expect(200);
    }

    private void visit(String path) {
        logIn(customer.login());
        open(path);
    }

    private void checkOutForDelivery() {
        visit(pageOf(addWine(7)));
        checkOut();
        choosePlace("DELIVERY");
    }

    /// @return the fulfilment that the shop has got
    private String order() {
        orderAndPay("250,000 won");
        return leavePayment(customer).read().get("fulfilment").toString();
    }

    private void search(String words) {
        field("Find your address").fill(words);
        field("Find your address").press("Enter");
    }

    private Locator field(String label) {
        return page.getByLabel(label, new Page.GetByLabelOptions().setExact(true));
    }
}
