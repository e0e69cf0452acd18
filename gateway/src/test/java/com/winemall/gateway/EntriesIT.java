package com.winemall.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import tools.jackson.databind.JsonNode;

@GatewayTest
@TestPropertySource(properties = {"winemall.rehearsal.entries=500", "winemall.timeouts.entry=3s"})
@DirtiesContext
class EntriesIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String BATCHES = "/entry-batches";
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

    private final int port;
    private final MeterRegistry meters;
    private final String event = UUID.randomUUID().toString();
    private final String path = "/api/events/" + event + "/entries";
    private final String token = Tokens.of(Client.newCustomer());
    private final List<JsonNode> batches = new CopyOnWriteArrayList<>();

    EntriesIT(@LocalServerPort int port, MeterRegistry meters) {
        this.port = port;
        this.meters = meters;
    }

    @AfterEach
    void forgetScripts() {
        FakeBackends.ORDERS.forgetScripts();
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
        assertThat(entry.path("eventId").asString()).isEqualTo(event);
        assertThat(entry.path("token").asString()).isEqualTo(token);
        assertThat(entry.path("quantity").asInt()).isEqualTo(2);
        assertThat(entry.path("key").asString()).isEqualTo("k-1");
    }

    @Test
    void entries_that_wait_go_together_in_their_order_and_an_unusual_one_does_not_overtake_them() {
        var slow = Sinks.<Object>one();
        reply(_ -> batches.size() == 1 ? slow.asMono() : Mono.just(ADMITTED));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.execute(() -> enter("{}"));
            await().atMost(TIMEOUT).until(() -> batches.size() == 1);
            for (int i = 1; i <= 3; i++) {
                var key = "k" + i;
                threads.execute(() -> enter("{}", "Idempotency-Key", key));
                awaitWaiting(i);
            }
            var unusual = threads.submit(() -> enter("{\"quantity\":1,\"more\":1}"));
            awaitWaiting(4);

            assertThat(unusual).isNotDone();
            slow.tryEmitValue(ADMITTED).orThrow();
            assertThat(unusual)
                    .succeedsWithin(TIMEOUT)
                    .extracting(Client.Response::service)
                    .isEqualTo("order-service");
        }
        assertThat(batches.get(1))
                .extracting(it -> it.path("key").asString())
                .containsExactly("k1", "k2", "k3");
    }

    @Test
    void an_entry_is_sent_again_and_at_last_alone_with_its_body() {
        reply(_ -> Mono.just(Map.of("againAfter", 10)));

        var response = enter("{}");

        assertThat(batches).hasSize(3);
        assertThat(response.json().path("uri").asString()).isEqualTo(path);
        assertThat(response.json().path("length").asInt()).isEqualTo(2);
    }

    @Test
    void the_limits_count_an_entry_once_also_if_it_goes_alone() {
        reply(_ -> Mono.just(Map.of()));
        await().atMost(TIMEOUT)
                .until(() -> {
                    double skipped = meters.get("winemall.limits.skipped").counter().count();
                    Client.of(port).getAsCustomer("/api/orders");
                    return meters.get("winemall.limits.skipped").counter().count() == skipped;
                });

        var statuses =
                Stream.generate(() -> enter("{}").status()).limit(PERSON_BURST + 10).toList();

        assertThat(statuses.subList(0, PERSON_BURST)).containsOnly(200);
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
    void entries_get_503_if_order_service_does_not_respond_and_later_ones_go_on() {
        reply(_ -> batches.size() == 1 ? Mono.never() : Mono.just(ADMITTED));

        assertThat(enter("{}").code()).isEqualTo("SERVICE_UNAVAILABLE");
        assertThat(enter("{}").status()).isEqualTo(201);
    }

    @Test
    void the_gateway_rehearses_when_it_is_told_to_beyond_the_limits_and_apart_from_the_metrics() {
        reply(_ -> Mono.just(ADMITTED));

        FakeBackends.ORDERS.script(
                BATCHES + "/rehearsal", _ -> Mono.just(Map.of("eventId", event)));

        await().atMost(Duration.ofMinutes(1))
                .until(() ->
                        meters
                                        .find("http.server.requests")
                                        .tags("uri", "rehearsal", "status", "201")
                                        .timers()
                                        .stream()
                                        .mapToLong(Timer::count)
                                        .sum()
                                == 500);
        assertThat(batches.stream().flatMap(JsonNode::valueStream))
                .hasSize(500)
                .allMatch(entry -> entry.path("rehearsal").asBoolean());
    }

    private void reply(Function<JsonNode, Mono<?>> toEntry) {
        FakeBackends.ORDERS.script(
                BATCHES,
                batch -> {
                    batches.add(batch.get("entries"));
                    return Flux.fromIterable(batch.get("entries"))
                            .concatMap(toEntry)
                            .collectList()
                            .map(replies -> Map.of("replies", replies));
                });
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
