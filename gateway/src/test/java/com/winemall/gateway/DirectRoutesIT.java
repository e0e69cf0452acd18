package com.winemall.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;

/// The rules for all requests hold for direct routes and for those of Spring.
@GatewayTest
class DirectRoutesIT {

    private static final String[] OWN_PAGE = {"Sec-Fetch-Site", "same-origin"};

    private final int port;
    private final MeterRegistry meters;

    DirectRoutesIT(@LocalServerPort int port, MeterRegistry meters) {
        this.port = port;
        this.meters = meters;
    }

    @ParameterizedTest
    @CsvSource({
        "/basket, documents, 200",
        "/api/holiday, micro-cache, 200",
        "/api/live, /api/orders/live, 400"
    })
    void a_response_has_the_security_headers_and_is_timed(String path, String name, String status) {
        var client = Client.of(port);

        var response =
                client.send(client.to(path).headers(OWN_PAGE).header("X-Forwarded-Proto", "https"));

        assertThat(response.status()).hasToString(status);
        assertThat(response.header("X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(response.header("X-Frame-Options")).isEqualTo("DENY");
        assertThat(response.header("Strict-Transport-Security")).isNotEmpty();
        assertThat(response.header("X-Request-Id")).matches("[0-9a-f]{32}");
        var timed = meters.find("http.server.requests").tags("uri", name, "status", status);
        await().until(() -> timed.timer() != null);
    }

    @Test
    void the_id_of_a_request_is_that_of_the_clients_trace() {
        var trace = "4bf92f3577b34da6a3ce929d0e0e4736";

        var response =
                Client.of(port)
                        .get("/basket", "traceparent", "00-" + trace + "-00f067aa0ba902b7-01");

        assertThat(response.header("X-Request-Id")).isEqualTo(trace);
    }

    @Test
    void the_rate_limit_is_that_of_the_address_behind_the_proxy() {
        var client = Client.of(port);

        assertThat(Stream.generate(() -> client.get("/api/holiday", OWN_PAGE).status()).limit(80))
                .contains(429);

        assertThat(Client.of(port).get("/api/holiday", OWN_PAGE).status()).isEqualTo(200);
    }

    @Test
    void a_visitor_does_not_get_what_users_share() {
        assertThat(Client.of(port).getAsCustomer("/api/stores", OWN_PAGE).status()).isEqualTo(200);

        var rejection = Client.of(port).get("/api/stores", OWN_PAGE);

        assertThat(rejection.code()).isEqualTo("UNAUTHENTICATED");
        assertThat(rejection.header("X-Request-Id")).hasSize(32);
    }

    @Test
    void a_head_request_gets_the_length_of_the_document() {
        var client = Client.of(port);

        var head = client.send(client.to("/basket").HEAD());

        assertThat(head.header("Content-Length"))
                .isEqualTo(client.get("/basket").header("Content-Length"));
    }

    @Test
    void too_many_headers_are_rejected() {
        var client = Client.of(port);
        var request = client.to("/api/holiday").headers(OWN_PAGE);
        IntStream.range(0, 91).forEach(i -> request.header("X-" + i, "1"));

        assertThat(client.send(request).code()).isEqualTo("INVALID_REQUEST");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/basket", "/api/holiday", "/api/products", "/api/shop", "/nothing"})
    void each_kind_of_route_is_behind_the_same_filters(String path) {
        var client = Client.of(port);
        var foreign = client.to(path).headers(OWN_PAGE).header("Origin", "https://other.example");
        var large = client.to(path).headers(OWN_PAGE).header("X-Note", "x".repeat(8_000));

        assertThat(client.send(foreign).code()).isEqualTo("FORBIDDEN");
        assertThat(client.send(large).code()).isEqualTo("INVALID_REQUEST");
        assertThat(TestWebSocket.status(() -> TestWebSocket.ofVisitor(port, path))).isEqualTo(400);
    }

    @Test
    void a_document_has_no_web_socket() {
        assertThat(TestWebSocket.status(() -> TestWebSocket.ofVisitor(port, "/basket")))
                .isEqualTo(400);
    }
}
