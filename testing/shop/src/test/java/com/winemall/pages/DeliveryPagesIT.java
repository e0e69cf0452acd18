package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.Console.action;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.heading;
import static com.winemall.pages.StorefrontIT.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.SelectOption;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// The address of an order, its parcels, and what its customer does afterwards.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class DeliveryPagesIT {

    private static final Map<String, Object> HOME =
            FakeDeliveries.address("Kim Seoyeon", "1 Home-ro");
    private static final Map<String, Object> OFFICE =
            FakeDeliveries.address("Lee Jun", "2 Office-ro");

    private final FakeShop shop;
    private final String address;

    DeliveryPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
        shop.orders
                .get("PREPARING")
                .put(
                        "fulfilment",
                        Map.of("type", "DELIVERY", "address", HOME, "note", "Ring twice"));
        shop.orders
                .get("SHIPPING")
                .put("shipment", FakeDeliveries.shipment("CJ", List.of("6811", "6812")));
    }

    @Test
    void the_last_address_is_filled_in_and_an_earlier_one_is_chosen_or_removed(Page page) {
        remember();
        checkOut(page);
        assertThat(field(page, "Street and town")).hasValue("1 Home-ro");
        assertThat(field(page, "Note to the courier (optional)")).hasValue("Ring twice");

        button(page, "Remove this address from the list").click();
        assertThat(field(page, "Street and town")).isEmpty();
        assertThat(shop.deliveries.earlier).hasSize(1);
        field(page, "Previous addresses")
                .selectOption(new SelectOption().setLabel("Lee Jun, 2 Office-ro, 30128"));
        assertThat(field(page, "Street and town")).hasValue("2 Office-ro");
        field(page, "Note to the courier (optional)").fill("Second floor");

        assertThat(order(page)).contains("2 Office-ro", "Lee Jun", "note=Second floor");
        assertThat(page.getByText("Note to the courier: Second floor")).isVisible();
    }

    @Test
    void at_home_the_address_is_searched_for_and_no_country_is_asked(Page page) {
        checkOut(page);
        field(page, "Name").fill("Kim");
        field(page, "Phone").fill("010");
        assertThat(field(page, "Country")).hasCount(0);

        search(page, "서울");
        assertThat(page.getByText("Please enter a street and number")).isVisible();
        search(page, "while it is down");
        assertThat(page.getByText("The address search is unavailable")).isVisible();
        search(page, "세종대로 110");
        page.getByText("110 Sejong-daero, Jung-gu").click();

        assertThat(field(page, "Apartment, floor (optional)")).isFocused();
        assertThat(order(page)).contains("postalCode=04524", "세종대로 110", "country=KR");
    }

    @Test
    void no_post_code_is_asked_where_there_is_none(Page page) {
        checkOut(page);
        field(page, "Name").fill("Chan");
        field(page, "Phone").fill("852");
        field(page, "Postal code").fill("04524");
        field(page, "Street and town").fill("1 Queen's Road");

        button(page, "Send it to another country").click();
        field(page, "Country").selectOption("HK");
        field(page, "Town").fill("Central");

        assertThat(field(page, "Postal code")).hasCount(0);
        assertThat(field(page, "Find your address")).hasCount(0);
        assertThat(order(page)).contains("country=HK", "town=Central").doesNotContain("04524");
        assertThat(page.getByText("1 Queen's Road, Central, Hong Kong")).isVisible();
    }

    @Test
    void the_price_follows_the_place_and_the_bottles_and_a_place_without_a_zone_is_refused(
            Page page) {
        shop.stores.hasZones = true;
        remember();
        checkOut(page);
        assertThat(button(page, "Order for 253,000 won")).isVisible();

        field(page, "Postal code").fill("");
        assertThat(page.getByText("The final cost depends on your address")).isVisible();
        field(page, "Postal code").fill("63122");
        assertThat(button(page, "Order for 256,000 won")).isVisible();
        button(page, "One more").click();
        assertThat(page.getByText("Delivery costs 12,000 won")).isVisible();

        button(page, "Send it to another country").click();
        field(page, "Country").selectOption("FR");
        field(page, "Town").fill("Ceyrat");
        assertThat(page.getByText("We do not send wine to this place")).isVisible();
        assertThat(page.locator("form:has(#place) input:invalid"))
                .hasAttribute("name", "postalCode");

        field(page, "Country").selectOption("KR");
        button(page, "Order for 462,000 won").click();
        assertThat(page.getByText("1 Home-ro, 63122")).isVisible();
    }

    @Test
    void an_order_without_a_checkout_shows_the_price_of_its_zone_before_it_is_paid(Page page) {
        shop.stores.hasZones = true;
        open(page, "/orders/" + FakeShop.UNPAID);

        field(page, "Delivery or pick-up").selectOption("DELIVERY");
        search(page, "세종대로 110");
        page.getByText("110 Sejong-daero, Jung-gu").click();

        assertThat(button(page, "Pay 456,000 won")).isVisible();
    }

    @Test
    void a_full_box_is_not_offered(Page page) {
        var full = shop.orders.get("PREPARING");
        full.put("boxId", "PREPARING");
        for (int count = 1; count < FakeDeliveries.BOX_ORDERS_MAX; count++) {
            var added = new HashMap<>(full);
            added.put("id", "added-" + count);
            shop.orders.put("added-" + count, added);
        }
        open(page, "/events/open");
        button(page, "Order one bottle").click();
        field(page, "Delivery or pick-up").selectOption("DELIVERY");

        button(page, "Send it in one box with an earlier order").click();

        assertThat(page.getByText("You have no paid order that is still to be packed."))
                .isVisible();
        assertThat(button(page, "Add to order")).hasCount(0);

        shop.orders.remove("added-1");
        page.navigate(address + "/orders/" + FakeShop.UNPAID);
        field(page, "Delivery or pick-up").selectOption("DELIVERY");
        assertThat(button(page, "Add to order")).isVisible();
    }

    @Test
    void the_customer_changes_the_address_until_the_order_is_packed(Page page) {
        open(page, "/orders/PREPARING");
        page.getByText("Change the address").click();
        field(page, "Street and town").fill("3 New-ro");
        button(page, "Save the address").click();
        assertThat(page.getByText("3 New-ro, 30128")).isVisible();

        shop.orders.get("PREPARING").put("packedAt", "2026-01-01T00:00:00Z");
        button(page, "Save the address").click();
        assertThat(page.getByText("This order has already been packed")).isVisible();
        page.reload();

        assertThat(page.getByText("Your order is packed")).isVisible();
        assertThat(page.getByText("Change the address")).hasCount(0);
    }

    @Test
    void each_parcel_is_tracked_and_wine_is_given_back_before_it_counts_as_delivered(Page page) {
        open(page, "/orders/SHIPPING");
        assertThat(link(page, "Track the parcel")).hasCount(2);
        assertThat(link(page, "Track the parcel").last())
                .hasAttribute("href", "https://carrier.test/6812");

        button(page, "Return this wine").click();
        assertThat(page.getByText("we will refund 450,000 won")).isVisible();
        page.locator("dialog[open] button.danger").click();

        assertThat(page.getByText("You are returning 2 bottles")).isVisible();

        shop.role = "SUPPORT";
        page.navigate(address + "/console/orders/SHIPPING");
        assertThat(page.getByText("announced")).isVisible();
        action(page, "Refund").click();
        page.getByLabel("Bottles of").fill("1");
        assertThat(page.getByText("This refund settles the return")).isVisible();
    }

    @Test
    void a_customer_who_cancels_one_bottle_of_two_is_told_first_that_the_coupon_is_lost(Page page) {
        shop.deliveries.atCouponMinimum.add("PREPARING");
        open(page, "/orders/PREPARING");

        button(page, "Cancel bottles").click();

        assertThat(page.locator("dialog[open]")).containsText("loses its discount of 25,000 won");
        assertThat(page.locator("dialog[open]")).containsText("We will refund 200,000 won");
        var request =
                page.waitForRequest(
                        "**/cancellation",
                        () -> page.locator("dialog[open] button.danger").click());
        assertThat(request.postData()).contains("\"quantity\":1");
    }

    @Test
    void the_reason_of_a_return_decides_its_quote_and_staff_can_correct_it(Page page) {
        shop.deliveries.atCouponMinimum.add("SHIPPING");
        open(page, "/orders/SHIPPING");
        var dialog = page.locator("dialog[open]");

        button(page, "Return this wine").click();
        dialog.locator("input[type=number]").fill("1");
        assertThat(dialog).containsText("we will refund 200,000 won");
        dialog.getByLabel("Why are you returning it?").selectOption("DAMAGED");
        assertThat(dialog).containsText("we will refund 225,000 won");
        assertThat(dialog).not().containsText("loses its discount");
        dialog.locator("button.danger").click();
        assertThat(page.locator("aside div.notice")).containsText("It arrived broken or leaking");

        shop.role = "SUPPORT";
        shop.console.list("/api/withdrawals").addAll(shop.deliveries.withdrawals);
        page.navigate(address + "/console/orders/SHIPPING");
        button(page, "Mark as received").click();
        assertThat(dialog).containsText("The customer gets 225,000 won");
        dialog.getByLabel("Why the wine is refunded").selectOption("CHANGED_MIND");
        assertThat(dialog).containsText("The customer gets 200,000 won");
        dialog.getByLabel("Do not sell them").check();
        dialog.locator("button.danger").click();

        assertThat(dialog).hasCount(0);
        assertThat(shop.console.actions.getLast()).contains("/receipt", "reason=CHANGED_MIND");
    }

    @Test
    void an_order_shows_that_six_bottles_were_bought_and_six_refunded(Page page) {
        var order = shop.orders.get("CANCELLED");
        var wine = FakeShop.text(FakeShop.list(order, "lines").getFirst(), "productId");
        order.put(
                "bought",
                List.of(
                        Map.of(
                                "productId",
                                wine,
                                "name",
                                "Almaviva",
                                "unitPrice",
                                39_000,
                                "quantity",
                                6,
                                "refunded",
                                6)));

        open(page, "/orders/CANCELLED");
        assertThat(page.locator("aside .line"))
                .containsText(Pattern.compile("6 bottles at 39,000.*6 bottles refunded"));
        assertThat(page.locator("aside .total")).hasCount(0);
        page.navigate(address + "/orders");
        assertThat(page.getByText("6 bottles, 6 bottles refunded")).isVisible();

        shop.role = "SUPPORT";
        page.navigate(address + "/console/orders/CANCELLED");
        assertThat(page.locator("table:has-text('Bought') td"))
                .hasText(new String[] {"Almaviva", "6", "6", "39,000 won", "–"});
    }

    @Test
    void cancelling_an_added_order_first_says_what_the_rest_of_the_box_owes(Page page) {
        shop.orders.get("PREPARING").put("boxId", FakeShop.UNPAID);
        open(page, "/orders/PREPARING");

        button(page, "Cancel and get a refund").click();

        assertThat(page.locator("dialog[open]"))
                .containsText(Pattern.compile("rest of your box.*costs 3,000.*refund 447,000"));
    }

    @Test
    void a_refunded_order_is_not_on_its_way(Page page) {
        shop.orders.get("SHIPPING").put("refunded", true);

        open(page, "/orders/SHIPPING");
        assertThat(heading(page, "This order has been refunded")).isVisible();
        assertThat(page.locator("main"))
                .not()
                .containsText(Pattern.compile("on its way|to your door"));
        page.navigate(address + "/orders");
        assertThat(page.getByText("Refunded")).isVisible();
        assertThat(page.getByText("On its way")).hasCount(0);

        shop.role = "SUPPORT";
        page.navigate(address + "/console/orders/SHIPPING");
        assertThat(page.locator("h1")).containsText("refunded");
    }

    @Test
    void a_refund_changes_nothing_that_the_timeline_has_told(Page page) {
        var order = shop.orders.get("PREPARING");
        shop.timelines
                .get("PREPARING")
                .add(
                        Map.of(
                                "at",
                                "2026-01-01T00:00:00Z",
                                "step",
                                "PAYMENT",
                                "outcome",
                                "ENDED",
                                "detail",
                                "",
                                "amount",
                                10_000));
        order.putAll(Map.of("discount", 60_000L, "total", 440_000L));
        shop.change(order, "CANCELLED", "OPERATOR");

        open(page, "/orders/PREPARING");

        assertThat(page.locator(".timeline"))
                .containsText(
                        Pattern.compile(
                                "saves you 50,000 won.*Pay 450,000.*You paid 450,000.*refunded 10,000.*refunded 440,000"));
    }

    @Test
    void an_order_is_repeated_as_far_as_its_wine_is_in_stock(Page page) {
        shop.wines.get(FakeShop.ALMAVIVA).put("available", 1);
        open(page, "/orders/DELIVERED");
        button(page, "Order again").click();
        assertThat(
                        page.getByText(
                                Pattern.compile(
                                        "Sold out, or not available in the same quantity: Viña Almaviva 20")))
                .isVisible();
        link(page, "The available wines are in your basket").click();
        assertThat(button(page, "Order for 250,000 won")).isVisible();

        shop.wines.get(FakeShop.ALMAVIVA).put("available", 9);
        // The gateway shares a wine between pages for a second.
        var stock = "async (id) => (await (await fetch(`/api/products/${id}`)).json()).available";
        page.waitForCondition(() -> page.evaluate(stock, FakeShop.ALMAVIVA).equals(9));
        page.navigate(address + "/orders");
        button(page, "Order again").click();

        assertThat(button(page, "Order for 500,000 won")).isVisible();
    }

    @Test
    void the_cellar_packs_an_order_and_ships_it_in_two_parcels(Page page) {
        shop.role = "CELLAR";
        open(page, "/console/packing");
        assertThat(page.getByText("Note to the courier: Ring twice")).isVisible();
        button(page, "Mark as packed").click();
        assertThat(page.locator("td .badge:text-is('packed')")).isVisible();

        page.getByLabel("Tracking number").fill("7001");
        button(page, "Another parcel").click();
        assertThat(page.getByLabel("Tracking number 2")).isFocused();
        page.keyboard().type("7002");
        page.getByLabel("Carrier").fill("CJ");
        button(page, "Ship 1 order").click();
        assertThat(page.getByText("CJ 7001, 7002")).isVisible();

        page.navigate(address + "/console/orders/PREPARING");
        action(page, "Add a parcel, or correct a number").click();
        assertThat(field(page, "Numbers of additional parcels")).hasValue("7002");
        field(page, "Numbers of additional parcels").fill("7002\n7003\n");
        button(page, "Save and email the customer").click();
        assertThat(link(page, "Track the parcel")).hasCount(3);
        assertThat(shop.refused).isEmpty();
    }

    @Test
    void an_order_that_was_cancelled_meanwhile_is_named_and_the_others_are_shipped(Page page) {
        shop.role = "CELLAR";
        var another = new ConcurrentHashMap<>(shop.orders.get("PREPARING"));
        another.put("id", "ANOTHER");
        shop.orders.put("ANOTHER", another);
        open(page, "/console/packing");
        page.getByLabel("Tracking number").first().fill("7001");
        page.getByLabel("Tracking number").last().fill("7002");
        page.getByLabel("Carrier").fill("CJ");
        var first = page.locator("tbody a").first().getAttribute("href");
        shop.orders.get(first.replace("/console/orders/", "")).put("status", "CANCELLED");

        button(page, "Ship 2 orders").click();

        assertThat(page.getByText("1 order shipped")).isVisible();
        assertThat(page.getByText("CJ 7002")).isVisible();
        assertThat(page.locator(".row:has(> [role=alert]) > a")).hasAttribute("href", first);
        assertThat(page.getByText("This order was cancelled. Do not send it")).isVisible();
    }

    @Test
    void staff_unpack_an_order_to_change_its_address(Page page) {
        shop.role = "CELLAR";
        open(page, "/console/packing");
        button(page, "Mark all as packed").click();
        page.locator("dialog[open] button.danger").click();
        assertThat(page.locator("dialog[open]")).hasCount(0);
        assertThat(shop.orders.get("PREPARING")).containsKey("packedAt");

        page.navigate(address + "/console/orders/PREPARING");
        action(page, "Unpack").click();
        button(page, "Mark as not packed").click();
        action(page, "Change the address").click();
        field(page, "Street and town").fill("3 New-ro");
        button(page, "Save the address").click();

        assertThat(page.getByText("3 New-ro, 30128")).isVisible();
        assertThat(page.getByText("address changed")).isVisible();
        assertThat(shop.refused).isEmpty();
    }

    @Test
    void the_pages_are_accessible_and_fit_a_phone(Page page) {
        shop.role = "CELLAR";
        remember();
        StorefrontIT.logInWithForm(page, address);
        var paths =
                List.of(
                        "/orders/PREPARING",
                        "/orders/SHIPPING",
                        "/console/packing",
                        "/console/orders/SHIPPING");

        assertThat(Accessibility.faults(page, address, paths, "ko", ColorScheme.LIGHT)).isEmpty();
    }

    private void remember() {
        shop.deliveries.earlier.add(Map.of("id", "a1", "address", HOME, "note", "Ring twice"));
        shop.deliveries.earlier.add(Map.of("id", "a2", "address", OFFICE));
    }

    private void open(Page page, String path) {
        StorefrontIT.logIn(page, address);
        page.navigate(address + path);
    }

    private void checkOut(Page page) {
        open(page, "/products/" + FakeShop.ALMAVIVA);
        StorefrontIT.checkOut(page);
        page.getByLabel("Delivery or pick-up").selectOption("DELIVERY");
    }

    /// @return the fulfilment that the shop has got
    private String order(Page page) {
        button(page, "Order for 250,000 won").click();
        page.waitForURL(Pattern.compile("/orders/"));
        var id = page.url().substring(page.url().lastIndexOf('/') + 1);
        return shop.orders.get(id).get("fulfilment").toString();
    }

    private static void search(Page page, String words) {
        field(page, "Find your address").fill(words);
        field(page, "Find your address").press("Enter");
    }

    private static Locator field(Page page, String label) {
        return page.getByLabel(label, new Page.GetByLabelOptions().setExact(true));
    }
}
