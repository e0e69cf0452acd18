package com.winemall.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderCollected;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.product.StockCommand.ReturnStock;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.contracts.reply.StockReply.StockReturned;
import com.winemall.contracts.topic.Topics;
import com.winemall.product.stock.OpenOrderRepository;
import com.winemall.product.stock.StockCommandHandler;
import com.winemall.product.stock.core.StockCommands;
import com.winemall.starter.clients.api.order.DepartureLookupApi.Departure;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;

/// Stock that a till reports. Each test has a wine of ten bottles.
@ProductServiceTest
class StockUpdateIT {

    private final CustomerId customer = new CustomerId(UUID.randomUUID());
    private final String posClient = TestTokens.staff(customer, "CELLAR");
    private final String sku = "T-" + UUID.randomUUID();
    private final TestTopic<ProductCommand> commands = TestTopic.open(Topics.PRODUCT_COMMANDS);
    private final TestTopic<SagaReply> replies = TestTopic.open(Topics.ORCHESTRATOR_REPLIES);
    private final TestTopic<OrderEvent> orders = TestTopic.open(Topics.ORDER_EVENTS);
    private final RestTestClient http;
    private final OpenOrderRepository openOrders;
    private final InMemoryDepartureClient departures;
    private final StockCommandHandler stock;
    private final Wines wines;
    private final ProductId wine;

    StockUpdateIT(
            @LocalServerPort int port,
            @Autowired OpenOrderRepository openOrders,
            @Autowired InMemoryDepartureClient departures,
            @Autowired StockCommandHandler stock) {
        this.departures = departures;
        this.stock = stock;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.openOrders = openOrders;
        this.wines = new Wines(http, TestTokens.admin(customer));
        this.wine = wines.add(Map.of("sku", sku));
    }

    @AfterEach
    void close() {
        commands.close();
        replies.close();
        orders.close();
    }

    @Test
    void a_receipt_counts_once_and_another_one_that_looks_alike_counts_too() {
        var at = TestClock.now();

        assertThat(Stream.of(1, 2).parallel().map(_ -> sell("r-1", 1, at)))
                .containsExactlyInAnyOrder("RECORDED", "ALREADY_RECORDED");
        assertThat(sell("r-1", 2, at)).isEqualTo("CONFLICT");
        assertThat(sell("r-2", 1, at)).isEqualTo("RECORDED");

        assertOnHand(8);
        var ledger =
                okBody(
                        http.get()
                                .uri("/api/products/{id}/movements", wine)
                                .header("Authorization", "Bearer " + posClient)
                                .exchange());
        assertThat(ledger.findValuesAsString("kind")).containsExactly("POS", "POS", "INITIAL");
        assertThat(ledger.findValuesAsString("recordedBy")).hasSize(2);
    }

    @Test
    void a_count_includes_paid_bottles_that_wait_for_their_pick_up() {
        collect(paid(1));
        paid(3);
        var at = TestClock.now();

        assertThat(count(9, at)).isEqualTo("RECORDED");
        assertThat(count(9, at)).isEqualTo("ALREADY_RECORDED");

        assertOnHand(6);
    }

    @Test
    void what_happened_after_the_time_of_a_count_is_kept() {
        var returned = paid(1);
        collect(returned);
        var collected = paid(2);
        var cancelled = paid(1);
        var broken = paid(1);
        var at = TestClock.now();
        collect(collected);
        returnStock(returned, false);
        returnStock(cancelled, false);
        returnStock(broken, true);
        paid(1);
        sell("r-1", 3, TestClock.now());
        wines.receive(wine, 12, "delivery").expectStatus().isOk();
        assertOnHand(15);

        // The books had nine bottles in the shop at that time.
        count(8, at);

        assertOnHand(14);
    }

    @Test
    void what_happened_before_a_count_does_not_count_twice_whenever_it_arrives() {
        var at = TestClock.now();
        count(12, at.minusSeconds(40));
        sell("r-1", 1, at.minusSeconds(30));
        count(10, at);

        assertThat(sell("r-2", 1, at.minusSeconds(20))).isEqualTo("SUPERSEDED");
        assertThat(count(11, at.minusSeconds(25))).isEqualTo("SUPERSEDED");

        assertOnHand(10);
    }

