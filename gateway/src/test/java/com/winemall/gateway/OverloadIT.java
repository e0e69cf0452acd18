package com.winemall.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.gateway.overload.LoadMonitor;
import com.winemall.gateway.overload.Priority;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetAddress;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import reactor.netty.http.HttpResources;
import reactor.netty.resources.LoopResources;

@GatewayTest
class OverloadIT {

    private static final String[] POLL = {"Priority", "u=7"};
    private static final String[] BROWSER = {"Accept", "text/html,*/*"};

    private final int port;
    private final LoadMonitor load;
    private final CompletableFuture<Void> response = new CompletableFuture<>();

    OverloadIT(@LocalServerPort int port, LoadMonitor load) {
        this.port = port;
        this.load = load;
    }

    @AfterEach
    void respondToAll() {
        response.complete(null);
        FakeBackends.ORDERS.clearScripts();
    }

    @Test
    void while_entries_wait_watchers_are_shed_first() {
        enqueueEntries(100);

        var poll = Client.of(port).getAsCustomer("/api/sales/1", POLL);

        assertThat(poll.code()).isEqualTo("SERVICE_UNAVAILABLE");
        assertThat(poll.header("Retry-After")).isEqualTo("2");
        assertThat(TestWebSocket.status(() -> TestWebSocket.ofVisitor(port, "/api/live")))
                .isEqualTo(503);
        assertThat(Client.of(port).get("/basket", BROWSER).status()).isEqualTo(200);
        var picture = "/api/shop/pictures/" + "0".repeat(32) + ".png";
        assertThat(Client.of(port).get(picture).status()).isEqualTo(503);
        assertThat(Client.of(port).get("/api/products").status()).isEqualTo(200);
        assertThat(
                        TestWebSocket.status(
                                () -> TestWebSocket.ofUser(port, Tokens.of(Client.newCustomer()))))
                .isEqualTo(101);
    }

    @Test
    void a_shed_request_is_counted_as_backpressure(@Autowired MeterRegistry meters) {
        var count = new RequestCount(meters, 503, true);
        long before = count.get();
        enqueueEntries(6_000);

        assertThat(Client.of(port).get("/api/products").status()).isEqualTo(503);

        await().until(() -> count.get() > before);
    }

    @ParameterizedTest
    @CsvSource({"503, true, true", "503, false, false", "429, false, true", "500, true, false"})
    void a_response_of_a_service_is_backpressure_if_it_is_429_or_a_marked_503(
            int status, String marked, boolean backpressure, @Autowired MeterRegistry meters) {
        var count = new RequestCount(meters, status, backpressure);
        long before = count.get();

        Client.of(port)
                .getAsCustomer(
                        "/api/orders/1",
                        FakeService.STATUS,
                        Integer.toString(status),
                        FakeService.SHED,
                        marked);

        await().until(() -> count.get() > before);
    }

    @Test
    void the_entries_of_one_address_are_no_sign_of_overload() {
        IntStream.range(0, 6_000).forEach(_ -> load.countEntry(at("10.0.0.1"), response));

        assertThat(Client.of(port).get("/api/products").status()).isEqualTo(200);
    }

    @Test
    void catalogue_requests_are_shed_next_and_payments_never() {
        enqueueEntries(6_000);

        assertThat(Client.of(port).get("/api/products").status()).isEqualTo(503);
        var bearer = new String[] {"Authorization", "Bearer " + Tokens.of(Client.newCustomer())};
        assertThat(Client.of(port).get("/orders/1", BROWSER).status()).isEqualTo(200);
        assertThat(Client.of(port).get("/api/orders/1", bearer).status()).isEqualTo(200);
        assertThat(Client.of(port).post("/api/orders/1/payment", bearer).status()).isEqualTo(200);
    }

    @Test
    void a_logged_in_browser_keeps_the_catalogue_and_its_websocket() {
        enqueueEntries(6_000);
        var token = Tokens.of(Client.newCustomer());

        assertThat(Client.of(port).get("/api/products", "Cookie", "access=" + token).status())
                .isEqualTo(200);
        assertThat(TestWebSocket.status(() -> TestWebSocket.ofUser(port, token))).isEqualTo(101);
    }

    @Test
    void the_public_endpoints_of_the_checkout_are_not_shed_with_the_catalogue() {
        enqueueEntries(6_000);

        assertThat(Client.of(port).get("/api/products").status()).isEqualTo(503);
        assertThat(Client.of(port).get("/api/checkout").status()).isEqualTo(200);
        assertThat(Client.of(port).get("/api/addresses/rules").status()).isEqualTo(200);
    }

    @Test
    void a_cached_response_is_rejected_only_to_a_poll() {
        enqueueEntries(6_000);
        var client = Client.of(port);
        var request = client.to("/api/holiday").header("Sec-Fetch-Site", "same-origin");

        assertThat(client.send(request).status()).isEqualTo(200);
        assertThat(client.send(request.headers(POLL)).status()).isEqualTo(503);
    }

    @Test
    void pushes_wait_until_the_entries_are_decided() {
        var release = "/api/sales/" + UUID.randomUUID();
        try (var socket = TestWebSocket.ofVisitor(port, "/api/live")) {
            enqueueEntries(100);
            socket.watching(release);
            await().during(Duration.ofSeconds(1)).until(() -> socket.frames("resource").isEmpty());

            response.complete(null);

            socket.await("resource");
        }
    }

    @Test
    void watchers_are_shed_while_the_event_loops_are_late() {
        HttpResources.get().onServer(LoopResources.DEFAULT_NATIVE).forEach(this::keepBusy);

        await().atMost(TestWebSocket.TIMEOUT).until(() -> !load.admits(Priority.WATCHING));
        response.complete(null);

        await().atMost(TestWebSocket.TIMEOUT).until(() -> load.admits(Priority.WATCHING));
    }

    private void keepBusy(Executor loop) {
        loop.execute(() -> {
            if (!response.isDone()) {
                LockSupport.parkNanos(Duration.ofMillis(400).toNanos());
                keepBusy(loop);
            }
        });
    }

    private void enqueueEntries(int entries) {
        IntStream.range(0, entries)
                .forEach(i ->
                        load.countEntry(at("10.0.%d.%d".formatted(i / 250, i % 250)), response));
    }

    private static com.winemall.gateway.client.Client at(String address) {
        return new com.winemall.gateway.client.Client(null, InetAddress.ofLiteral(address));
    }
}
