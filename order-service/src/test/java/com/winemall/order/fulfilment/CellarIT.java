package com.winemall.order.fulfilment;

import static com.winemall.order.Shop.ALMAVIVA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.OrderId;
import com.winemall.order.Client;
import com.winemall.order.InMemorySkuClient;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.spreadsheets.export.XlsxWriter;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import tools.jackson.databind.JsonNode;

@OrderServiceTest
class CellarIT {

    private static final String ADDRESS =
            """
            {"recipient":"Kim","phone":"010-1234-5678","postalCode":"04524","line1":"%s","country":"KR"}
            """;

    @AutoClose private final Shop shop;
    private final Client cellar;
    private final Client warehouse;
    private String cursor = "";

    CellarIT(@LocalServerPort int port) {
        this.shop = new Shop(port);
        this.cellar = shop.newStaff("CELLAR");
        this.warehouse = Client.newPerson(port, id -> TestTokens.apiKey(id, "CELLAR"));
    }

    enum Route {
        PACKING_LIST,
        SLIP,
        CLAIM
    }

    @ParameterizedTest
    @EnumSource
    void an_order_that_has_gone_to_the_cellar_can_only_be_withdrawn(Route route) {
        var order = paidDelivery();

        send(order, route);

        assertThat(shop.get(order).has("sentToCellarAt")).isTrue();
        assertThat(shop.get(order).has("packedAt")).isFalse();
        shop.customer.post(order, "cancellation", "{}").expect(409);
        moveTo(order, "2 Sejong-daero").assertProblem(409, "ORDER_PACKED");
        shop.customer
                .post(
                        order,
                        "withdrawals",
                        "{\"productId\":\"%s\",\"quantity\":1}".formatted(ALMAVIVA))
                .expect(201);
        cellar.post(order, "shipment", Shop.PARCEL).assertProblem(409, "ORDER_ON_HOLD");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ADMIN", "CELLAR", "SUPPORT", "ACCOUNTING"})
    void no_list_export_or_feed_takes_an_order_from_its_customer(String role) {
        var order = paidDelivery();
        var before = awaitInFeed(order, it -> it.get("status").asString().equals("PREPARING"));

        for (var reader : List.of(shop.newStaff(role), warehouse)) {
            reader.get(order).expect(200);
            for (var type : List.of("application/json", "text/csv", XlsxWriter.TYPE)) {
                reader.with("Accept", type).get(search(order)).expect(200);
                reader.with("Accept", type).get(search(order) + "&status=PREPARING").expect(200);
            }
        }

        assertThat(before.has("sentToCellarAt")).isFalse();
        assertThat(shop.get(order).has("sentToCellarAt")).isFalse();
        moveTo(order, "2 Sejong-daero").expect(200);
        shop.customer.post(order, "cancellation", "{}").expect(202);
    }

    @Test
    void a_warehouse_that_never_claims_learns_of_each_change_before_it_ships() {
        var moved = paidDelivery();
        var cancelled = paidDelivery();
        warehouse.get(moved).expect(200);
        warehouse.get(cancelled).expect(200);

        moveTo(moved, "2 Sejong-daero").expect(200);
        shop.customer.post(cancelled, "cancellation", "{}").expect(202);

        warehouse.post(cancelled, "cellar-claim").assertProblem(409, "WRONG_STATUS");
        warehouse.post(cancelled, "packing").assertProblem(409, "WRONG_STATUS");
        warehouse.post(moved, "shipment", Shop.PARCEL).assertProblem(409, "ADDRESS_CHANGED");
        assertThat(warehouse.post(moved, "packing").text("/fulfilment/address/line1"))
                .isEqualTo("2 Sejong-daero");
        shop.customer.post(moved, "cancellation", "{}").expect(409);
        warehouse.post(moved, "shipment", Shop.PARCEL).expect(200);
    }

    @Test
    void a_packing_list_takes_only_the_orders_in_it_and_accounting_cannot_create_one() {
        var listed = paidDelivery();
        var other = paidDelivery();

        packingList(shop.newStaff("ACCOUNTING"), listed).expect(403);
        assertThat(shop.get(listed).has("sentToCellarAt")).isFalse();
        packingList(cellar, listed).expect(200);

        assertThat(shop.get(listed).has("sentToCellarAt")).isTrue();
        assertThat(shop.get(other).has("sentToCellarAt")).isFalse();
    }

    @Test
    void postponing_takes_an_order_back_from_the_cellar_and_keeps_it_out() {
        var order = paidDelivery();
        send(order, Route.CLAIM);

        postpone(order, 2);

        warehouse.post(order, "cellar-claim").assertProblem(409, "ORDER_ON_HOLD");
        send(order, Route.PACKING_LIST);
        send(order, Route.SLIP);
        assertThat(shop.get(order).has("sentToCellarAt")).isFalse();
        moveTo(order, "2 Sejong-daero").expect(200);
        cellar.delete("/api/orders/" + order + "/postponement").expect(200);
        warehouse.post(order, "shipment", Shop.PARCEL).assertProblem(409, "ADDRESS_CHANGED");
    }

    @Test
    void a_packed_order_that_is_postponed_stays_in_the_cellar_until_it_is_unpacked() {
        var order = paidDelivery();
        cellar.post(order, "packing").expect(200);

        postpone(order, 2);

        shop.customer.post(order, "cancellation", "{}").expect(409);
        cellar.delete("/api/orders/" + order + "/packing").expect(200);
        shop.customer.post(order, "cancellation", "{}").expect(202);
    }

    @Test
    void staff_can_take_an_order_back_from_the_cellar() {
        var order = paidDelivery();
        send(order, Route.SLIP);

        cellar.delete("/api/orders/" + order + "/packing").expect(200);

        shop.customer.post(order, "cancellation", "{}").expect(202);
    }

    @Test
    void only_an_api_key_gets_the_skus_of_the_wines_that_have_one() {
        var order = paidDelivery();

        var lines =
                List.of(
                        warehouse.get(order).at("lines"),
                        warehouse.get(search(order)).at("content").get(0).get("lines"),
                        awaitInFeed(order, it -> it.has("lines")).get("lines"),
                        warehouse.post(order, "cellar-claim").at("lines"),
                        warehouse.post(order, "packing-slip").at("lines"),
                        warehouse.post(order, "packing").at("lines"));

        assertThat(lines)
                .allSatisfy(it ->
                        assertThat(it.valueStream().map(line -> line.path("sku").asString("none")))
                                .containsExactly("007-ALM", "none"));
        assertThat(shop.get(order).at("lines").findValues("sku")).isEmpty();
        assertThat(cellar.get(order).at("lines").findValues("sku")).isEmpty();
    }

    @Test
    void a_key_that_cannot_get_the_skus_must_retry(@Autowired InMemorySkuClient skus) {
        var order = paidDelivery();

        skus.whileDown(() -> {
            warehouse.get(order).assertProblem(503, "SERVICE_UNAVAILABLE");
            cellar.get(order).expect(200);
            cellar.get(search(order)).expect(200);
        });
    }

    @Test
    void a_key_that_lists_orders_without_a_scope_is_told_to_add_it() {
        var response = warehouse.get("/api/orders?status=PREPARING");

        response.assertProblem(403, "FORBIDDEN");
        assertThat(response.text("detail")).contains("scope=all");
    }

    @Test
    void a_postponed_order_returns_to_the_feed_on_its_day_and_a_later_one_waits(
            @Autowired PostponementJob job) {
        var order = paidDelivery();
        var later = paidDelivery();
        var until = postpone(order, 2);
        postpone(later, 3);
        awaitInFeed(order, it -> it.has("hold"));

        TestClock.RUNNING.advanceTo(until.minusSeconds(60));
        job.handleDue(100);
        cellar.post(order, "packing").assertProblem(409, "ORDER_ON_HOLD");

        TestClock.RUNNING.advanceTo(until);

        assertThat(awaitInFeed(order, it -> !it.has("hold")).has("postponedUntil")).isFalse();
        cellar.post(order, "packing").expect(200);
        assertThat(cellar.get(later).text("hold")).isEqualTo("POSTPONED");
    }

    /// Returns the time at which the hold ends.
    private Instant postpone(OrderId order, int days) {
        var day = LocalDate.ofInstant(TestClock.now(), ZoneOffset.UTC).plusDays(days);
        var body = "{\"shipNotBefore\":\"%s\"}".formatted(day);
        var postponed = cellar.put("/api/orders/" + order + "/postponement", body).expect(200);
        return postponed.time("postponedUntil");
    }

    private void send(OrderId order, Route route) {
        switch (route) {
            case PACKING_LIST -> packingList(shop.newStaff("SUPPORT"), order).expect(200);
            case SLIP -> cellar.post(order, "packing-slip").expect(200);
            case CLAIM -> warehouse.post(order, "cellar-claim").expect(200);
        }
    }

    private static TestResponse packingList(Client staff, OrderId order) {
        return staff.with("Accept", XlsxWriter.TYPE)
                .post("/api/orders/packing-list?q=" + order, "");
    }

    private TestResponse moveTo(OrderId order, String street) {
        return shop.customer.put(
                "/api/orders/" + order + "/address",
                "{\"address\":%s}".formatted(ADDRESS.formatted(street)));
    }

    private JsonNode awaitInFeed(OrderId order, Predicate<JsonNode> condition) {
        return await().until(() -> nextInFeed(order), it -> it.filter(condition).isPresent())
                .orElseThrow();
    }

    private Optional<JsonNode> nextInFeed(OrderId order) {
        TestResponse page;
        do {
            page = warehouse.get("/api/orders/changes?cursor=" + cursor).expect(200);
            cursor = page.text("cursor");
            for (var change : page.at("changes")) {
                if (change.at("/order/id").asString().equals(order.toString())) {
                    return Optional.of(change.get("order"));
                }
            }
        } while (page.at("hasMore").asBoolean());
        return Optional.empty();
    }

    private static String search(OrderId order) {
        return "/api/orders?scope=all&q=" + order;
    }

    private OrderId paidDelivery() {
        var delivery =
                ",\"fulfilment\":{\"type\":\"DELIVERY\",\"address\":%s}"
                        .formatted(ADDRESS.formatted("1 Sejong-daero"));
        return shop.pay(shop.accept(shop.order(delivery).expect(202).orderId()));
    }
}
