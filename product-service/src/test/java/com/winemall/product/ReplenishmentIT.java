package com.winemall.product;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReplenishmentId;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.product.ProductEvent.ReplenishmentFailed;
import com.winemall.contracts.product.RequestReplenishment;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.reply.StockReply.StockBackordered;
import com.winemall.contracts.reply.StockReply.StockRejected;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.contracts.topic.Topics;
import com.winemall.product.stock.core.StockCommands;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Replenishment requests, calls to the supplier, and its deliveries.
@ProductServiceTest
class ReplenishmentIT {

    private static final byte[] SECRET = "a secret that is long enough for a test".getBytes(UTF_8);
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /// The defaults of the calls to the supplier.
    private static final List<Duration> RETRY_DELAYS =
            Stream.of(1, 3, 10, 60, 300).map(Duration::ofSeconds).toList();

    private static final Duration PAUSE_WHEN_NOT_CALLED = Duration.ofSeconds(3);

    private final SupplierServer supplier;
    private final OpenCircuitSupplierClient openCircuitClient;
    private final JdbcClient jdbc;
    private final RestTestClient http;
    private final Wines wines;
    private final TestTopic<ProductCommand> commands = TestTopic.open(Topics.PRODUCT_COMMANDS);
    private final TestTopic<SagaReply> replies = TestTopic.open(Topics.ORCHESTRATOR_REPLIES);
    private final TestTopic<ProductEvent> events = TestTopic.open(Topics.PRODUCT_EVENTS);
    private final TestTopic<RequestReplenishment> work =
            TestTopic.open(Topics.PRODUCT_REPLENISHMENTS);
    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));

    ReplenishmentIT(
            SupplierServer supplier,
            OpenCircuitSupplierClient openCircuitClient,
            JdbcClient jdbc,
            @LocalServerPort int port) {
        this.supplier = supplier;
        this.openCircuitClient = openCircuitClient;
        this.jdbc = jdbc;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.wines = new Wines(http, admin);
    }

    @AfterEach
    void all_invariants_hold() {
        commands.close();
        replies.close();
        events.close();
        work.close();
        wines.assertInvariantsHold();
    }

    // Opening requests.

    @Test
    void a_thousand_rejected_reservations_open_one_request() {
        var wine = wine(0, 60);
        var orders = IntStream.range(0, 1000).mapToObj(_ -> anOrder()).collect(toSet());

        commands.sendAll(orders.stream().map(order -> reserve(order, wine, 1)).toList());

        replies.await(1000, reply -> orders.contains(reply.orderId()));
        awaitStatus(wine, "ORDERED");
        assertThat(requests(wine)).hasSize(1);
        assertThat(supplier.calls(wine)).hasSize(1);
        var request = requests(wine).getFirst();
        assertThat(request.quantity()).isEqualTo(60);
        assertThat(request.attempts()).isEqualTo(1);
        assertThat(request.lastError()).isNull();
        var call = supplier.calls(wine).getFirst();
        assertThat(call.key()).isEqualTo(request.id().toString());
        assertThat(call.body().path("quantity").asInt()).isEqualTo(60);
    }

    @Test
    void stock_at_the_reorder_point_is_reordered_and_above_it_is_not() {
        var wine = wines.add(Map.of("initialStock", 10, "reorderPoint", 4, "reorderQuantity", 24));

        take(wine, 5);
        assertThat(requests(wine)).isEmpty();
        take(wine, 1);

        awaitStatus(wine, "ORDERED");
        assertThat(requests(wine)).singleElement().extracting(Seen::quantity).isEqualTo(24);
    }

    @Test
    void a_wine_that_is_low_from_the_start_is_reordered() {
        var wine = wines.add(Map.of("initialStock", 3, "reorderPoint", 5, "reorderQuantity", 40));

        assertThat(requests(wine)).singleElement().extracting(Seen::quantity).isEqualTo(40);
    }

    @Test
    void a_reorder_point_above_what_is_left_is_reached_at_once() {
        var wine = wines.add(Map.of("initialStock", 3, "reorderPoint", 2, "reorderQuantity", 40));
        assertThat(requests(wine)).isEmpty();

        wines.change(wine, Map.of("reorderPoint", 5)).expectStatus().isOk();

        assertThat(requests(wine)).hasSize(1);
    }

    @Test
    void without_a_reorder_quantity_the_supplier_gets_no_order() {
        var wine = wines.add(Map.of("initialStock", 0, "reorderPoint", 10));

        reject(wine);

        assertThat(requests(wine)).isEmpty();
    }

    @Test
    void a_request_that_is_delivered_again_is_ordered_once() {
        var wine = ordered(12);
        var request = requests(wine).getFirst();

        try (var letters = TestTopic.openDeadLetters(Topics.PRODUCT_REPLENISHMENTS, "supplier")) {
            for (int i = 0; i < 5; i++) {
                work.send("again", message(request));
            }
            // The dead letter of a later record shows that the repeated ones have been read.
            work.sendRaw(message(request).key(), "{".getBytes(UTF_8), Map.of("ce_type", "x"));
            await().until(() -> !letters.records().isEmpty());
        }
        ordered(1);

        assertThat(supplier.calls(wine)).hasSize(1);
        assertThat(requests(wine)).singleElement().extracting(Seen::status).isEqualTo("ORDERED");
    }

    @Test
    void a_request_that_a_crashed_instance_left_open_is_ordered() {
        var wine = wines.add(10);
        jdbc.sql(
                        """
                        insert into replenishment (
                            id, product_id, quantity, status, created_at, updated_at, next_attempt_at)
                        values (gen_random_uuid(), :wine, 12, 'OPEN', :now, :now, :now)
                        """)
                .param("wine", wine.value())
                .param("now", utc(TestClock.now()))
                .update();

        awaitStatus(wine, "ORDERED");
    }

    // Errors of the supplier.

    @Test
    void a_request_fails_after_its_last_retry_and_an_operator_opens_it_again() {
        var wine = wine(5, 12);
        supplier.respondsWith(wine, 503);
        take(wine, 5);
        reject(wine);

        for (int retry = 0; retry < RETRY_DELAYS.size(); retry++) {
            int attempts = retry + 1;
            await().until(() -> requests(wine).getFirst().attempts() >= attempts);
            TestClock.RUNNING.advance(RETRY_DELAYS.get(retry));
        }
        awaitStatus(wine, "FAILED");

        var request = requests(wine).getFirst();
        assertThat(request.attempts()).isEqualTo(6);
        assertThat(request.lastError()).isEqualTo("HTTP 503");
        assertThat(supplier.calls(wine)).hasSize(6);
        var failed = (ReplenishmentFailed) events.await(event -> isFailureOf(wine, event));
        assertThat(failed.attempts()).isEqualTo(6);
        assertThat(failed.lastError()).isEqualTo("HTTP 503");
        assertThat(failed.quantity()).isEqualTo(12);
        assertThat(failed.stockManagerEmail()).isEqualTo("stock@winemall.test");

        // Demand opens no other request, and the stock manager gets no other email.
        for (int i = 0; i < 3; i++) {
            reject(wine);
        }
        assertThat(requests(wine)).hasSize(1);
        assertThat(events.messages()).filteredOn(event -> isFailureOf(wine, event)).hasSize(1);

        supplier.respondsWith(wine, 201);
        var letter = deadLetter(request);
        assertThat(letter.get("consumer").asString()).isEqualTo("supplier");
        assertThat(letter.get("error").asString()).isEqualTo("HTTP 503");
        assertThat(letter.get("attempts").asInt()).isEqualTo(6);
        http.post()
                .uri("/dead-letters/{id}/redrive", letter.get("id").asString())
                .header("Authorization", "Bearer " + admin)
                .exchange()
                .expectStatus()
                .isOk();
        awaitStatus(wine, "ORDERED");
        assertThat(requests(wine)).hasSize(1);
    }

    @Test
    void a_request_that_the_circuit_breaker_rejects_is_made_later_and_is_no_attempt() {
        var wine = wine(0, 12);
        openCircuitClient.skipOnce(wine);

        reject(wine);
        await().until(() -> isDueWithin(PAUSE_WHEN_NOT_CALLED, wine));
        TestClock.RUNNING.advance(PAUSE_WHEN_NOT_CALLED);

        awaitStatus(wine, "ORDERED");
        assertThat(requests(wine).getFirst().attempts()).isOne();
        assertThat(supplier.calls(wine)).hasSize(1);
    }

    @Test
    void a_rejected_order_to_the_supplier_fails_at_once() {
        var wine = failed();

        assertThat(supplier.calls(wine)).hasSize(1);
        assertThat(requests(wine).getFirst().lastError()).isEqualTo("HTTP 422");
    }

    @Test
    void an_invalid_request_becomes_a_dead_letter_and_the_next_one_is_handled() {
        try (var letters = TestTopic.openDeadLetters(Topics.PRODUCT_REPLENISHMENTS, "supplier")) {
            var unknown =
                    new RequestReplenishment(
                            new ReplenishmentId(UUID.randomUUID()),
                            new ProductId(UUID.randomUUID()),
                            1,
                            TestClock.now());
            work.sendRaw(unknown.key(), "{".getBytes(UTF_8), Map.of("ce_type", "x"));
            work.send(unknown);

            await().until(() -> letters.records().size() >= 2);
            var wine = wine(0, 1);
            reject(wine);
            awaitStatus(wine, "ORDERED");
        }
    }

    @Test
    void orders_get_replies_while_the_supplier_is_slow() {
        var slow = wine(0, 12);
        var hold = supplier.holds(slow);
        reject(slow);
        await().until(() -> !supplier.calls(slow).isEmpty());

        var wine = wines.add(100);
        for (int i = 0; i < 50; i++) {
            take(wine, 1);
        }

        assertThat(requests(slow)).singleElement().extracting(Seen::status).isEqualTo("OPEN");
        hold.countDown();
        awaitStatus(slow, "ORDERED");
    }

    // Deliveries.

    @Test
    void partial_deliveries_are_added_up_and_fill_the_backorders_in_order() {
        var wine = wine(0, 4);
        var first = anOrder();
        var second = anOrder();
        for (var order : List.of(first, second)) {
            commands.send(reserveOrBackorder(order, wine, 2));
            replies.await(
                    reply -> reply instanceof StockBackordered it && it.orderId().equals(order));
        }
        awaitStatus(wine, "ORDERED");

        deliver("half/" + wine, wine, 2).expectStatus().isAccepted();

        replies.await(reply -> reply instanceof StockReserved it && it.orderId().equals(first));
        assertThat(requests(wine)).singleElement().extracting(Seen::status).isEqualTo("ORDERED");
        deliver("rest/" + wine, wine, 2).expectStatus().isAccepted();
        replies.await(reply -> reply instanceof StockReserved it && it.orderId().equals(second));
        assertThat(requests(wine)).extracting(Seen::status).contains("FULFILLED");
        assertThat(wines.stock(wine).onHand()).isEqualTo(4);
    }

    @Test
    void a_delivery_reported_many_times_at_once_counts_once() {
        var wine = ordered(6);

        IntStream.range(0, 20)
                .parallel()
                .forEach(_ -> deliver("one/" + wine, wine, 6).expectStatus().isAccepted());
        deliver("one/" + wine, wine, 5).expectStatus().isAccepted();
        deliver("one/" + wine, wines.add(0), 6).expectStatus().isAccepted();

        assertThat(wines.stock(wine).onHand()).isEqualTo(6);
        assertThat(requests(wine)).singleElement().extracting(Seen::status).isEqualTo("FULFILLED");
    }

    @Test
    void surplus_units_are_stock_and_the_next_depletion_opens_a_new_request() {
        var wine = ordered(6);

        deliver("surplus/" + wine, wine, 8).expectStatus().isAccepted();

        assertThat(wines.stock(wine).onHand()).isEqualTo(8);
        assertThat(requests(wine)).singleElement().extracting(Seen::status).isEqualTo("FULFILLED");
        take(wine, 8);
        reject(wine);
        await().untilAsserted(() ->
                assertThat(requests(wine))
                        .extracting(Seen::status)
                        .containsExactly("ORDERED", "FULFILLED"));
        assertThat(supplier.calls(wine)).hasSize(2);
    }

    @Test
    void a_delivery_without_a_request_is_added_to_the_stock() {
        var wine = wines.add(1);

        deliver("gift/" + wine, wine, 2).expectStatus().isAccepted();

        assertThat(wines.stock(wine).onHand()).isEqualTo(3);
    }

    @Test
    void a_delivery_soon_after_a_failure_counts_for_the_failed_request() {
        var wine = failed();

        deliver("unheard/" + wine, wine, 12).expectStatus().isAccepted();

        assertThat(requests(wine)).singleElement().extracting(Seen::status).isEqualTo("FULFILLED");
    }

    @Test
    void a_delivery_long_after_a_failure_belongs_to_no_request() {
        var wine = failed();
        TestClock.RUNNING.advance(Duration.ofDays(30));

        deliver("late/" + wine, wine, 12).expectStatus().isAccepted();

        assertThat(requests(wine)).singleElement().extracting(Seen::status).isEqualTo("FAILED");
        assertThat(wines.stock(wine).onHand()).isEqualTo(12);
    }

    @Test
    void a_delivery_of_an_unknown_wine_is_rejected_and_may_be_retried() {
        deliver("lost", new ProductId(UUID.randomUUID()), 2)
                .expectStatus()
                .isNotFound()
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("PRODUCT_NOT_FOUND");
        var wine = wines.add(0);
        deliver("lost", wine, 2).expectStatus().isAccepted();
        assertThat(wines.stock(wine).onHand()).isEqualTo(2);
    }

    @Test
    void a_delivery_with_an_invalid_signature_is_rejected() {
        var wine = wines.add(1);
        var body = body("forged/" + wine, wine, 5);
        var now = TestClock.now().getEpochSecond();
        var good = signature("m", now, body);

        assertBadSignature(post(body, Map.of()));
        assertBadSignature(post(body, headers("m", now, signature("n", now, body))));
        assertBadSignature(post(body, headers("m", now, good.substring(0, good.length() - 4))));
        assertBadSignature(post(body, headers("m", now, "v1,")));
        assertBadSignature(post(body, headers("m", now + 1, good)));
        var old = now - Duration.ofMinutes(6).toSeconds();
        assertBadSignature(post(body, headers("m", old, signature("m", old, body))));
        assertBadSignature(post(body("forged/" + wine, wine, 6), headers("m", now, good)));
        assertBadSignature(post(new byte[0], headers("m", now, good)));

        assertThat(wines.stock(wine).onHand()).isEqualTo(1);
    }

    @Test
    void a_message_that_is_replayed_changes_nothing() {
        var wine = wines.add(0);
        var body = body("replayed/" + wine, wine, 5);
        var now = TestClock.now().getEpochSecond();
        var headers = headers("m", now, signature("m", now, body));

        post(body, headers).expectStatus().isAccepted();
        post(body, headers).expectStatus().isAccepted();

        assertThat(wines.stock(wine).onHand()).isEqualTo(5);
    }

    @Test
    void a_body_of_two_megabytes_is_rejected_though_its_signature_is_valid() {
        var body = new byte[2 << 20];
        var now = TestClock.now().getEpochSecond();

        post(body, headers("m", now, signature("m", now, body)))
                .expectStatus()
                .isEqualTo(413)
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("PAYLOAD_TOO_LARGE");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{",
                "",
                "null",
                "[]",
                "{\"deliveryId\":\"d\",\"productId\":\"%s\",\"quantity\":0}",
                "{\"deliveryId\":\"d\",\"productId\":\"%s\",\"quantity\":-1}",
                "{\"deliveryId\":\"d\",\"productId\":\"%s\",\"quantity\":1.5}",
                "{\"deliveryId\":\"d\",\"productId\":\"%s\",\"quantity\":1000000000}",
                "{\"deliveryId\":\" \",\"productId\":\"%s\",\"quantity\":1}",
                "{\"deliveryId\":\"d\",\"productId\":\"a wine\",\"quantity\":1}",
                "{\"deliveryId\":\"d\",\"quantity\":1}",
                "{\"productId\":\"%s\",\"quantity\":1}"
            })
    void an_invalid_delivery_is_rejected_even_if_it_is_signed(String template) {
        var wine = wines.add(1);
        var body = template.formatted(wine).getBytes(UTF_8);
        var now = TestClock.now().getEpochSecond();

        post(body, headers("m", now, signature("m", now, body)))
                .expectStatus()
                .isBadRequest()
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("INVALID_REQUEST");
        assertThat(wines.stock(wine).onHand()).isEqualTo(1);
    }

    // Reading requests.

    @Test
    void only_administrators_can_list_and_filter_requests() {
        var wine = ordered(7);
        var customer = TestTokens.customer(new CustomerId(UUID.randomUUID()));

        http.get().uri("/api/replenishments").exchange().expectStatus().isUnauthorized();
        http.get()
                .uri("/api/replenishments")
                .header("Authorization", "Bearer " + customer)
                .exchange()
                .expectStatus()
                .isForbidden();
        assertThat(list("?productId=" + wine + "&status=ORDERED").content()).hasSize(1);
        assertThat(list("?productId=" + wine + "&status=FAILED").content()).isEmpty();
        assertThat(list("?size=1").content()).hasSize(1);
        http.get()
                .uri("/api/replenishments?status=LOST")
                .header("Authorization", "Bearer " + admin)
                .exchange()
                .expectStatus()
                .isBadRequest();
    }

    private ProductId wine(int units, int reorderQuantity) {
        return wines.add(
                Map.of(
                        "initialStock",
                        units,
                        "reorderQuantity",
                        reorderQuantity,
                        "stockManagerEmail",
                        "stock@winemall.test"));
    }

    /// A wine without stock whose request the supplier has accepted.
    private ProductId ordered(int reorderQuantity) {
        var wine = wine(0, reorderQuantity);
        reject(wine);
        awaitStatus(wine, "ORDERED");
        return wine;
    }

    /// A wine without stock whose request has failed.
    private ProductId failed() {
        var wine = wine(0, 12);
        supplier.respondsWith(wine, 422);
        reject(wine);
        awaitStatus(wine, "FAILED");
        return wine;
    }

    private JsonNode deadLetter(Seen request) {
        var letters =
                http.get()
                        .uri("/dead-letters?topic=product.replenishments&size=100")
                        .header("Authorization", "Bearer " + admin)
                        .exchange()
                        .expectStatus()
                        .isOk()
                        .returnResult(JsonNode.class)
                        .getResponseBody()
                        .get("content");
        return letters.valueStream()
                .filter(letter -> letter.toString().contains(request.id().toString()))
                .findAny()
                .orElseThrow();
    }

    private static RequestReplenishment message(Seen request) {
        return new RequestReplenishment(
                new ReplenishmentId(request.id()),
                new ProductId(request.productId()),
                request.quantity(),
                TestClock.now());
    }

    private void take(ProductId wine, int units) {
        var order = anOrder();
        commands.send(reserve(order, wine, units));
        replies.await(reply -> reply instanceof StockReserved it && it.orderId().equals(order));
    }

    private void reject(ProductId wine) {
        var order = anOrder();
        commands.send(reserve(order, wine, 1));
        replies.await(reply -> reply instanceof StockRejected it && it.orderId().equals(order));
    }

    private void awaitStatus(ProductId wine, String status) {
        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(
                        () -> assertThat(requests(wine)).extracting(Seen::status).contains(status));
    }

    /// A request that is in flight is not due before its lease ends.
    private boolean isDueWithin(Duration time, ProductId wine) {
        return jdbc.sql(
                        "select next_attempt_at <= ? or status <> 'OPEN' from replenishment where product_id = ?")
                .params(utc(TestClock.now().plus(time)), wine.value())
                .query(Boolean.class)
                .single();
    }

    private List<Seen> requests(ProductId wine) {
        return list("?productId=" + wine).content();
    }

    private Page list(String query) {
        return http.get()
                .uri("/api/replenishments" + query)
                .header("Authorization", "Bearer " + admin)
                .exchange()
                .expectStatus()
                .isOk()
                .returnResult(Page.class)
                .getResponseBody();
    }

    private RestTestClient.ResponseSpec deliver(String id, ProductId wine, int quantity) {
        var body = body(id, wine, quantity);
        var now = TestClock.now().getEpochSecond();
        return post(body, headers("msg/" + id, now, signature("msg/" + id, now, body)));
    }

    private RestTestClient.ResponseSpec post(byte[] body, Map<String, String> headers) {
        return http.post()
                .uri("/api/supplier/deliveries")
                .contentType(MediaType.APPLICATION_JSON)
                .headers(all -> headers.forEach(all::set))
                .body(body)
                .exchange();
    }

    private static void assertBadSignature(RestTestClient.ResponseSpec response) {
        response.expectStatus()
                .isUnauthorized()
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("BAD_SIGNATURE");
    }

    private static byte[] body(String id, ProductId wine, int quantity) {
        return JSON.writeValueAsBytes(
                Map.of("deliveryId", id, "productId", wine, "quantity", quantity));
    }

    private static Map<String, String> headers(String id, long timestamp, String signature) {
        return Map.of(
                "webhook-id",
                id,
                "webhook-timestamp",
                Long.toString(timestamp),
                "webhook-signature",
                signature);
    }

    private static String signature(String id, long timestamp, byte[] body) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(SECRET, "HmacSHA256"));
            mac.update((id + "." + timestamp + ".").getBytes(UTF_8));
            return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean isFailureOf(ProductId wine, ProductEvent event) {
        return event instanceof ReplenishmentFailed && event.productId().equals(wine);
    }

    private static ReserveStock reserve(OrderId order, ProductId wine, int units) {
        return StockCommands.reserve(order, null, new OrderLine(wine, units));
    }

    private static ReserveStock reserveOrBackorder(OrderId order, ProductId wine, int units) {
        var until = TestClock.now().plus(Duration.ofDays(1));
        return StockCommands.reserveOrBackorder(order, null, until, new OrderLine(wine, units));
    }

    private static OrderId anOrder() {
        return new OrderId(UUID.randomUUID());
    }

    private record Page(List<Seen> content) {}

    private record Seen(
            UUID id, UUID productId, int quantity, String status, int attempts, String lastError) {}
}