    @Test
    void a_bottle_that_a_paid_order_lacked_is_not_taken_again_by_a_count() {
        var order = paid(1);
        var at = TestClock.now();
        sell("r-1", 10, at.plus(2, ChronoUnit.MICROS));
        count(10, at);
        returnStock(order, true);
        wines.receive(wine, 5, "delivery").expectStatus().isOk();

        count(10, at.plus(1, ChronoUnit.MICROS));

        assertOnHand(5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_count_does_not_take_a_bottle_again_whose_shipment_is_in_flight(boolean arrivesFirst) {
        var order = paid(1);
        reserved(9);
        departures.record(new Departure(order.value(), wine.value(), 1, true));
        var collected = new OrderCollected(order, 6, customer, TestClock.now());

        countAround(9, arrivesFirst, () -> collect(collected));

        assertOnHand(9);
        assertThat(wines.stock(wine).held()).isEqualTo(9);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_count_does_not_add_a_bottle_again_whose_return_is_in_flight(boolean arrivesFirst) {
        var order = paid(1);
        collect(order);
        departures.record(new Departure(order.value(), wine.value(), 0, true));

        countAround(10, arrivesFirst, () -> returnStock(order, false));

        assertOnHand(10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_count_does_not_take_a_bottle_again_whose_write_off_is_in_flight(boolean arrivesFirst) {
        var order = paid(1);
        var sale = new SaleId(UUID.randomUUID());
        stock.handle(List.of(StockCommands.allot(sale, wine, 3, null, 1)));
        departures.record(new Departure(order.value(), wine.value(), 1, false));
        departures.record(new Departure(sale.value(), wine.value(), 2, false));

        countAround(
                7,
                arrivesFirst,
                () -> {
                    returnStock(order, true);
                    stock.handle(List.of(StockCommands.reduce(sale, 0, 2)));
                });

        assertOnHand(7);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_count_finds_nothing_while_a_missing_bottle_is_written_off(boolean arrivesFirst) {
        var order = paid(1);
        paid(1);
        sell("r-1", 10, TestClock.now());
        departures.record(new Departure(order.value(), wine.value(), 1, false));

        countAround(0, arrivesFirst, () -> returnStock(order, true));

        wines.receive(wine, 5, "delivery").expectStatus().isOk();
        assertOnHand(4);
    }

    /// Takes a correct count while a message is in flight.
    ///
    /// @param arrivesFirst whether the message arrives before the count is sent
    private void countAround(int units, boolean arrivesFirst, Runnable message) {
        var at = TestClock.now();
        if (arrivesFirst) {
            message.run();
        }
        var body = Map.of("kind", "COUNT", "at", at.toString(), "lines", lines(units));
        var response = okBody(post("", MediaType.APPLICATION_JSON, body));
        assertThat(outcomes(response)).isEqualTo("RECORDED");
        assertThat(response.get("wines")).isEmpty();
        if (!arrivesFirst) {
            message.run();
        }
    }

    @Test
    void a_mistyped_sale_and_its_correction_leave_the_stock_of_the_right_sale() {
        paid(3);
        sell("r-1", 20, TestClock.now());

        sell("r-2", -4, TestClock.now());
        sell("r-3", -14, TestClock.now());
        assertOnHand(5);

        sell("delivery", -6, TestClock.now());
        assertOnHand(11);
    }

    @Test
    void a_mistyped_sale_is_voided_also_on_the_day_after_another_one() {
        sell("r-1", 13, TestClock.now());
        TestClock.RUNNING.advance(Duration.ofHours(20));
        sell("r-2", -13, TestClock.now());
        TestClock.RUNNING.advance(Duration.ofHours(5));

        sell("r-3", 13, TestClock.now());
        sell("r-4", -13, TestClock.now());

        assertOnHand(10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"count", "correction", "day"})
    void a_delivery_counts_in_full_once_the_bottles_that_were_found_are_confirmed(String by) {
        sell("r-1", 12, TestClock.now());
        switch (by) {
            case "count" -> count(1, TestClock.now());
            case "correction" -> correctBy(1);
            default -> {
                wines.receive(wine, 1, "pallet").expectStatus().isOk();
                TestClock.RUNNING.advance(Duration.ofDays(1));
            }
        }

        sell("delivery", -6, TestClock.now());

        assertOnHand(7);
    }

    @Test
    void a_delivery_counts_in_full_although_earlier_sales_found_bottles() {
        var arrival = TestClock.now();
        sell("r-1", 12, arrival.minusSeconds(60));

        assertThat(deliver("d-1", 6, arrival)).isEqualTo("RECORDED");

        assertOnHand(6);
        assertThat(deliver("d-1", 6, arrival)).isEqualTo("ALREADY_RECORDED");
        assertThat(deliver("d-2", -1, arrival)).isEqualTo("INVALID");
        upload("kind=DELIVERIES&reference=d-3", "SKU,Qty\n@,3");
        assertOnHand(9);
    }

    @Test
    void a_delivery_that_is_reported_late_lacks_the_bottles_that_were_sold_from_it() {
        var arrival = TestClock.now().minusSeconds(30);
        sell("r-1", 12, arrival.minusSeconds(30));
        sell("r-2", 1, arrival.plusSeconds(10));

        deliver("d-1", 6, arrival);

        assertOnHand(5);
    }

    @Test
    void a_count_keeps_a_later_delivery() {
        var at = TestClock.now();
        deliver("d-1", 6, at);

        count(9, at.minusSeconds(10));

        assertOnHand(15);
    }

    private String deliver(String reference, int units, Instant at) {
        return report("DELIVERIES", reference, units, at);
    }

    private void correctBy(int units) {
        http.post()
                .uri("/api/products/{id}/corrections", wine)
                .header("Authorization", "Bearer " + posClient)
                .contentType(MediaType.APPLICATION_JSON)
                .body(Map.of("quantity", units, "reason", "Found"))
                .exchange()
                .expectStatus()
                .isOk();
    }

    @Test
    void a_case_is_sold_by_the_qr_code_of_its_ean_once_that_is_known_to_be_its_own() {
        wines.change(wine, Map.of("packSize", 6, "barcode", "5012345678900")).expectStatus().isOk();
        var link = "https://example.com/01/05012345678900/10/L42";

        assertThat(scan(link)).isEqualTo("AMBIGUOUS");
        wines.change(wine, Map.of("barcodeOnCase", true)).expectStatus().isOk();
        assertThat(scan(link)).isEqualTo("RECORDED");

        assertOnHand(9);
        var found =
                okBody(
                        http.get()
                                .uri("/api/products?q={link}", link)
                                .header("Authorization", "Bearer " + posClient)
                                .exchange());
        assertThat(found.findValuesAsString("sku")).containsExactly(sku);
    }

    @Test
    void an_invalid_check_digit_is_rejected_unless_it_is_stored_already(
            @Autowired JdbcClient jdbc) {
        var invalid = "5012345678918";
        wines.change(wine, Map.of("barcode", invalid)).expectStatus().isBadRequest();

        jdbc.sql("update product set barcode = ? where id = ?")
                .params(invalid, wine.value())
                .update();

        wines.change(wine, Map.of("barcode", invalid, "price", 50_000)).expectStatus().isOk();
        assertThat(scan(invalid)).isEqualTo("RECORDED");
        assertOnHand(9);
    }

    private String scan(String barcode) {
        var lines = List.of(Map.of("barcode", barcode, "quantity", -1));
        return call(Map.of("kind", "DIFFERENCES", "reference", "scan", "lines", lines));
    }

    @Test
    void a_preview_names_the_order_that_would_lose_its_bottle_and_changes_nothing() {
        var order = reserved(1);
        var file = "SKU,Qty\n@,10";

        var preview = upload("kind=SALES&reference=monday&preview=true", file);

        assertThat(preview.at("/wines/0/taking/unpaidOrders/0/orderId").asString())
                .isEqualTo(order.toString());
        assertOnHand(10);
        assertThat(upload("kind=SALES&reference=monday", file)).isEqualTo(preview);
        assertOnHand(0);
    }

    @Test
    void the_same_file_twice_changes_nothing_unless_it_has_a_new_reference() {
        var file = "상품코드;수량\n@;-1\nnot-ours;-1\n@;-1";

        assertThat(outcomes(upload("kind=DIFFERENCES&reference=monday", file)))
                .isEqualTo("RECORDED UNKNOWN RECORDED");
        assertThat(outcomes(upload("kind=DIFFERENCES&reference=monday", file)))
                .isEqualTo("ALREADY_RECORDED UNKNOWN ALREADY_RECORDED");
        assertOnHand(8);
        upload("kind=DIFFERENCES&reference=tuesday", file);
        assertOnHand(6);
    }

    @Test
    void a_file_without_receipts_is_not_identified_by_its_content() {
        assertThat(rejection("kind=SALES", "SKU,Qty\n@,2")).contains("\"day\"");
        assertThat(rejection("kind=DELIVERIES", "SKU,Qty,Receipt\n@,2,")).contains("\"reference\"");
        assertThat(rejection("kind=SALES&day=2999-01-01", "SKU,Qty\n@,2")).contains("future");

        upload(salesOf("2025-03-01"), "SKU,Qty\n@,2");
        upload(salesOf("2025-03-02"), "SKU,Qty\n@,2");
        upload(salesOf("2025-03-02") + "/2", "SKU,Qty\n@,1");

        assertOnHand(5);
    }

    @Test
    void a_corrected_file_applies_only_its_differences_to_the_day() {
        var other = wines.add(Map.of("sku", sku + "-B"));
        var day = salesOf("2025-03-01");
        assertThat(upload(day, "SKU,Qty\n@,2\n@-B,1").get("replacesFile").asBoolean()).isFalse();

        var corrected = upload(day, "SKU,Qty\n@,5\n@-B,1");

        assertThat(outcomes(corrected)).isEqualTo("RECORDED ALREADY_RECORDED");
        assertThat(corrected.get("replacesFile").asBoolean()).isTrue();
        assertOnHand(5);
        assertThat(wines.stock(other).onHand()).isEqualTo(9);
        upload(day, "SKU,Qty\n@,2");
        upload(day, "SKU,Qty\n@,2");
        assertOnHand(8);
        assertThat(wines.stock(other).onHand()).isEqualTo(10);
        upload(day, "SKU,Qty\n@,5");
        assertOnHand(5);
    }

    @Test
    void a_correction_changes_neither_what_was_counted_nor_a_wine_with_an_unreadable_row() {
        var day = salesOf("2025-03-01");
        var file = "SKU,Qty,Time\n@,%d,2025-03-01T09:00Z\n@,%d,%s";
        upload(day, file.formatted(1, 2, "2025-03-01T14:00Z"));
        count(9, Instant.parse("2025-03-01T12:00:00Z"));
        assertOnHand(7);

        assertThat(outcomes(upload(day, file.formatted(1, 2, "later"))))
                .isEqualTo("INVALID INVALID");
        assertOnHand(7);
        assertThat(outcomes(upload(day, file.formatted(4, 3, "2025-03-01T14:30Z"))))
                .isEqualTo("SUPERSEDED RECORDED");
        assertOnHand(6);
    }

    /// Each test has a register of its own.
    private String salesOf(String day) {
        return "kind=SALES&day=" + day + "&reference=" + sku;
    }

    @Test
    void a_cancelled_receipt_takes_no_stock() {
        var file = "SKU,Qty,Receipt,Status\n@,3,1,Closed\n@,6,2,Cancelled\n@,1,3,Training";

        assertThat(rejection("kind=SALES", file))
                .contains("CANCELLED_ROWS", "skipRows=4:cancelled");
        upload("kind=SALES&skipRows=4:cancelled,4:training", file);

        assertOnHand(7);
        var preview =
                okBody(post("/files/columns", MediaType.APPLICATION_OCTET_STREAM, bytes(file)));
        assertThat(preview.at("/columns/3/groups").findValuesAsString("skip"))
                .containsExactly("false", "true", "true");
    }

    @Test
    void files_may_overlap_if_their_rows_have_receipts() {
        var first = "SKU,Qty,Receipt,Time\n@,1,1,2025-03-01 10:00";
        upload("kind=SALES", first);

        var second = upload("kind=SALES", first + "\n@,1,1,2025-03-02T10:00:00Z\n@,1,2,noon");

        assertThat(outcomes(second)).isEqualTo("ALREADY_RECORDED RECORDED INVALID");
        assertThat(second.at("/lines/2/unreadable/text").asString()).isEqualTo("noon");
        assertOnHand(8);
    }

    @Test
    void a_file_that_a_spreadsheet_has_saved_again_counts_once() {
        var titles = "SKU,Qty,Receipt,Time\n";
        var exported =
                titles + "@,1,00017,2025-03-01 10:00:15\n@,2,00017,2025-03-01 10:00:40\n@,1,18,";
        upload("kind=SALES", exported);

        var saved =
                upload(
                        "kind=SALES",
                        titles
                                + "@,1,17,2025-03-01 10:00\n@,2,17,2025-03-01 10:00\n@,1,18.0,\n@,1,180,");

        assertThat(outcomes(saved)).isEqualTo("ALREADY_RECORDED ".repeat(3) + "RECORDED");
        assertThat(outcomes(upload("kind=SALES", exported)).split(" "))
                .containsOnly("ALREADY_RECORDED");
        assertOnHand(5);
    }

    @Test
    void the_shelves_of_a_count_are_added_up_unless_one_cannot_be_read() {
        var query = "kind=COUNT&at=" + TestClock.now();

        assertThat(outcomes(upload(query, "SKU,Count\n@,4\n@,"))).isEqualTo("INVALID INVALID");
        upload(query, "SKU,Count\n@,4\n@,3.00");

        assertOnHand(7);
    }

    @Test
    void a_count_needs_a_past_time_and_differences_need_a_reference() {
        for (var body :
                List.of(
                        Map.of("kind", "COUNT", "lines", lines(1)),
                        Map.of("kind", "COUNT", "at", "2999-01-01T00:00:00Z", "lines", lines(1)),
                        Map.of("kind", "DIFFERENCES", "lines", lines(1)))) {
            post("", MediaType.APPLICATION_JSON, body).expectStatus().isBadRequest();
        }
    }

    private void assertOnHand(int units) {
        assertThat(wines.stock(wine))
                .returns(units, Wines.Stock::onHand)
                .returns(0L, Wines.Stock::drift);
    }

    private String sell(String receipt, int units, Instant at) {
        return report("DIFFERENCES", receipt, -units, at);
    }

    private String report(String kind, String reference, int quantity, Instant at) {
        return call(
                Map.of(
                        "kind",
                        kind,
                        "reference",
                        reference,
                        "at",
                        at.toString(),
                        "lines",
                        lines(quantity)));
    }

    private String count(int units, Instant at) {
        return call(Map.of("kind", "COUNT", "at", at.toString(), "lines", lines(units)));
    }

    private List<Object> lines(int quantity) {
        return List.of(Map.of("sku", sku, "quantity", quantity));
    }

    private String call(Object body) {
        return outcomes(okBody(post("", MediaType.APPLICATION_JSON, body)));
    }

    /// @param file has `@` in place of the wine's SKU
    private JsonNode upload(String query, String file) {
        return okBody(post("/files?" + query, MediaType.APPLICATION_OCTET_STREAM, bytes(file)));
    }

    private String rejection(String query, String file) {
        return Objects.requireNonNull(
                post("/files?" + query, MediaType.APPLICATION_OCTET_STREAM, bytes(file))
                        .expectStatus()
                        .isBadRequest()
                        .returnResult(String.class)
                        .getResponseBody());
    }

    private byte[] bytes(String file) {
        return file.replace("@", sku).getBytes(StandardCharsets.UTF_8);
    }

    private RestTestClient.ResponseSpec post(String path, MediaType type, Object body) {
        return http.post()
                .uri("/api/products/stock-updates" + path)
                .header("Authorization", "Bearer " + posClient)
                .contentType(type)
                .body(body)
                .exchange();
    }

    private static JsonNode okBody(RestTestClient.ResponseSpec response) {
        return Objects.requireNonNull(
                response.expectStatus().isOk().returnResult(JsonNode.class).getResponseBody());
    }

    private static String outcomes(JsonNode response) {
        return String.join(" ", response.findValuesAsString("outcome"));
    }

    private OrderId reserved(int units) {
        var order = new OrderId(UUID.randomUUID());
        commands.send(StockCommands.reserve(order, null, new OrderLine(wine, units)));
        replies.await(it -> it instanceof StockReserved && it.orderId().equals(order));
        return order;
    }

    private OrderId paid(int units) {
        var order = reserved(units);
        commands.send(StockCommands.commit(order, new OrderLine(wine, units)));
        replies.await(it -> it instanceof StockCommitted && it.orderId().equals(order));
        return order;
    }

    private void collect(OrderId order) {
        collect(new OrderCollected(order, 6, customer, TestClock.now()));
    }

    private void collect(OrderCollected event) {
        orders.send(event);
        await().until(() -> !openOrders.all(wine).contains(event.orderId()));
    }

    private void returnStock(OrderId order, boolean isWrittenOff) {
        var lines = List.of(new OrderLine(wine, 1));
        commands.send(
                new ReturnStock(
                        new CommandId(order + "/return"),
                        order,
                        lines,
                        isWrittenOff ? lines : null));
        replies.await(it -> it instanceof StockReturned && it.orderId().equals(order));
    }
}
