package com.winemall.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderCollected;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.OrderEvent.ShipmentUndone;
import com.winemall.contracts.order.Parcel;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.product.ProductEvent.PackSizeChanged;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.contracts.reply.StockReply.StockRejected;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.contracts.topic.Topics;
import com.winemall.product.stock.core.StockCommands;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;

/// What staff do to the stock by hand.
@ProductServiceTest
class CorrectionIT {

    private final RestTestClient http;
    private final Wines wines;
    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));
    private final TestTopic<ProductCommand> commands = TestTopic.open(Topics.PRODUCT_COMMANDS);
    private final TestTopic<SagaReply> replies = TestTopic.open(Topics.ORCHESTRATOR_REPLIES);
    private final TestTopic<OrderEvent> orders = TestTopic.open(Topics.ORDER_EVENTS);

    CorrectionIT(@LocalServerPort int port) {
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.wines = new Wines(http, admin);
    }

    @AfterEach
    void close() {
        commands.close();
        replies.close();
        orders.close();
    }

    @Test
    void broken_bottles_are_written_off_and_the_reason_is_in_the_ledger() {
        var wine = wines.add(10);

        correct(wine, Map.of("quantity", -3, "reason", "  fell from the shelf "))
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.onHand")
                .isEqualTo(7)
                .jsonPath("$.available")
                .isEqualTo(7)
                .jsonPath("$.drift")
                .isEqualTo(0);
        correct(wine, Map.of("quantity", 1, "reason", "found one")).expectStatus().isOk();

        http.get()
                .uri("/api/products/{id}/movements?size=1", wine)
                .header("Authorization", "Bearer " + admin)
                .exchange()
                .expectBody()
                .jsonPath("$.content[0].kind")
                .isEqualTo("CORRECTED")
                .jsonPath("$.content[0].quantity")
                .isEqualTo(1)
                .jsonPath("$.content[0].reason")
                .isEqualTo("found one")
                .jsonPath("$.content[0].id")
                .value(
                        Integer.class,
                        id ->
                                http.get()
                                        .uri("/api/products/{wine}/movements?after={id}", wine, id)
                                        .header("Authorization", "Bearer " + admin)
                                        .exchange()
                                        .expectBody()
                                        .jsonPath("$.content.length()")
                                        .isEqualTo(2)
                                        .jsonPath("$.content[0].reason")
                                        .isEqualTo("fell from the shelf"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Gaja            | Barbaresco      | 2019 |  750 | 1 | Gaja Barbaresco 2019",
                "Bruno Giacosa   | Barbaresco      | 2019 |  750 | 1 | Bruno Giacosa Barbaresco 2019",
                "Château Margaux | Château Margaux | 2015 | 3000 | 1 | Château Margaux 2015, 3 L",
                "Bodegas Muga    | Muga Rosado     | 2022 | 1500 | 6 | Bodegas Muga Rosado 2022, 6 × 1.5 L",
                "Viña Almaviva   | Almaviva 2019   | 2019 |  750 | 1 | Viña Almaviva 2019",
                "Mas             | Masseto         | 2019 |  750 | 1 | Mas Masseto 2019",
                "Krug            | KRUG Rosé       |      |  375 | 1 | KRUG Rosé, 375 ml"
            })
    void a_wine_is_named_by_producer_name_vintage_and_an_unusual_size(
            String producer,
            String name,
            Integer vintage,
            int bottleMl,
            int packSize,
            String title) {
        Map<String, Object> fields = new HashMap<>(Map.of("producer", producer, "name", name));
        fields.putAll(Map.of("bottleMl", bottleMl, "packSize", packSize));
        fields.put("vintage", vintage);

        assertThat(titleInShopAndOrder(fields)).isEqualTo(LocalizedText.of(title, title));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Gaja            | Barbaresco      | 가야      | 바르바레스코      | 가야 바르바레스코",
                "Gaja            | Barbaresco      | 가야      | 가야 바르바레스코 | 가야 바르바레스코",
                "Gaja            | Barbaresco      |           | 바르바레스코      | Gaja 바르바레스코",
                "Château Margaux | Château Margaux |           | 샤또 마고         | 샤또 마고"
            })
    void the_korean_title_has_the_korean_texts_that_were_entered(
            String producer, String name, String producerKo, String nameKo, String title) {
        Map<String, Object> fields = new HashMap<>(Map.of("producer", producer, "name", name));
        fields.put("producerKo", producerKo);
        fields.put("nameKo", nameKo);

        assertThat(titleInShopAndOrder(fields).ko()).isEqualTo(title);
    }

    @Test
    void the_size_of_a_case_is_announced_and_is_in_the_reserved_line() {
        try (TestTopic<ProductEvent> events = TestTopic.open(Topics.PRODUCT_EVENTS)) {
            var wine = wines.add(Map.<String, Object>of("packSize", 6));
            var order = reserve(wine, 1).orderId();

            var reply = (StockReserved) replies.await(it -> it.orderId().equals(order));

            assertThat(reply.lines().getFirst().bottles()).isEqualTo(new Bottles(6));
            assertThat(
                            events.await(it ->
                                    it instanceof PackSizeChanged && it.productId().equals(wine)))
                    .isEqualTo(new PackSizeChanged(wine, 1, 6));
        }
    }

    private LocalizedText titleInShopAndOrder(Map<String, Object> fields) {
        var wine = wines.add(fields);
        var order = reserve(wine, 1).orderId();
        var reply = (StockReserved) replies.await(it -> it.orderId().equals(order));
        assertThat(reply.lines().getFirst().title()).isEqualTo(wines.title(wine));
        return wines.title(wine);
    }

    @Test
    void held_bottles_are_not_written_off_and_their_orders_are_named() {
        var wine = wines.add(10);
        var order = reserved(wine, 4);

        for (int quantity : List.of(-7, -10, -999)) {
            correct(wine, Map.of("quantity", quantity, "reason", "broken"))
                    .expectStatus()
                    .isEqualTo(409)
                    .expectBody()
                    .jsonPath("$.code")
                    .isEqualTo("STOCK_HELD")
                    .jsonPath("$.orders[0]")
                    .isEqualTo(order.toString())
                    .jsonPath("$.orders.length()")
                    .isEqualTo(1);
        }
        assertThat(wines.stock(wine).onHand()).isEqualTo(10);
        correct(wine, Map.of("quantity", -6, "reason", "broken")).expectStatus().isOk();
        assertThat(wines.stock(wine)).isEqualTo(new Wines.Stock(wine, 4, 4, 0, 0, 0, 4, 0));
    }

    @Test
    void the_stock_of_an_unknown_product_cannot_be_corrected() {
        correct(new ProductId(UUID.randomUUID()), Map.of("quantity", 1, "reason", "found one"))
                .expectStatus()
                .isNotFound()
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("PRODUCT_NOT_FOUND");
    }

    @Test
    void invalid_corrections_are_rejected() {
        var wine = wines.add(10);

        for (var invalid :
                List.<Map<String, Object>>of(
                        Map.of("quantity", 0, "reason", "r"),
                        Map.of("quantity", -1),
                        Map.of("quantity", -1, "reason", " "),
                        Map.of("quantity", -2_000_000, "reason", "r"),
                        Map.of("quantity", 1.5, "reason", "r"))) {
            correct(wine, invalid)
                    .expectStatus()
                    .isBadRequest()
                    .expectBody()
                    .jsonPath("$.errors[0].field")
                    .isNotEmpty();
        }
        assertThat(wines.stock(wine).onHand()).isEqualTo(10);
    }

    @Test
    void a_wine_is_taken_off_sale_at_once_and_brought_back() {
        var wine = wines.add(10);
        var order = reserved(wine, 4);

        wines.change(wine, Map.of("forSale", false))
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.available")
                .isEqualTo(0)
                .jsonPath("$.forSale")
                .isEqualTo(false)
                .jsonPath("$.openOrders")
                .isEqualTo(List.of(order.toString()));

        var rejected = reserve(wine, 1);
        var reply = (StockRejected) replies.await(it -> it.orderId().equals(rejected.orderId()));
        assertThat(reply.reason().name()).isEqualTo("PRODUCT_NOT_FOUND");
        assertThat(reply.shortages()).singleElement().extracting("title").isNotNull();
        commit(order, wine, 4);

        wines.change(wine, Map.of("forSale", true))
                .expectBody()
                .jsonPath("$.available")
                .isEqualTo(6)
                .jsonPath("$.openOrders")
                .doesNotExist();
        reserved(wine, 6);
    }

    @Test
    void paid_orders_are_open_until_they_are_sent_or_collected() {
        var wine = wines.add(10);
        var shipped = reserved(wine, 1);
        var collected = reserved(wine, 2);
        commit(shipped, wine, 1);
        commit(collected, wine, 2);
        assertThat(openOrders(wine)).containsExactlyInAnyOrder(shipped, collected);

        var customer = new CustomerId(UUID.randomUUID());
        var now = TestClock.now();
        var shipment =
                new OrderShipped(
                        shipped,
                        5,
                        customer,
                        "CJ",
                        now,
                        false,
                        List.of(new Parcel("1", null)),
                        List.of());
        orders.send(shipment);
        orders.send(new OrderCollected(collected, 6, customer, now));
        await().untilAsserted(() -> assertThat(openOrders(wine)).isEmpty());

        // An older event that comes again changes nothing.
        orders.send(new ShipmentUndone(shipped, 6, customer, now));
        orders.send(shipment);
        orders.send(new ShipmentUndone(collected, 7, customer, now));
        await().untilAsserted(() ->
                assertThat(openOrders(wine)).containsExactlyInAnyOrder(shipped, collected));
    }

    private List<OrderId> openOrders(ProductId wine) {
        var response =
                wines.change(wine, Map.of("forSale", false))
                        .expectStatus()
                        .isOk()
                        .expectBody(JsonNode.class)
                        .returnResult()
                        .getResponseBody();
        return Objects.requireNonNull(response)
                .path("openOrders")
                .valueStream()
                .map(id -> new OrderId(UUID.fromString(id.asString())))
                .toList();
    }

    private void commit(OrderId order, ProductId wine, int quantity) {
        commands.send(StockCommands.commit(order, new OrderLine(wine, quantity)));
        replies.await(it -> it instanceof StockCommitted && it.orderId().equals(order));
    }

    private OrderId reserved(ProductId wine, int quantity) {
        var command = reserve(wine, quantity);
        replies.await(it -> it instanceof StockReserved && it.orderId().equals(command.orderId()));
        return command.orderId();
    }

    private ReserveStock reserve(ProductId wine, int quantity) {
        var order = new OrderId(UUID.randomUUID());
        var command = StockCommands.reserve(order, null, new OrderLine(wine, quantity));
        commands.send(command);
        return command;
    }

    private RestTestClient.ResponseSpec correct(ProductId wine, Map<String, Object> correction) {
        return http.post()
                .uri("/api/products/{id}/corrections", wine)
                .header("Authorization", "Bearer " + admin)
                .contentType(MediaType.APPLICATION_JSON)
                .body(correction)
                .exchange();
    }
}
