package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.SelectOption;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.time.Instant;
import java.util.Map;
import java.util.regex.Pattern;

/// Choosing pick-up or delivery, and the page of an order that is ready.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class PickupPagesIT {

    private static final Page.GetByLabelOptions EXACT = new Page.GetByLabelOptions().setExact(true);

    private final FakeShop shop;
    private final String address;

    PickupPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
    }

    @Test
    void a_wine_is_ordered_for_a_store_unless_the_customer_wants_it_delivered(Page page) {
        StorefrontIT.logIn(page, address);
        page.navigate(address + "/products/" + FakeShop.ALMAVIVA);
        StorefrontIT.checkOut(page);
        assertThat(page.getByText("110 Sejong-daero, Seoul")).isVisible();

        order(page, "250,000 won").click();
        page.waitForURL(Pattern.compile("/orders/"));

        assertThat(page.getByText("Pick up at WineMall Gwanghwamun")).isVisible();
        assertThat(shop.orders.get(idOf(page)).get("fulfilment"))
                .isEqualTo(Map.of("type", "PICKUP", "storeId", "s1"));
    }

    @Test
    void an_unpaid_order_is_moved_to_another_store(Page page) {
        var order = shop.orders.get(FakeShop.UNPAID);
        order.put("fulfilment", Map.of("type", "PICKUP", "storeId", "another"));
        StorefrontIT.logIn(page, address);
        page.navigate(address + "/orders/" + FakeShop.UNPAID);

        page.getByText("Get it another way").click();
        page.getByLabel("Delivery or pick-up").selectOption("s1");
        StorefrontIT.button(page, "Use this choice").click();

        assertThat(page.getByLabel("Delivery or pick-up")).isHidden();
        assertThat(order).containsEntry("fulfilment", Map.of("type", "PICKUP", "storeId", "s1"));
    }

    @Test
    void an_address_has_to_be_complete(Page page) {
        StorefrontIT.logIn(page, address);
        int before = shop.orders.size();
        page.navigate(address + "/products/" + FakeShop.ALMAVIVA);
        StorefrontIT.checkOut(page);
        page.getByLabel("Delivery or pick-up")
                .selectOption(new SelectOption().setLabel("Delivery to an address"));
        page.getByLabel("Name", EXACT).fill("Kim Seoyeon");

        order(page, "250,000 won").click();
        assertThat(shop.orders).hasSize(before);
        page.getByLabel("Phone").fill("010-1234-5678");
        page.getByLabel("Postal code").fill("04524");
        page.getByLabel("Street and town", EXACT).fill("110 Sejong-daero");
        order(page, "250,000 won").click();

        assertThat(page.getByText("110 Sejong-daero, 04524")).isVisible();
    }

    @Test
    void an_order_that_is_ready_shows_its_code_and_the_way(Page page) {
        StorefrontIT.logIn(page, address);

        page.navigate(address + "/orders/READY");

        assertThat(page.getByText("012345")).isVisible();
        assertThat(page.getByText("110 Sejong-daero, Seoul")).isVisible();
        assertThat(page.getByText("Pick it up by Friday")).isVisible();
    }

    @Test
    void staff_make_an_order_ready_and_hand_it_over_to_the_customer_with_the_code(Page page) {
        shop.role = "CELLAR";
        shop.orders.remove("READY");
        var order = shop.orders.get("PREPARING");
        order.put("fulfilment", Map.of("type", "PICKUP", "storeId", "s1"));
        order.put("customerId", "kim");
        StorefrontIT.logIn(page, address);

        page.navigate(address + "/console/packing");
        StorefrontIT.button(page, "Mark as ready").click();
        assertThat(page.getByRole(AriaRole.CELL).getByText("ready for pick-up")).isVisible();
        StorefrontIT.link(page, "Pick-up").click();
        page.getByLabel("The customer's code").fill("999999");
        StorefrontIT.button(page, "Find").click();
        assertThat(page.getByText("No order with this code is ready for pick-up.")).isVisible();
        page.getByLabel("The customer's code").fill("012345");
        StorefrontIT.button(page, "Find").click();
        page.getByLabel("I have checked the ID: this is Kim Seoyeon, who is of legal age").check();
        StorefrontIT.button(page, "Mark as picked up").click();

        assertThat(page.getByText("Handed over. The order is complete.")).isVisible();
        assertThat(order).containsEntry("status", "COLLECTED");
        assertThat(shop.refused).isEmpty();
    }

    @Test
    void an_order_that_began_without_a_checkout_asks_for_the_address_before_it_is_paid(Page page) {
        shop.stores.isEmpty = true;
        answer(
                page,
                "/api/fulfilment",
                """
                {"pickup":false,"delivery":true,"deliveryCost":5000}
                """);
        StorefrontIT.logIn(page, address);
        var order = shop.orders.get(FakeShop.UNPAID);
        order.put("paymentDueAt", Instant.now().plusSeconds(62).toString());
        page.navigate(address + "/orders/" + FakeShop.UNPAID);
        var pay =
                page.getByRole(
                        AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Pay 455,000 won"));
        page.getByLabel("Name", EXACT).fill("Kim Seoyeon");
        page.getByLabel("old enough to buy alcohol").check();
        pay.click();
        assertThat(order).doesNotContainKey("fulfilment");

        assertThat(StorefrontIT.heading(page, "Less than a minute left")).isVisible();
        assertThat(page.getByLabel("Name", EXACT)).hasValue("Kim Seoyeon");
        page.getByLabel("Phone").fill("010-1234-5678");
        page.getByLabel("Postal code").fill("04524");
        page.getByLabel("Street and town", EXACT).fill("110 Sejong-daero");
        pay.click();
        page.waitForURL(Pattern.compile("/pay/"));

        assertThat(order.get("fulfilment").toString()).contains("110 Sejong-daero");
    }

    @Test
    void the_first_price_that_a_visitor_sees_comes_with_the_cost_of_the_delivery(Page page) {
        var wine = address + "/products/" + FakeShop.ALMAVIVA;
        page.route(wine, PickupPagesIT::sellFromFrance);
        page.route(address + "/basket", PickupPagesIT::sellFromFrance);
        shop.stores.isEmpty = true;
        answer(
                page,
                "/api/fulfilment",
                """
                {"pickup":false,"delivery":true,"deliveryCost":5000,"deliveryFreeFrom":400000}
                """);

        page.navigate(wine);
        assertThat(page.getByText("€2,550.00 with delivery. Delivery is free from €4,000.00."))
                .isVisible();
        StorefrontIT.checkOut(page);
        assertThat(page.getByText("Delivery costs €50.00")).isVisible();
        assertThat(order(page, "€2,550.00")).isVisible();

        StorefrontIT.logIn(page, address);
        page.navigate(address + "/basket");
        assertThat(page.locator("[name=country]")).hasValue("FR");
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("One more")).click();
        assertThat(order(page, "€4,500.00")).isVisible();
    }

    /// Changes what the page reads from its document.
    static void sellFromFrance(Route route) {
        var document = route.fetch();
        route.fulfill(
                new Route.FulfillOptions()
                        .setResponse(document)
                        .setBody(
                                document.text()
                                        .replace(
                                                "KRW&quot;,&quot;currencyDigits&quot;:0",
                                                "EUR&quot;,&quot;currencyDigits&quot;:2")
                                        .replace(
                                                "&quot;country&quot;:&quot;KR&quot;",
                                                "&quot;country&quot;:&quot;FR&quot;")));
    }

    private static void answer(Page page, String path, String json) {
        page.route(
                "**" + path,
                route ->
                        route.fulfill(
                                new Route.FulfillOptions()
                                        .setContentType("application/json")
                                        .setBody(json)));
    }

    private static Locator order(Page page, String amount) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Order for " + amount));
    }

    private static String idOf(Page page) {
        return page.url().substring(page.url().lastIndexOf('/') + 1);
    }
}
