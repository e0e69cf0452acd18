package com.winemall.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.gateway.server.MetricsServer;
import java.net.http.HttpRequest.BodyPublishers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

@GatewayTest
class HeadersIT {

    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";

    private final int port;

    HeadersIT(@LocalServerPort int port) {
        this.port = port;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/api/products", "/api/orders", "/nothing", "/docs/", "/actuator/health"})
    void every_response_has_security_headers_and_hides_the_server(String path) {
        var response = Client.of(port).get(path);

        assertThat(response.header("X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(response.header("X-Frame-Options")).isEqualTo("DENY");
        assertThat(response.header("Referrer-Policy")).isEqualTo("no-referrer");
        assertThat(response.header("X-Request-Id")).matches("[0-9a-f]{32}");
        assertThat(response.header("Server")).isEmpty();
        assertThat(response.header("X-Powered-By")).isEmpty();
        assertThat(response.header("Strict-Transport-Security")).isEmpty();
    }

    @Test
    void https_responses_have_strict_transport_security() {
        var response = Client.of(port).get("/api/products", "X-Forwarded-Proto", "https");

        assertThat(response.header("Strict-Transport-Security")).startsWith("max-age=");
    }

    @Test
    void a_trace_is_continued_and_passed_on() {
        var parent = "00-" + TRACE + "-b7ad6b7169203331-01";

        var response = Client.of(port).get("/api/products", "traceparent", parent);

        assertThat(response.header("X-Request-Id")).isEqualTo(TRACE);
        assertThat(response.received("traceparent"))
                .matches("00-" + TRACE + "-[0-9a-f]{16}-0[0-3]")
                .isNotEqualTo(parent);
    }

    @Test
    void a_trace_is_started_if_there_is_none() {
        var response = Client.of(port).get("/api/products");

        assertThat(response.received("traceparent"))
                .matches("00-" + response.header("X-Request-Id") + "-[0-9a-f]{16}-0[02]");
    }

    @Test
    void metrics_are_not_served_on_the_public_port() {
        assertThat(Client.of(port).get("/actuator/prometheus").status()).isEqualTo(404);
    }

    @Test
    void request_metrics_have_the_route_and_not_the_path(@Autowired MetricsServer server) {
        Client.of(port).get("/api/products/4711");
        Client.of(port).get("/no/such/thing");
        Client.of(port).getAsCustomer("/api/orders/1/payment");

        // A request is timed only after its response has been written.
        var metrics =
                await().until(
                                () -> Client.of(server.port()).get("/actuator/prometheus").body(),
                                it ->
                                        it.contains("status=\"404\",uri=\"none\"")
                                                && it.contains(
                                                        "status=\"200\",uri=\"/api/products/**"));

        assertThat(metrics)
                .containsPattern(
                        "http_server_requests_seconds_count\\{backpressure=\"false\",method=\"GET\",service=\"gateway\","
                                + "status=\"200\",uri=\"/api/products/[*][*]")
                .containsPattern(
                        "http_server_requests_seconds_count\\{.*status=\"404\",uri=\"none\"")
                .contains(
                        "resilience4j_circuitbreaker_state{name=\"order-service/PAYMENT@127.0.0.1:%d\",service=\"gateway\",state=\"open\"}"
                                .formatted(FakeBackends.ORDERS.address().getPort()))
                .contains("winemall_limits_local_total")
                .doesNotContain("/4711");
    }

    @Test
    void an_allowed_origin_may_call_and_read_headers() {
        var response = Client.of(port).get("/api/products", "Origin", "http://localhost:5173");

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.header("Access-Control-Allow-Origin"))
                .isEqualTo("http://localhost:5173");
        assertThat(response.header("Access-Control-Expose-Headers")).contains("X-Request-Id");
        assertThat(response.header("Vary")).contains("Origin");
    }

    @Test
    void a_preflight_request_needs_no_token() {
        var client = Client.of(port);

        var response =
                client.send(
                        client.to("/api/orders")
                                .header("Origin", "https://shop.example")
                                .header("Access-Control-Request-Method", "POST")
                                .header(
                                        "Access-Control-Request-Headers",
                                        "authorization,content-type,idempotency-key")
                                .method("OPTIONS", BodyPublishers.noBody()));

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.header("Access-Control-Allow-Origin"))
                .isEqualTo("https://shop.example");
        assertThat(response.header("Access-Control-Allow-Methods")).contains("POST");
        assertThat(response.header("Access-Control-Allow-Headers")).contains("idempotency-key");
        assertThat(response.header("Access-Control-Max-Age")).isEqualTo("3600");
        assertThat(response.body()).isEmpty();
    }

    @Test
    void other_origins_are_rejected() {
        var client = Client.of(port);

        var preflight =
                client.send(
                        client.to("/api/orders")
                                .header("Origin", "https://evil.example")
                                .header("Access-Control-Request-Method", "POST")
                                .method("OPTIONS", BodyPublishers.noBody()));
        var call = client.get("/api/products", "Origin", "https://evil.example");

        assertThat(preflight.status()).isEqualTo(403);
        assertThat(preflight.code()).isEqualTo("FORBIDDEN");
        assertThat(call.status()).isEqualTo(403);
        assertThat(call.header("Access-Control-Allow-Origin")).isEmpty();
    }

    @Test
    void our_own_origin_is_recognized_behind_a_proxy() {
        var origin = "https://127.0.0.1:" + port;

        var response =
                Client.of(port)
                        .get("/api/products", "Origin", origin, "X-Forwarded-Proto", "https");

        assertThat(response.status()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({
        "/api/marketing/unsubscribe, https://email.example",
        "/api/restock-subscriptions/unsubscribe, null"
    })
    void an_email_client_unsubscribes_from_any_origin(String path, String origin) {
        var response =
                Client.of(port).post(path + "?token=t", "Origin", origin, "Cookie", "access=a");

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.header("Access-Control-Allow-Origin")).isEqualTo("*");
        assertThat(response.header("Access-Control-Allow-Credentials")).isEmpty();
    }
}
