package com.winemall.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.winemall.gateway.routing.LoadBalancer;
import com.winemall.gateway.routing.TimeoutProfile;
import com.winemall.gateway.routing.Upstream;
import com.winemall.gateway.routing.UpstreamService;
import com.winemall.test.TestClock;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import reactor.core.publisher.Mono;

/// One visitor cannot use up what all share.
@GatewayTest
class QuotasIT {

    private final int port;
    private final MeterRegistry meters;
    private final LoadBalancer loadBalancer;
    private final String address = Client.freshAddress();
    private final List<AutoCloseable> held = new ArrayList<>();

    QuotasIT(@LocalServerPort int port, MeterRegistry meters, LoadBalancer loadBalancer) {
        this.port = port;
        this.meters = meters;
        this.loadBalancer = loadBalancer;
    }

    @AfterEach
    void all_quotas_are_released() throws Exception {
        for (var it : held) {
            it.close();
        }
        FakeBackends.USERS.clearScripts();
        FakeBackends.PRODUCTS.clearScripts();
        await().untilAsserted(() ->
                assertThat(
                                List.of(
                                        "long-bodies",
                                        "short-bodies",
                                        "long-responses",
                                        "requests",
                                        "open-requests",
                                        "watches",
                                        "websockets",
                                        "micro-cache"))
                        .allMatch(quota -> used(quota) == 0));
    }

    @Test
    void a_websocket_on_an_ordinary_route_is_rejected_and_opens_no_circuit_breaker() {
        for (int i = 0; i < 10; i++) {
            assertThat(TestWebSocket.status(() -> TestWebSocket.ofVisitor(port, "/api/products")))
                    .isEqualTo(400);
        }

        assertThat(Client.of(port).get("/api/products").status()).isEqualTo(200);
    }

    @Test
    void a_failure_inside_the_gateway_opens_no_circuit_breaker() {
        var products = new Upstream(UpstreamService.PRODUCT_SERVICE, TimeoutProfile.ORDINARY);
        var failure = new IllegalArgumentException("not the service's fault");

        for (int i = 0; i < 10; i++) {
            assertThatThrownBy(() -> loadBalancer.call(products, _ -> Mono.error(failure)).block())
                    .isSameAs(failure);
        }

        assertThat(Client.of(port).get("/api/products").status()).isEqualTo(200);
    }

    @Test
    void the_failed_requests_of_one_address_open_no_circuit_breaker() {
        for (int i = 0; i < 10; i++) {
            var call = UUID.randomUUID().toString();

            var response =
                    Client.from(port, address)
                            .post("/api/supplier/deliveries", FakeService.DROP, call);

            assertThat(response.status()).isEqualTo(503);
            assertThat(FakeBackends.PRODUCTS.seen(call)).isEqualTo(1);
        }
        assertThat(Client.of(port).get("/api/products").status()).isEqualTo(200);
    }

    @Test
    void long_bodies_beyond_a_share_are_rejected_while_short_ones_and_other_addresses_pass()
            throws IOException {
        for (int i = 0; i < 4; i++) {
            send("POST /api/users/confirmations", "Content-Length: " + 256 * 1024);
        }
        await().until(() -> used("long-bodies") == 1.0 / 24);

        var rejected = post(address, 5_000);

        assertThat(rejected.code()).isEqualTo("TOO_MANY_REQUESTS");
        assertThat(rejected.header("Retry-After")).isEqualTo("2");
        assertThat(post(address, 100).status()).isEqualTo(200);
        assertThat(post(Client.freshAddress(), 5_000).status()).isEqualTo(200);
    }

    @Test
    void the_body_of_an_entry_is_taken_from_the_quota() throws IOException {
        send(
                "POST /api/sales/" + UUID.randomUUID() + "/entries",
                "Content-Type: application/json",
                "Content-Length: 14",
                "Authorization: Bearer " + Tokens.of(Client.newCustomer()));

        await().until(() -> used("short-bodies") > 0);
    }

    @Test
    void a_response_beyond_a_share_is_rejected() {
        var wine = wine();
        FakeBackends.PRODUCTS.script(wine, _ -> Mono.just("x".repeat(12 * 1024 * 1024)));

        var response = Client.of(port).get(wine, "Sec-Fetch-Site", "same-origin");

        assertThat(response.status()).isEqualTo(429);
        assertThat(response.code()).isEqualTo("TOO_MANY_REQUESTS");
    }

    @Test
    void a_long_token_or_a_long_header_is_not_passed_on() {
        var customer = Client.newCustomer();
        var token =
                Tokens.with(TestClock.now().plusSeconds(60), customer, "name", "x".repeat(4_000));

        assertThat(TestWebSocket.status(() -> TestWebSocket.ofUser(port, token))).isEqualTo(401);
        assertThat(Client.of(port).get("/api/products", "X-Note", "x".repeat(8_000)).code())
                .isEqualTo("INVALID_REQUEST");
    }

    @Test
    void an_ipv6_network_begins_only_its_share_of_watches_and_joins_any_other() {
        var release = wine();
        var first = socket(address).watching(release);
        first.await("resource");
        for (int i = 1; i <= 4; i++) {
            socket("2001:db8:7:7::" + i).watching(wine(), wine(), wine(), wine(), wine());
        }

        var neighbour = socket("2001:db8:7:7::5").watching(release);

        neighbour.await("resource", frame -> frame.has("body"));
        assertThat(used("watches")).isEqualTo(11.0 / 200);
        first.close();
        neighbour.await("resource", frame -> !frame.has("body"));
        assertThat(used("watches")).isEqualTo(10.0 / 200);
    }

