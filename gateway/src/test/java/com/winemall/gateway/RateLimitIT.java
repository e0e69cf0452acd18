package com.winemall.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;

@GatewayTest
class RateLimitIT {

    private static final int PERSON_BURST = 20;
    private static final int ADDRESS_BURST = 40;
    private static final int CREDENTIALS_BURST = 3;

    private final int port;
    private final MeterRegistry meters;
    private final CircuitBreakerRegistry breakers;

    RateLimitIT(@LocalServerPort int port, MeterRegistry meters, CircuitBreakerRegistry breakers) {
        this.breakers = breakers;
        this.port = port;
        this.meters = meters;
    }

    @BeforeEach
    @AfterEach
    void restore() {
        FakeBackends.REDIS.restore();
        await().atMost(Duration.ofSeconds(10)).until(this::limitsWork);
    }

    @Test
    void a_customer_is_limited_across_addresses() {
        var token = "Bearer " + Tokens.of(Client.newCustomer());

        var statuses =
                IntStream.range(0, PERSON_BURST + 10)
                        .mapToObj(_ -> Client.of(port).get("/api/orders", "Authorization", token))
                        .map(Client.Response::status)
                        .toList();

        assertThat(statuses.subList(0, PERSON_BURST)).containsOnly(200);
        assertThat(statuses.subList(PERSON_BURST, statuses.size())).contains(429);
        assertThat(Client.of(port).getAsCustomer("/api/orders").status()).isEqualTo(200);
    }

    @Test
    void photos_do_not_use_up_a_customers_limit() {
        var token = "Bearer " + Tokens.of(Client.newCustomer());
        var client = Client.of(port);

        for (int i = 0; i < PERSON_BURST; i++) {
            client.get("/api/products/1/photo/2", "Authorization", token);
        }

        assertThat(client.get("/api/orders", "Authorization", token).status()).isEqualTo(200);
    }

    @Test
    void an_address_is_limited_across_customers() {
        var client = Client.of(port);

        var statuses = statusesOf(client, ADDRESS_BURST + 15);

        assertThat(statuses.subList(0, ADDRESS_BURST)).containsOnly(200);
        assertThat(statuses.subList(ADDRESS_BURST, statuses.size())).contains(429);
        assertThat(Client.of(port).getAsCustomer("/api/orders").status()).isEqualTo(200);
    }

    @Test
    void a_limited_client_is_informed_when_to_retry() {
        var client = Client.of(port);
        var rejected =
                IntStream.range(0, CREDENTIALS_BURST + 3)
                        .mapToObj(_ -> client.post("/api/auth/login"))
                        .filter(response -> response.status() == 429)
                        .findFirst()
                        .orElseThrow();

        assertThat(rejected.code()).isEqualTo("TOO_MANY_REQUESTS");
        assertThat(rejected.header("Content-Type")).isEqualTo("application/problem+json");
        assertThat(rejected.header("Retry-After")).isEqualTo("1");
        await().atMost(Duration.ofSeconds(3))
                .until(() -> client.post("/api/auth/login").status() == 200);
    }

    @Test
    void logins_have_stricter_limits() {
        var client = Client.of(port);

        var logins =
                IntStream.range(0, CREDENTIALS_BURST + 2)
                        .map(_ -> client.post("/api/auth/login").status())
                        .boxed()
                        .toList();

        assertThat(logins.subList(0, CREDENTIALS_BURST)).containsOnly(200);
        assertThat(logins).contains(429);
        // The bucket may get a token back at any moment. A separate one would allow all of these.
        assertThat(
                        IntStream.range(0, CREDENTIALS_BURST)
                                .map(_ -> client.post("/api/users").status()))
                .contains(429);
        assertThat(client.getAsCustomer("/api/orders").status()).isEqualTo(200);
    }

