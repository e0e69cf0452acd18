package com.winemall.wholeshop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.local.client.Customer;
import com.winemall.local.client.OfferClient;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import com.winemall.wholeshop.monitoring.MonitoringConfig;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The traces and metrics of the whole mall.
@Tag(MallExtension.ONE_PROCESS)
class ObservabilityIT {

    /// Long enough for a machine that is three times slower than usual.
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    @Test
    void a_paid_order_is_one_trace_through_all_services() throws IOException {
        var endpoint = URI.create(System.getenv("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"));
        var trace = randomHex(16);
        var root = randomHex(8);
        try (var collector = TraceCollector.at(endpoint)) {
            buy(MALL, Map.of("traceparent", "00-" + trace + "-" + root + "-01"));

            await().atMost(TIMEOUT)
                    .pollInterval(POLL_INTERVAL)
                    .untilAsserted(() -> {
                        var seen = collector.trace(trace);
                        assertThat(seen.names())
                                .contains(
                                        "gateway: POST /api/orders/**",
                                        "order-service: http post /api/orders",
                                        "order-service: send order.events",
                                        "order-orchestrator: process order.events",
                                        "order-orchestrator: send product.commands",
                                        "product-service: process product.commands",
                                        "product-service: send orchestrator.replies",
                                        "order-orchestrator: process orchestrator.replies",
                                        "order-orchestrator: send coupon.commands",
                                        "coupon-service: process coupon.commands",
                                        "coupon-service: send orchestrator.replies",
                                        "order-orchestrator: send order.outcomes",
                                        "order-service: process order.outcomes",
                                        "notification-service: process order.outcomes",
                                        "order-service: http post /api/orders/{id}/payment",
                                        "user-service: process order.events");
                        assertThat(seen.servicesWithDatabase())
                                .containsExactlyInAnyOrder(
                                        "order-service",
                                        "order-orchestrator",
                                        "product-service",
                                        "coupon-service",
                                        "notification-service",
                                        "user-service");
                        assertThat(seen.orphans(root)).isEmpty();
                    });
        }
    }

    @Test
    void every_metric_of_dashboards_and_alerts_exists() {
        buy(MALL, Map.of());
        MALL.client().get("/api/audit", MALL.admin()).expect(200);

        await().atMost(TIMEOUT)
                .pollInterval(POLL_INTERVAL)
                .untilAsserted(() ->
                        assertThat(MonitoringConfig.in(MALL.home().project()).unknown(scrapes()))
                                .isEmpty());
    }

    /// Places and pays an order with a coupon. It is large enough to make its customer VIP.
    ///
    /// @return its id
    static String buy(MallExtension mall, Map<String, String> headers) {
        var offers = new OfferClient(mall.client(), mall.admin());
        var customer = mall.customers().create(1).getFirst();
        var coupon = offers.claim(offers.campaign("Watched", 10), customer);
        var wine = offers.wine("Watched", 1000);
        var order =
                mall.client()
                        .post(
                                "/api/orders",
                                customer.accessToken(),
                                Map.of(
                                        "lines",
                                        List.of(Map.of("productId", wine, "quantity", 100)),
                                        "promoCode",
                                        coupon),
                                headers)
                        .expect(202)
                        .body()
                        .get("id")
                        .asString();
        await().atMost(TIMEOUT)
                .pollInterval(POLL_INTERVAL)
                .until(() -> status(mall, order, customer).equals("NOTPAYED"));
        mall.client()
                .post(
                        "/api/orders/" + order + "/payment",
                        customer.accessToken(),
                        Map.of("method", "CARD", "token", "tok_ok"),
                        headers)
                .expect(200, 202);
        await().atMost(TIMEOUT)
                .pollInterval(POLL_INTERVAL)
                .until(() -> status(mall, order, customer).equals("PREPARING"));
        return order;
    }

    private static String status(MallExtension mall, String order, Customer customer) {
        return mall.client()
                .get("/api/orders/" + order, customer.accessToken())
                .expect(200)
                .body()
                .get("status")
                .asString();
    }

    private String scrapes() throws IOException, InterruptedException {
        var all = new StringBuilder();
        try (var http = HttpClient.newHttpClient()) {
            for (var service : MALL.components().services()) {
                int port =
                        service.isGateway()
                                ? Ports.STANDARD.of(Port.GATEWAY_METRICS)
                                : service.ports().getFirst();
                var address = "http://127.0.0.1:" + port + "/actuator/prometheus";
                var response =
                        http.send(
                                HttpRequest.newBuilder(URI.create(address)).build(),
                                BodyHandlers.ofString());
                assertThat(response.statusCode()).as(address).isEqualTo(200);
                all.append(response.body());
            }
        }
        return all.toString();
    }

    static String randomHex(int bytes) {
        var random = new byte[bytes];
        new Random().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }
}
