package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.microsoft.playwright.Page;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.core.io.ClassPathResource;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// Renders the orders that order-service's `PossibleOrdersTest` has generated from the rules. Any
/// error in the browser fails the test.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("nightly")
class PossibleOrdersIT {

    /// What is shown for a value that a page expected and did not get.
    private static final Pattern MISSING =
            Pattern.compile("undefined|null|NaN|Invalid Date|\\[object");

    private static final String NOON = "2026-03-01T12:00:00Z";

    private final FakeShop shop;
    private final String address;

    PossibleOrdersIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() throws IOException {
        shop.open();
        shop.orders.clear();
        var file =
                new ClassPathResource("fake-shop/possible-orders.jsonl").getContentAsString(UTF_8);
        file.lines().forEach(line -> add(JsonMapper.shared().readValue(line, Possible.class)));
        assertThat(shop.orders).hasSizeGreaterThan(50);
    }

    @Test
    void customers_can_read_each_order(Page page) {
        StorefrontIT.logInWithForm(page, address);

        shop.orders.forEach((id, order) -> {
            go(page, "/orders/" + id, id);
            // In a rush the saga starts later, so the page asks for no timeline.
            boolean isInRush =
                    order.containsKey("eventId") && "PENDING".equals(order.get("status"));
            assertThat(page.locator(".timeline li").nth(isInRush ? 0 : 3)).isVisible();
            assertThat(page.locator(".status-panel > h2")).not().isEmpty();
            assertComplete(page);
        });
    }

    @Test
    void staff_can_read_each_order(Page page) {
        shop.role = "ADMIN";
        StorefrontIT.logIn(page, address);
        page.navigate(address + "/console/packing");
        assertThat(page.locator("h1")).isVisible();

        for (var id : shop.orders.keySet()) {
            for (var path : List.of("/console/orders/", "/console/packing/")) {
                go(page, path + id, id);
                assertThat(page.locator(".facts").first()).isVisible();
                assertComplete(page);
            }
        }
    }

    @Test
    void each_order_is_a_row_of_the_lists(Page page) {
        shop.role = "ADMIN";
        StorefrontIT.logIn(page, address);
        var all = List.copyOf(shop.orders.values());
        var sagas = shop.console.list("/api/sagas");
        var allSagas = List.copyOf(sagas);

        for (int first = 0; first < all.size(); first += 20) {
            var some = all.subList(first, Math.min(first + 20, all.size()));
            shop.orders.clear();
            some.forEach(order -> shop.orders.put(FakeShop.text(order, "id"), order));
            sagas.clear();
            allSagas.stream()
                    .filter(it -> shop.orders.containsKey(FakeShop.text(it, "orderId")))
                    .forEach(sagas::add);

            assertRows(page, "/orders", ".lines > li", some.size());
            assertRows(page, "/console/orders", "tbody tr", some.size());
            assertRows(page, "/console/sagas", "tbody tr", some.size());
            // An empty status lists all.
            assertRows(page, "/console/packing?status=", "tbody tr", some.size());
        }
    }

    private void assertRows(Page page, String path, String row, int rows) {
        page.navigate(address + path);
        assertThat(page.locator(row)).hasCount(rows);
        assertComplete(page);
    }

    /// Without loading the document again, which would take minutes for all.
    private static void go(Page page, String path, String id) {
        page.evaluate("path => void navigation.navigate(path)", path);
        assertThat(page.locator("h1")).containsText("0000 " + id.substring(id.length() - 4));
        page.waitForFunction("path => location.pathname === path && !navigation.transition", path);
    }

    private static void assertComplete(Page page) {
        assertThat(page.locator("main").textContent())
                .as(page.url())
                .doesNotContainPattern(MISSING);
    }

    private void add(Possible possible) {
        var id = "018f0000-0000-7000-8000-00000000%04d".formatted(shop.orders.size());
        var order = new ConcurrentHashMap<>(possible.order());
        order.put("id", id);
        shop.orders.put(id, order);
        shop.timelines.put(id, timeline(order.get("reason")));
        shop.console.list("/api/sagas").add(saga(id, order));
        shop.console.setList(
                "/api/orders/" + id + "/refunds",
                possible.refunds().stream().map(PossibleOrdersIT::refund).toList());
    }

    /// With every kind of entry, so that each meets each order.
    private static List<Map<String, Object>> timeline(@Nullable Object reason) {
        List<Map<String, Object>> entries = new ArrayList<>();
        for (var step :
                List.of(
                        "ORDER",
                        "CHECK_STOCK",
                        "APPLY_COUPON",
                        "PAYMENT",
                        "CANCELLATION",
                        "REFUND",
                        "ADDRESS",
                        "SHIPMENT",
                        "PICKUP")) {
            for (var outcome : List.of("DONE", "WAITING", "REFUSED", "ENDED")) {
                var entry =
                        new HashMap<String, Object>(
                                Map.of(
                                        "at", NOON, "step", step, "outcome", outcome, "detail",
                                        step, "amount", 1, "bottles", 1));
                entry.compute("reason", (_, _) -> reason);
                entries.add(entry);
            }
        }
        return entries;
    }

    private Map<String, Object> saga(String id, Map<String, Object> order) {
        var saga =
                new HashMap<>(
                        shop.console.list("/api/sagas").stream()
                                .filter(it -> "PREPARING".equals(it.get("orderId")))
                                .findFirst()
                                .orElseThrow());
        saga.put("orderId", id);
        if (order.containsKey("reason")) {
            saga.putAll(Map.of("state", "ORDER_CANCELED", "reason", order.get("reason")));
        }
        return saga;
    }

    private static Map<String, Object> refund(String state) {
        return Map.of(
                "id",
                UUID.randomUUID().toString(),
                "amount",
                1_000,
                "state",
                state,
                "status",
                state.equals("REFUNDED") ? "REFUNDED" : "PENDING",
                "lines",
                List.of(),
                "requestedAt",
                NOON);
    }

    /// @param refunds their states
    record Possible(Map<String, Object> order, List<String> refunds) {}
}