    @Test
    void requests_with_invalid_tokens_are_limited() {
        var client = Client.of(port);

        var statuses =
                IntStream.range(0, ADDRESS_BURST + 15)
                        .map(_ -> client.get("/api/products", "Authorization", "Bearer x").status())
                        .boxed()
                        .toList();

        assertThat(statuses.subList(0, ADDRESS_BURST)).containsOnly(401);
        assertThat(statuses).contains(429);
    }

    @Test
    void a_forged_client_address_does_not_avoid_the_limit() {
        var statuses =
                IntStream.range(0, ADDRESS_BURST + 15)
                        .mapToObj(_ -> Client.claimingToCallFor(port, Client.freshAddress()))
                        .map(client -> client.get("/api/products").status())
                        .toList();

        assertThat(statuses).contains(429);
    }

    @Test
    void addresses_that_a_client_prepends_are_ignored() {
        var address = Client.freshAddress();

        var statuses =
                IntStream.range(0, ADDRESS_BURST + 15)
                        .mapToObj(_ -> Client.from(port, Client.freshAddress() + ", " + address))
                        .map(client -> client.get("/api/products").status())
                        .toList();

        assertThat(statuses).contains(429);
    }

    @Test
    void the_limits_stay_in_force_while_redis_is_down() {
        var client = Client.of(port);
        assertThat(limitsWork()).isTrue();
        double before = limitedLocally();

        FakeBackends.REDIS.cut();
        var responses =
                IntStream.range(0, ADDRESS_BURST * 3)
                        .mapToObj(_ -> client.getAsCustomer("/api/orders"))
                        .toList();

        assertThat(responses.subList(0, ADDRESS_BURST))
                .allMatch(response -> response.status() == 200);
        assertThat(responses).anyMatch(response -> response.status() == 429);
        assertThat(Client.of(port).getAsCustomer("/api/orders").status()).isEqualTo(200);
        assertThat(limitedLocally()).isGreaterThan(before);
    }

    /// Without Redis the handshake completes at once, before the web server has read the request's
    /// end.
    @Test
    void a_websocket_that_was_opened_without_redis_outlives_the_request_timeout()
            throws IOException {
        FakeBackends.REDIS.cut();
        await().until(() -> !limitsWork());

        try (var socket = TestWebSocket.ofVisitor(port, "/api/live")) {
            awaitTimeoutOfLaterRequest();

            assertThat(socket.watching().isOpen()).isTrue();
        }
    }

    @Test
    void few_requests_wait_for_a_redis_that_hangs() {
        var client = Client.of(port);
        assertThat(limitsWork()).isTrue();

        var withoutWaiting = new AtomicInteger();
        breakers.circuitBreaker("redis")
                .getEventPublisher()
                .onCallNotPermitted(_ -> withoutWaiting.incrementAndGet());

        FakeBackends.REDIS.silence();
        var statuses = statusesOf(client, 50);

        assertThat(statuses.subList(0, ADDRESS_BURST)).containsOnly(200);
        assertThat(withoutWaiting).hasValueGreaterThan(25);
    }

    /// Announces a body without sending it, and waits until the web server closes the connection.
    private void awaitTimeoutOfLaterRequest() throws IOException {
        var head =
                "POST /api/auth/login HTTP/1.1\r\nHost: shop\r\nX-Forwarded-For: %s\r\nContent-Length: 2\r\n\r\n"
                        .formatted(Client.freshAddress());
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(head.getBytes(US_ASCII));
            assertThat(socket.getInputStream().readAllBytes())
                    .asString()
                    .doesNotStartWith("HTTP/1.1 200");
        }
    }

    private List<Integer> statusesOf(Client client, int calls) {
        return IntStream.range(0, calls)
                .mapToObj(_ -> client.getAsCustomer("/api/orders").status())
                .toList();
    }

    private boolean limitsWork() {
        double before = limitedLocally();
        for (int i = 0; i < 5; i++) {
            Client.of(port).get("/api/products");
        }
        return limitedLocally() == before;
    }

    private double limitedLocally() {
        return meters.get("winemall.limits.local").counter().count();
    }
}