    @Test
    void a_watch_goes_on_when_the_connection_that_began_it_closes() {
        var wine = wine();
        var first = socket(address).watching(wine);
        first.await("resource");
        var second = socket(Client.freshAddress()).watching(wine);
        second.await("resource");

        first.close();
        await().until(() -> meters.get("winemall.live.connections").gauge().value() == 1);
        FakeBackends.PRODUCTS.script(wine, _ -> Mono.just(Map.of("available", 7)));

        second.await("resource", frame -> frame.at("/body/available").asInt(0) == 7);
    }

    @Test
    void the_documents_of_one_address_take_only_its_share_of_calls() throws IOException {
        var response = new CompletableFuture<String>();
        held.add(() -> response.complete("late"));
        for (int i = 0; i < 8; i++) {
            var slow = wine();
            FakeBackends.PRODUCTS.script(slow, _ -> Mono.fromFuture(response));
            send("GET " + slow.replace("/api", ""), "Accept: text/html");
        }
        await().until(() -> used("micro-cache") == 8.0 / 48);
        var unknown = "/products/" + UUID.randomUUID();

        // Only a call to the service shows that there is no such wine.
        assertThat(Client.from(port, address).get(unknown).status()).isEqualTo(200);
        assertThat(Client.of(port).get(unknown).status()).isEqualTo(404);
    }

    @Test
    void visitors_do_not_use_up_the_rate_limit_of_the_users_at_their_address() {
        var client = Client.from(port, address);

        assertThat(Stream.generate(() -> client.get("/api/products").status()).limit(60))
                .contains(429);

        assertThat(Stream.generate(() -> client.getAsCustomer("/api/orders").status()).limit(5))
                .containsOnly(200);
    }

    @Test
    void a_malformed_media_type_is_never_an_internal_error() {
        assertThat(Client.of(port).get("/nothing", "Accept", "wine").code())
                .isEqualTo("INVALID_REQUEST");
        for (var path :
                List.of(
                        "/",
                        "/console/nothing",
                        "/api/shop",
                        "/api/products",
                        "/docs/",
                        "/docs/docs.js",
                        "/robots.txt",
                        "/actuator/health")) {
            for (var header :
                    List.of(
                            "Accept",
                            "Content-Type",
                            "Accept-Language",
                            "Range",
                            "Origin",
                            "If-None-Match")) {
                assertThat(Client.of(port).get(path, header, "red wine").status())
                        .as("%s of %s", header, path)
                        .isLessThan(500);
            }
        }
    }

    @Test
    void logins_wait_in_their_order_without_holding_up_other_calls_and_leave_with_their_client()
            throws IOException {
        var hashed = new CopyOnWriteArrayList<Integer>();
        var responses = new LinkedBlockingQueue<CompletableFuture<String>>();
        FakeBackends.USERS.script(
                "/api/session",
                body -> {
                    var response = new CompletableFuture<String>();
                    responses.add(response);
                    hashed.add(body.asInt());
                    return Mono.fromFuture(response);
                });
        for (int i = 0; i < 16; i++) {
            logIn(i);
        }
        await().until(() -> hashed.size() == 16);
        var waiting =
                meters.get("winemall.requests.waiting")
                        .tag("upstream", "user-service/HASHING")
                        .gauge();
        var clients = new ArrayList<Socket>();
        for (int i = 16; i < 19; i++) {
            clients.add(logIn(i));
            await().until(() -> waiting.value() == clients.size());
        }

        assertThat(Client.of(port).post("/api/auth/logout").status()).isEqualTo(200);
        assertThat(Client.of(port).get("/.well-known/jwks.json").status()).isEqualTo(200);
        clients.getFirst().close();
        await().until(() -> waiting.value() == 2);
        responses.remove().complete("done");

        await().until(() -> hashed.size() == 17);
        assertThat(hashed).endsWith(17);
    }

    /// Sends a login from an address of its own, with this number as its body.
    private Socket logIn(int number) throws IOException {
        var socket =
                sendFrom(
                        Client.freshAddress(),
                        "POST /api/session",
                        "Sec-Fetch-Site: same-origin",
                        "Content-Length: 2");
        socket.getOutputStream().write("%2d".formatted(number).getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private TestWebSocket socket(String from) {
        var socket = TestWebSocket.ofVisitor(port, "/api/live", from);
        held.add(socket);
        return socket;
    }

    private static String wine() {
        return "/api/products/" + UUID.randomUUID();
    }

    private Client.Response post(String from, int bytes) {
        var client = Client.from(port, from);
        return client.send(
                client.to("/api/users/confirmations")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(new byte[bytes])));
    }

    /// Sends the head of a request, and keeps its connection open.
    private void send(String request, String... headers) throws IOException {
        sendFrom(address, request, headers);
    }

    private Socket sendFrom(String from, String request, String... headers) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), port);
        held.add(socket);
        var head =
                "%s HTTP/1.1\r\nHost: localhost\r\nX-Forwarded-For: %s\r\n%s\r\n\r\n"
                        .formatted(request, from, String.join("\r\n", headers));
        socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private double used(String quota) {
        return meters.get("winemall.quota.used").tag("quota", quota).gauge().value();
    }
}
