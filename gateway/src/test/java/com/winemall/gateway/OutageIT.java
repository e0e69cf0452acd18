package com.winemall.gateway;

import static com.winemall.gateway.routing.TimeoutProfile.ORDINARY;
import static com.winemall.gateway.routing.TimeoutProfile.PAYMENT;
import static com.winemall.gateway.routing.TimeoutProfile.WAITING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.gateway.routing.TimeoutProfile;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;

@GatewayTest
class OutageIT {

    private final int port;
    private final CircuitBreakerRegistry breakers;
    private final ShortTimeouts timeouts;

    OutageIT(@LocalServerPort int port, CircuitBreakerRegistry breakers, ShortTimeouts timeouts) {
        this.port = port;
        this.breakers = breakers;
        this.timeouts = timeouts;
    }

    @AfterEach
    void restart_all() {
        FakeBackends.COUPONS.start();
        FakeBackends.USERS.start();
        await().until(() -> status("/api/coupons") == 200 && status("/api/users/me") == 200);
    }

    @Test
    void a_service_that_is_down_causes_503_until_it_is_back() {
        assertThat(status("/api/coupons")).isEqualTo(200);

        FakeBackends.COUPONS.stop();
        var responses =
                IntStream.range(0, 20)
                        .mapToObj(_ -> Client.of(port).getAsCustomer("/api/coupons"))
                        .toList();

        assertThat(responses)
                .allSatisfy(response -> {
                    assertThat(response.status()).isEqualTo(503);
                    assertThat(response.header("X-Backpressure")).isEmpty();
                    assertThat(response.code()).isEqualTo("SERVICE_UNAVAILABLE");
                    assertThat(response.header("Content-Type"))
                            .isEqualTo("application/problem+json");
                    assertThat(response.header("Retry-After")).isEqualTo("2");
                });
        assertThat(status("/api/orders")).isEqualTo(200);

        FakeBackends.COUPONS.start();
        await().atMost(Duration.ofSeconds(5)).until(() -> status("/api/coupons") == 200);
    }

    @Test
    void a_service_that_hangs_opens_its_circuit_breaker_which_closes_again() {
        var breaker = breaker("notification-service", FakeBackends.NOTIFICATIONS);

        hangUntilRejected(ORDINARY, "/api/notifications");

        assertThat(breaker.getMetrics().getNumberOfNotPermittedCalls()).isPositive();
        await().atMost(Duration.ofSeconds(10)).until(() -> status("/api/notifications") == 200);
    }

    @Test
    void a_circuit_breaker_without_calls_closes_and_admits_a_whole_spike() {
        var config = breaker("coupon-service", FakeBackends.COUPONS).getCircuitBreakerConfig();
        var shorterWait = config.getMaxWaitDurationInHalfOpenState().dividedBy(100);
        var breaker =
                CircuitBreaker.of(
                        "idle",
                        CircuitBreakerConfig.from(config)
                                .maxWaitDurationInHalfOpenState(shorterWait)
                                .build());

        breaker.transitionToOpenState();

        await().until(() -> breaker.getState() == CircuitBreaker.State.CLOSED);
        assertThat(IntStream.range(0, 100)).allMatch(_ -> breaker.tryAcquirePermission());
    }

    @Test
    void an_incomplete_response_becomes_503() {
        var response =
                timeouts.during(
                        ORDINARY,
                        () ->
                                Client.of(port)
                                        .getAsCustomer("/api/coupons", FakeService.STUCK, "yes"));

        assertThat(response.status()).isEqualTo(503);
        assertThat(response.code()).isEqualTo("SERVICE_UNAVAILABLE");
        assertThat(response.body()).doesNotContain("half an");
    }

    @Test
    void payments_that_hang_do_not_affect_orders_checkouts_or_webhooks() {
        hangUntilRejected(PAYMENT, "/api/orders/1/payment");

        assertThat(status("/api/orders/1")).isEqualTo(200);
        assertThat(status("/api/orders/1/payment-sessions")).isEqualTo(200);
        assertThat(status("/api/payments/notifications")).isEqualTo(200);
        assertThat(status("/api/sales/1")).isEqualTo(200);
        await().atMost(Duration.ofSeconds(10)).until(() -> status("/api/orders/1/payment") == 200);
    }

