package com.winemall.gateway;

import static com.winemall.gateway.routing.TimeoutProfile.ORDINARY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.gateway.Client.Response;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.assertj.core.api.Condition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/// Services with two instances.
@GatewayTest
class InstancesIT {

    private static final FakeService FIRST = FakeBackends.ORDERS;
    private static final FakeService SECOND = new FakeService("order-service-2");
    private static final String PATH = "/api/orders/1";

    private final int port;
    private final CircuitBreakerRegistry breakers;

    InstancesIT(@LocalServerPort int port, CircuitBreakerRegistry breakers) {
        this.port = port;
        this.breakers = breakers;
    }

    @BeforeEach
    void start_a_second_instance() {
        SECOND.start();
        FakeBackends.instances(FIRST, FIRST, SECOND);
        await().until(() -> servicesOf(gets(4)).size() == 2);
    }

    @AfterEach
    void stop_the_second_instance() {
        FIRST.start();
        FakeBackends.instances("");
        await().until(() -> servicesOf(gets(4)).equals(List.of(FIRST.name())));
        SECOND.stop();
    }

    @Test
    void requests_are_spread_over_the_instances() {
        var responses = gets(20);

        assertThat(responses)
                .extracting(Response::service)
                .haveExactly(10, named(FIRST))
                .haveExactly(10, named(SECOND));
    }

    @Test
    void calls_to_another_service_do_not_affect_the_round_robin() {
        var responses =
                IntStream.range(0, 10)
                        .mapToObj(_ -> {
                            Client.of(port).getAsCustomer("/api/users/me");
                            return get();
                        })
                        .toList();

        assertThat(responses).extracting(Response::service).haveExactly(5, named(SECOND));
    }

    @Test
    void an_instance_that_is_down_is_skipped_for_every_method() {
        SECOND.stop();

        var responses = IntStream.range(0, 40).mapToObj(_ -> post()).toList();

        assertThat(responses)
                .allSatisfy(response -> {
                    assertThat(response.status()).isEqualTo(200);
                    assertThat(response.service()).isEqualTo(FIRST.name());
                });
        SECOND.start();
        await().until(() -> servicesOf(gets(4)).size() == 2);
    }

    @Test
    void an_instance_that_hangs_is_skipped(@Autowired ShortTimeouts timeouts) {
        IntSupplier status =
                () ->
                        timeouts.during(ORDINARY, () -> get(FakeService.HANG, SECOND.name()))
                                .status();
        await().until(() -> status.getAsInt() == 503);

        // The instances alternate, so one of these two requests is meant for the one that hangs.
        await().atMost(Duration.ofSeconds(30))
                .until(() -> status.getAsInt() == 200 && status.getAsInt() == 200);

        await().until(() -> servicesOf(gets(4)).size() == 2);
    }

    @Test
    void without_any_instance_the_response_is_503() {
        FIRST.stop();
        SECOND.stop();

        assertThat(get().code()).isEqualTo("SERVICE_UNAVAILABLE");
    }

    @Test
    void an_instance_removed_from_the_list_gets_no_requests() {
        FakeBackends.instances(FIRST, SECOND);

        await().until(() -> servicesOf(gets(4)).equals(List.of(SECOND.name())));
        assertThat(servicesOf(gets(20))).containsExactly(SECOND.name());
    }

    @Test
    void the_circuit_breaker_of_a_removed_instance_is_reset() {
        SECOND.stop();
        await().until(() -> gets(4).size() == 4 && hasOpenBreaker(SECOND));

        FakeBackends.instances(FIRST, FIRST);

        await().until(() -> get().status() == 200 && !hasOpenBreaker(SECOND));
    }

    private boolean hasOpenBreaker(FakeService instance) {
        var breaker = "order-service/ORDINARY@" + instance.address().getAuthority();
        return breakers.circuitBreaker(breaker).getState() != CircuitBreaker.State.CLOSED;
    }

    @Test
    void an_unreadable_list_changes_nothing() {
        FakeBackends.instances("order-service=somewhere else");

        await().during(Duration.ofMillis(500)).until(() -> servicesOf(gets(4)).size() == 2);
    }

    @Test
    void the_live_feed_moves_to_an_instance_that_is_up() {
        var customer = Client.newCustomer();
        try (var socket = TestWebSocket.ofUser(port, Tokens.of(customer)).watching()) {
            FIRST.stop();

            await().until(() -> SECOND.feed().has(customer));
            SECOND.feed().send(customer, Map.of("type", "order", "id", "1"));

            assertThat(socket.await("order").path("id").asString()).isEqualTo("1");
        }
    }

    private Response get(String... headers) {
        return Client.of(port).getAsCustomer(PATH, headers);
    }

    private List<Response> gets(int count) {
        return IntStream.range(0, count).mapToObj(_ -> get()).toList();
    }

    private Response post() {
        var client = Client.of(port);
        return client.send(
                client.to(PATH)
                        .header("Authorization", "Bearer " + Tokens.of(Client.newCustomer()))
                        .POST(BodyPublishers.ofString("{}")));
    }

    private static Condition<String> named(FakeService instance) {
        return new Condition<>(instance.name()::equals, "%s", instance.name());
    }

    private static List<String> servicesOf(List<Response> responses) {
        return responses.stream().map(Response::service).distinct().sorted().toList();
    }
}
