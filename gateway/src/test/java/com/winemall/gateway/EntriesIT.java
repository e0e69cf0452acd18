package com.winemall.gateway;

import static com.winemall.gateway.routing.TimeoutProfile.ENTRY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.settings.http.Backpressure;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import tools.jackson.databind.JsonNode;

@GatewayTest
class EntriesIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String BATCHES = "/batches/entries";
    private static final int PERSON_BURST = 20;
    private static final Map<String, Object> ADMITTED =
            Map.of(
                    "response",
                    Map.of(
                            "status",
                            201,
                            "headers",
                            Map.of("Location", "/api/orders/1"),
                            "body",
                            "{\"number\":1}"));

    private static final Map<String, Object> PENDING = Map.of();

    private final int port;
    private final MeterRegistry meters;
    private final String sale = UUID.randomUUID().toString();
    private final String path = "/api/sales/" + sale + "/entries";
    private final String token = Tokens.of(Client.newCustomer());
    private final List<JsonNode> batches = new CopyOnWriteArrayList<>();

    /// The watermarks that came without entries.
    private final List<Instant> reports = new CopyOnWriteArrayList<>();

    EntriesIT(@LocalServerPort int port, MeterRegistry meters) {
        this.port = port;
        this.meters = meters;
    }

    @AfterEach
    void clearScripts() {
        // Entries that are still queued would reach the next test's script.
        awaitWaiting(0);
        FakeBackends.ORDERS.clearScripts();
        FakeBackends.COUPONS.clearScripts();
    }

    @Test
    void an_entry_gets_the_response_that_its_batch_brings() {
        reply(_ -> Mono.just(ADMITTED));

        var response = enter("{\"quantity\": 2}", "Idempotency-Key", "k-1");

        assertThat(response.status()).isEqualTo(201);
        assertThat(response.header("Location")).isEqualTo("/api/orders/1");
        assertThat(response.header("Content-Type")).isEqualTo("application/json");
        assertThat(response.body()).isEqualTo("{\"number\":1}");
        var entry = batches.getFirst().get(0);
        assertThat(entry.path("poolId").asString()).isEqualTo(sale);
        assertThat(entry.path("token").asString()).isEqualTo(token);
        assertThat(entry.path("body").binaryValue()).asString().isEqualTo("{\"quantity\": 2}");
        assertThat(entry.path("key").asString()).isEqualTo("k-1");
    }

    @Test
    void only_allowed_origins_can_enter_and_they_may_read_the_response() {
        reply(_ -> Mono.just(ADMITTED));

        var allowed = enter("{}", "Origin", "https://shop.example");
        var other = enter("{}", "Origin", "https://other.example");

        assertThat(allowed.status()).isEqualTo(201);
        assertThat(allowed.header("Access-Control-Allow-Origin")).isEqualTo("https://shop.example");
        assertThat(other.status()).isEqualTo(403);
        assertThat(batches).hasSize(1);
    }

    @Test
    void entries_that_wait_go_together_in_their_order_also_if_they_are_unusual() {
        var slow = Sinks.<Object>one();
        reply(_ -> batches.size() == 1 ? slow.asMono() : Mono.just(ADMITTED));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.execute(() -> enter("{}"));
            await().atMost(TIMEOUT).until(() -> batches.size() == 1);
            for (int i = 1; i <= 3; i++) {
                var key = "k" + i;
                threads.execute(() -> enter("{}", "Idempotency-Key", key));
                awaitWaiting(1 + i);
            }
            var unusual =
                    threads.submit(() ->
                            enter(
                                    "{\"quantity\":1,\"more\":1}",
                                    "Idempotency-Key",
                                    "a key/with+signs"));
            awaitWaiting(5);

            assertThat(unusual).isNotDone();
            slow.tryEmitValue(ADMITTED).orThrow();
            assertThat(unusual)
                    .succeedsWithin(TIMEOUT)
                    .extracting(Client.Response::status)
                    .isEqualTo(201);
        }
        assertThat(batches.get(1))
                .extracting(it -> it.path("key").asString())
                .containsExactly("k1", "k2", "k3", "a key/with+signs");
    }

    @Test
    void the_watermark_stays_at_an_entry_until_it_is_decided() {
        var slow = Sinks.<Object>one();
        reply(_ -> slow.asMono());
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.execute(() -> enter("{}"));
            await().atMost(TIMEOUT).until(() -> batches.size() == 1);
            var arrivedAt = Instant.parse(batches.getFirst().at("/0/arrivedAt").asString());

            await().atMost(TIMEOUT).until(() -> reports.contains(arrivedAt));
            slow.tryEmitValue(ADMITTED).orThrow();

            await().atMost(TIMEOUT).until(() -> reports.getLast().isAfter(arrivedAt));
        }
    }

    @Test
    void a_commit_holds_up_its_own_entry_and_the_watermark_but_no_later_batch() {
        var commit = Sinks.<Object>one();
        reply(_ -> Mono.just(batches.size() == 1 ? PENDING : ADMITTED), commit.asMono());

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var first = threads.submit(() -> enter("{}").status());
            await().atMost(TIMEOUT).until(() -> batches.size() == 1);
            var arrivedAt = Instant.parse(batches.getFirst().at("/0/arrivedAt").asString());

            assertThat(enter("{}").status()).isEqualTo(201);
            reports.clear();
            await().atMost(TIMEOUT).until(() -> reports.contains(arrivedAt));
            assertThat(first).isNotDone();

            commit.tryEmitValue(ADMITTED).orThrow();
            assertThat(first).succeedsWithin(TIMEOUT).isEqualTo(201);
        }
    }

    @Test
    void an_entry_gets_503_if_its_commit_is_never_confirmed_however_often_that_happens() {
        reply(_ -> Mono.just(PENDING), Mono.empty());

        assertThat(Stream.generate(() -> enter("{}").code()).limit(12))
                .containsOnly("SERVICE_UNAVAILABLE");
        assertThat(batches).hasSize(12);
    }

    @Test
    void an_entry_gets_503_if_its_commit_hangs(@Autowired ShortTimeouts timeouts) {
        reply(_ -> Mono.just(PENDING), Mono.never());

        assertThat(timeouts.during(ENTRY, () -> enter("{}")).code())
                .isEqualTo("SERVICE_UNAVAILABLE");
    }

    @Test
    void an_entry_that_waits_for_a_draw_keeps_its_time_and_is_not_overtaken() {
        reply(_ -> Mono.just(batches.getLast().size() < 2 ? again("DRAW") : ADMITTED));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.execute(() -> enter("{}", "Idempotency-Key", "first"));
            await().atMost(TIMEOUT).until(() -> batches.size() > 1);

            assertThat(enter("{}", "Idempotency-Key", "second").status()).isEqualTo(201);
        }
        assertThat(batches).extracting(it -> it.get(0)).containsOnly(batches.getFirst().get(0));
    }

    @Test
    void an_entry_with_a_lot_requests_its_result_as_a_new_arrival() {
        reply(_ -> Mono.just(batches.size() == 1 ? again("OPENING") : ADMITTED));

        assertThat(enter("{}").status()).isEqualTo(201);

        assertThat(batches)
                .extracting(it -> it.at("/0/arrivedAt"))
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void an_entry_that_is_set_aside_holds_up_neither_other_entries_nor_the_watermark() {
        var slow = Sinks.<Object>one();
        reply(_ ->
                switch (batches.size()) {
                    case 1 -> Mono.just(again("SIDE_BATCH"));
                    case 2 -> slow.asMono();
                    default -> Mono.just(ADMITTED);
                });
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var aside = threads.submit(() -> enter("{}").status());
            await().atMost(TIMEOUT).until(() -> batches.size() == 2);
            var arrivedAt = Instant.parse(batches.getFirst().at("/0/arrivedAt").asString());

            assertThat(enter("{}").status()).isEqualTo(201);
            await().atMost(TIMEOUT).until(() -> reports.stream().anyMatch(arrivedAt::isBefore));

            slow.tryEmitValue(ADMITTED).orThrow();
            assertThat(aside).succeedsWithin(TIMEOUT).isEqualTo(201);
        }
    }

    @Test
    void entries_that_are_rejected_do_not_wait_in_the_queue() {
        var slow = Sinks.<Object>one();
        reply(_ -> slow.asMono());
        try (var socket = TestWebSocket.ofUser(port, token)) {
            for (int i = 0; i < 2 * PERSON_BURST; i++) {
                socket.send(Map.of("type", "enter", "path", path));
            }

            assertThat(socket.await("response").path("status").asInt()).isEqualTo(429);
            assertThat(
                            Client.of(port)
                                    .post(path, "Authorization", "Bearer " + Tokens.expired())
                                    .status())
                    .isEqualTo(401);
            assertThat(meters.get("winemall.entries.waiting").gauge().value()).isBetween(1.0, 20.0);
            slow.tryEmitValue(ADMITTED).orThrow();
            awaitWaiting(0);
        }
    }

    @Test
    void an_entry_that_is_too_large_reaches_no_service() {
        reply(_ -> Mono.just(ADMITTED));

        assertThat(enter("{}" + " ".repeat(5_000)).code()).isEqualTo("INVALID_REQUEST");
        assertThat(batches).isEmpty();
    }

    @Test
    void the_limits_count_an_entry_once_also_if_it_is_sent_again() {
        reply(_ -> Mono.just(batches.size() % 2 == 1 ? again("QUEUE") : ADMITTED));
        await().atMost(TIMEOUT)
                .until(() -> {
                    double limitedLocally = meters.get("winemall.limits.local").counter().count();
                    Client.of(port).getAsCustomer("/api/orders");
                    return meters.get("winemall.limits.local").counter().count() == limitedLocally;
                });

        var statuses =
                Stream.generate(() -> enter("{}").status()).limit(PERSON_BURST + 10).toList();

        assertThat(statuses.subList(0, PERSON_BURST)).containsOnly(201);
        assertThat(statuses).contains(429);
    }

    @Test
    void an_entry_without_a_valid_token_of_our_own_pages_reaches_no_service() {
        reply(_ -> Mono.just(ADMITTED));
        var client = Client.of(port);

        assertThat(client.post(path).status()).isEqualTo(401);
        assertThat(client.post(path, "Authorization", "Bearer " + Tokens.expired()).status())
                .isEqualTo(401);
        assertThat(
                        client.post(
                                        path,
                                        "Cookie",
                                        "access=" + token,
                                        "Sec-Fetch-Site",
                                        "cross-site")
                                .status())
                .isEqualTo(403);
        assertThat(client.post(BATCHES, "Authorization", "Bearer " + token).status())
                .isEqualTo(404);
        assertThat(batches).isEmpty();
        assertThat(
                        client.post(
                                        path,
                                        "Cookie",
                                        "access=" + token,
                                        "Sec-Fetch-Site",
                                        "same-origin")
                                .status())
                .isEqualTo(201);
    }

    @Test
    void entries_get_503_if_order_service_does_not_respond_and_later_ones_go_on(
            @Autowired ShortTimeouts timeouts) {
        reply(entry ->
                entry.path("key").asString("").equals("lost") ? Mono.never() : Mono.just(ADMITTED));

        var timedOut = timeouts.during(ENTRY, () -> enter("{}", "Idempotency-Key", "lost"));

        assertThat(timedOut.code()).isEqualTo("SERVICE_UNAVAILABLE");
        assertThat(timedOut.header(Backpressure.HEADER)).isEmpty();
        assertThat(enter("{}").status()).isEqualTo(201);
    }

    @Test
    void an_entry_that_waits_too_long_for_its_turn_is_shed() {
        reply(_ -> Mono.just(Map.of("retryAfterMillis", 500, "waitsFor", "QUEUE")));

        var response = enter("{}");

        assertThat(response.code()).isEqualTo("SERVICE_UNAVAILABLE");
        assertThat(response.header(Backpressure.HEADER)).isEqualTo("true");
    }

    @Test
    void a_click_on_a_connection_shares_the_queue_and_gets_its_response_there() {
        var slow = Sinks.<Object>one();
        reply(_ -> batches.size() == 1 ? slow.asMono() : Mono.just(ADMITTED));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var socket = TestWebSocket.ofUser(port, token)) {
            threads.execute(() -> enter("{}"));
            await().atMost(TIMEOUT).until(() -> batches.size() == 1);
            threads.execute(() -> enter("{}", "Idempotency-Key", "before"));
            awaitWaiting(2);
            socket.send(
                    Map.of("type", "enter", "id", 7, "path", path, "key", "click", "quantity", 2));
            awaitWaiting(3);
            threads.execute(() -> enter("{}", "Idempotency-Key", "after"));
            awaitWaiting(4);
            slow.tryEmitValue(ADMITTED).orThrow();

            assertThat(socket.await("response"))
                    .hasToString(
                            "{\"type\":\"response\",\"id\":7,\"status\":201,\"body\":{\"number\":1}}");
        }
        assertThat(batches.get(1))
                .extracting(it -> it.path("key").asString())
                .containsExactly("before", "click", "after");
        assertThat(batches.get(1).get(1).path("token").asString()).isEqualTo(token);
        assertThat(batches.get(1).get(1).path("body").binaryValue())
                .asString()
                .isEqualTo("{\"quantity\":2}");
    }

    @Test
    void a_503_of_the_service_keeps_its_code_and_its_backpressure_header() {
        reply(_ ->
                Mono.just(
                        Map.of(
                                "response",
                                Map.of(
                                        "status",
                                        503,
                                        "headers",
                                        Backpressure.HEADERS,
                                        "body",
                                        "{\"code\":\"SELLING_STOPPED\"}"))));

        var response = enter("{}");

        assertThat(response.code()).isEqualTo("SELLING_STOPPED");
        assertThat(response.header(Backpressure.HEADER)).isEqualTo("true");
        assertThat(response.header("Retry-After")).isEqualTo("2");
    }

    @Test
    void a_connection_can_only_enter_and_only_for_a_user_within_the_limits() {
        reply(_ -> Mono.just(ADMITTED));
        try (var visitor = TestWebSocket.ofVisitor(port, "/api/live");
                var user = TestWebSocket.ofUser(port, token)) {
            visitor.send(Map.of("type", "enter", "path", path));
            user.send(Map.of("type", "enter", "path", "/api/orders"));

            assertThat(visitor.await("response").at("/body/code").asString())
                    .isEqualTo("UNAUTHENTICATED");
            assertThat(user.await("response").at("/body/code").asString())
                    .isEqualTo("INVALID_REQUEST");
            assertThat(batches).isEmpty();

            for (int i = 0; i < 2 * PERSON_BURST + 5; i++) {
                user.send(Map.of("type", "enter", "path", path));
            }
            var rejection = user.await("response", it -> it.path("status").asInt() == 429);
            assertThat(rejection.path("retryAfter").asInt()).isPositive();
        }
    }

    @Test
    void claims_of_coupons_take_the_same_path_and_do_not_wait_for_order_service() {
        var slow = Sinks.<Object>one();
        reply(_ -> slow.asMono());
        reply(FakeBackends.COUPONS, "/batches/claims", _ -> Mono.just(ADMITTED));
        var claims = "/api/coupon-campaigns/" + sale + "/claims";
        try (var socket = TestWebSocket.ofUser(port, token)) {
            socket.send(Map.of("type", "enter", "id", 1, "path", path));
            socket.send(Map.of("type", "enter", "id", 2, "path", claims));

            assertThat(socket.await("response").path("id").asInt()).isEqualTo(2);
            assertThat(Client.of(port).post(claims, "Authorization", "Bearer " + token).body())
                    .isEqualTo("{\"number\":1}");
            slow.tryEmitValue(ADMITTED).orThrow();
            socket.await("response", it -> it.path("id").asInt() == 1);
        }
    }

    private static Map<String, Object> again(String waitsFor) {
        return Map.of("retryAfterMillis", 1, "waitsFor", waitsFor);
    }

    private void reply(Function<JsonNode, Mono<?>> toEntry) {
        reply(FakeBackends.ORDERS, BATCHES, toEntry);
    }

    private void reply(FakeService service, String at, Function<JsonNode, Mono<?>> toEntry) {
        service.script(at, batch -> replies(batch, toEntry));
    }

    /// @param afterCommit the reply in the second line, for a batch with one pending entry
    private void reply(Function<JsonNode, Mono<?>> toEntry, Mono<?> afterCommit) {
        var second = afterCommit.map(it -> Map.of("replies", List.of(it)));
        FakeBackends.ORDERS.script(
                BATCHES,
                batch ->
                        replies(batch, toEntry)
                                .flatMapMany(first ->
                                        Flux.<Object>concat(
                                                Mono.just(first),
                                                first.get("replies").contains(PENDING)
                                                        ? second
                                                        : Mono.empty())));
    }

    private Mono<Map<String, List<?>>> replies(
            JsonNode batch, Function<JsonNode, Mono<?>> toEntry) {
        if (batch.get("entries").isEmpty()) {
            reports.add(Instant.parse(batch.at("/watermark/at").asString()));
        } else {
            batches.add(batch.get("entries"));
        }
        return Flux.fromIterable(batch.get("entries"))
                .concatMap(toEntry)
                .collectList()
                .map(replies -> Map.of("replies", replies));
    }

    private void awaitWaiting(int entries) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> meters.get("winemall.entries.waiting").gauge().value() == entries);
    }

    private Client.Response enter(String body, String... headers) {
        var client = Client.of(port);
        var request =
                client.to(path)
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", "application/json");
        return client.send(
                (headers.length == 0 ? request : request.headers(headers))
                        .POST(BodyPublishers.ofString(body)));
    }
}