    @Test
    void error_responses_do_not_open_the_circuit_breaker() {
        IntStream.range(0, 15)
                .forEach(i -> {
                    var rejected = i % 2 == 0 ? "409" : "503";
                    var response =
                            Client.of(port)
                                    .getAsCustomer("/api/coupons", FakeService.STATUS, rejected);
                    assertThat(response.service()).isEqualTo("coupon-service");
                });

        assertThat(status("/api/coupons")).isEqualTo(200);
    }

    @Test
    void the_list_of_lots_may_take_longer_than_other_requests() {
        var list =
                timeouts.during(
                        ORDINARY,
                        () ->
                                Client.of(port)
                                        .getAsCustomer(
                                                "/api/sales/1/lots", FakeService.DELAY, "600"));

        assertThat(list.status()).isEqualTo(200);
    }

    @Test
    void a_request_that_prefers_to_wait_has_a_longer_timeout() {
        var withPreference = slowOrders("Prefer", "respond-async, wait=2");
        var withoutPreference = slowOrders("Accept", "*/*");
        var withZeroSeconds = slowOrders("Prefer", "wait=0");

        assertThat(withPreference.status()).isEqualTo(200);
        assertThat(withPreference.received("Prefer")).isEqualTo("respond-async, wait=2");
        assertThat(withoutPreference.status()).isEqualTo(503);
        assertThat(withZeroSeconds.status()).isEqualTo(503);
    }

    @Test
    void a_get_is_retried_after_a_stale_connection_and_a_post_is_not() {
        var reading = Client.newCustomer();
        var doing = Client.newCustomer();
        var client = Client.of(port);
        var token = "Bearer " + Tokens.of(Client.newCustomer());

        var read = client.getAsCustomer("/api/sagas", FakeService.DROP, reading);
        var done =
                client.post("/api/sagas/1/retry", "Authorization", token, FakeService.DROP, doing);

        assertThat(read.status()).isEqualTo(200);
        assertThat(FakeBackends.ORCHESTRATOR.seen(reading)).isEqualTo(2);
        assertThat(done.status()).isEqualTo(503);
        assertThat(FakeBackends.ORCHESTRATOR.seen(doing)).isEqualTo(1);
    }

    @Test
    void tokens_are_verified_while_user_service_is_down() {
        assertThat(status("/api/orders")).isEqualTo(200);

        FakeBackends.USERS.stop();

        assertThat(status("/api/orders")).isEqualTo(200);
        assertThat(
                        Client.of(port)
                                .get(
                                        "/api/orders",
                                        "Authorization",
                                        "Bearer " + Tokens.ofAnUnknownKey())
                                .status())
                .isEqualTo(401);
        assertThat(Client.of(port).post("/api/auth/login").status()).isEqualTo(503);
    }

    /// Sends a request that takes longer than the timeouts of both profiles that it may have.
    private Client.Response slowOrders(String header, String value) {
        Supplier<Client.Response> request =
                () ->
                        Client.of(port)
                                .getAsCustomer(
                                        "/api/orders", header, value, FakeService.DELAY, "1000");
        return timeouts.during(ORDINARY, () -> timeouts.during(WAITING, request));
    }

    private CircuitBreaker breaker(String service, FakeService instance) {
        return breakers.circuitBreaker(service + "/ORDINARY@" + instance.address().getAuthority());
    }

    /// Lets requests time out until the gateway also rejects one that the service would serve. A
    /// fixed number of requests would not do, because a breaker stays open for only half a second.
    private void hangUntilRejected(TimeoutProfile profile, String path) {
        await().atMost(Duration.ofSeconds(40))
                .untilAsserted(() -> {
                    var hanging =
                            timeouts.during(
                                    profile,
                                    () ->
                                            Client.of(port)
                                                    .getAsCustomer(
                                                            path, FakeService.DELAY, "60000"));
                    assertThat(hanging.status()).isEqualTo(503);
                    assertThat(status(path)).isEqualTo(503);
                });
    }

    private int status(String path) {
        return Client.of(port).getAsCustomer(path).status();
    }
}
