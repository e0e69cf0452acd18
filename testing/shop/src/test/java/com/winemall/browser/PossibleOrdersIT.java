package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Route;
import com.winemall.shop.Order;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Renders the orders that order-service's `PossibleOrdersTest` has generated from the rules. Any
/// error in the browser fails the test.
///
/// The shop cannot be led into all of these states, so only the browser gets them. A request for
/// anything else about such an order goes to a real order.
@Tag("nightly")
class PossibleOrdersIT extends ShoppingTest {

    /// What is shown for a value that a page expected and did not get.
    private static final Pattern MISSING =
            Pattern.compile("undefined|null|NaN|Invalid Date|\\[object");

    private static final String NOON = "2026-03-01T12:00:00Z";

    private static final String ID_PREFIX = "018f0000-0000-7000-8000-0000ffff";
    private static final Pattern ID = Pattern.compile(ID_PREFIX + "\\d{4}");

    /// The ids that the generated orders have for their customer and their first wine.
    private static final String CUSTOMER = "00000000-0000-0000-0000-000000000002";

    private static final String WINE = "018f0000-0000-7000-8000-000000000001";

    private final Map<String, Possible> orders = new LinkedHashMap<>();

    /// The orders that the lists show.
    private List<Possible> listed = List.of();

    private Order real;
    private JsonNode realSaga;

    @BeforeEach
    void show_the_orders_to_the_browser() throws IOException {
        var customer = shop.newShopper();
        var wine = addWine(2);
        real = customer.buy(wine, 2);
        realSaga = merchant.read("/api/sagas/" + real.id());
        new ClassPathResource("possible-orders.jsonl")
                .getContentAsString(UTF_8)
                .replace(CUSTOMER, customer.id())
                .replace(WINE, wine.id())
                .lines()
                .forEach(line -> add(JsonMapper.shared().readValue(line, Possible.class)));
        assertThat(orders).hasSizeGreaterThan(50);
        page.route(ID, this::stubOneOrder);
        page.route(
                Pattern.compile("/api/orders(\\?|$)"),
                route -> stubOrderList(route, Possible::order));
        page.route(Pattern.compile("/api/sagas(\\?|$)"), route -> stubOrderList(route, this::saga));
    }

    @Test
    void customers_can_read_each_order() {
        logInWithForm(real.customer().login());

        orders.forEach((id, possible) -> {
            var order = possible.order();
            navigate("/orders/" + id, id);
            // Under load the saga starts later, so the page requests no timeline.
            boolean isUnderLoad =
                    order.containsKey("saleId") && "PENDING".equals(order.get("status"));
            assertThat(page.locator(".timeline li").nth(isUnderLoad ? 0 : 3)).isVisible();
            assertThat(page.locator(".status-panel > h2")).not().isEmpty();
            assertComplete();
        });
    }

    @Test
    void staff_can_read_each_order() {
        logInAsAdministrator();
        open("/console/packing");
        assertThat(page.locator("h1")).isVisible();

        for (var id : orders.keySet()) {
            for (var path : List.of("/console/orders/", "/console/packing/")) {
                navigate(path + id, id);
                assertThat(page.locator(".facts").first()).isVisible();
                assertComplete();
            }
        }
    }

    @Test
    void each_order_is_a_row_of_the_lists() {
        logInAsAdministrator();
        var all = List.copyOf(orders.values());

        for (int first = 0; first < all.size(); first += 20) {
            listed = all.subList(first, Math.min(first + 20, all.size()));

            assertRows("/orders", ".lines > li", listed.size());
            assertRows("/console/orders", "tbody tr", listed.size());
            assertRows("/console/sagas?page=0", "tbody tr", listed.size());
            // An empty status lists all.
            assertRows("/console/packing?status=", "tbody tr", listed.size());
        }
    }

    private void assertRows(String path, String row, int rows) {
        open(path);
        assertThat(page.locator(row)).hasCount(rows);
        assertComplete();
    }

    /// Without loading the document again, which would take minutes for all.
    private void navigate(String path, String id) {
        page.evaluate("path => void navigation.navigate(path)", path);
        assertThat(page.locator("h1")).containsText("FFFF " + id.substring(id.length() - 4));
        page.waitForFunction("path => location.pathname === path && !navigation.transition", path);
    }

    private void assertComplete() {
        assertThat(page.locator("main").textContent())
                .as(page.url())
                .doesNotContainPattern(MISSING);
    }

    private void add(Possible possible) {
        var id = ID_PREFIX + "%04d".formatted(orders.size());
        possible.order().put("id", id);
        orders.put(id, possible);
    }

    private void stubOneOrder(Route route) {
        var url = route.request().url();
        var id = ID.matcher(url).results().findFirst().orElseThrow().group();
        var possible = orders.get(id);
        switch (URI.create(url).getPath().replace(id, "{id}")) {
            case "/api/orders/{id}" -> respond(route, possible.order());
            case "/api/orders/{id}/timeline" ->
                    respond(route, timeline(possible.order().get("reason")));
            case "/api/orders/{id}/refunds" ->
                    respond(
                            route,
                            possible.refunds().stream().map(PossibleOrdersIT::refund).toList());
            case "/api/sagas/{id}" -> respond(route, saga(possible));
            default -> route.resume(new Route.ResumeOptions().setUrl(url.replace(id, real.id())));
        }
    }

    private void stubOrderList(Route route, Function<Possible, ?> row) {
        var paging =
                Map.of("number", 0, "size", 20, "totalElements", listed.size(), "totalPages", 1);
        respond(route, Map.of("content", listed.stream().map(row).toList(), "page", paging));
    }

    /// With every kind of entry that the frontend distinguishes, so that each meets each order.
    private static List<Map<String, Object>> timeline(@Nullable Object reason) {
        List<Map<String, Object>> entries = new ArrayList<>();
        for (var code :
                List.of(
                        "ORDER_PLACED",
                        "PAYMENT_AUTHORIZED",
                        "STOCK_COMMITTED",
                        "PAYMENT_CAPTURED",
                        "PAYMENT_REFUNDED")) {
            for (var outcome : List.of("DONE", "WAITING", "REJECTED", "ENDED")) {
                var entry =
                        new HashMap<String, Object>(
                                Map.of(
                                        "at", NOON, "code", code, "outcome", outcome, "detail",
                                        "A step"));
                entry.compute("reason", (_, _) -> reason);
                entries.add(entry);
            }
        }
        return entries;
    }

    private JsonNode saga(Possible possible) {
        var order = possible.order();
        var saga = ((ObjectNode) realSaga.deepCopy()).put("orderId", order.get("id").toString());
        if (order.containsKey("reason")) {
            saga.put("state", "ORDER_CANCELED").put("reason", order.get("reason").toString());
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

    /// @param refunds the refund states
    record Possible(Map<String, Object> order, List<String> refunds) {}

    /// These tests take minutes, which the shared access token of the merchant may not last.
    private void logInAsAdministrator() {
        logIn(shop.shopper(merchant.login().email(), merchant.login().password()).login());
    }
}
