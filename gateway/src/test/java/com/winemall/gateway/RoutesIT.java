package com.winemall.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.settings.installation.ServiceKeys;
import java.net.http.HttpRequest.BodyPublishers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;

@GatewayTest
class RoutesIT {

    private final int port;

    RoutesIT(@LocalServerPort int port) {
        this.port = port;
    }

    @ParameterizedTest
    @CsvSource({
        "POST,   /api/users,                              user-service",
        "POST,   /api/auth/login,                         user-service",
        "POST,   /api/auth/refresh,                       user-service",
        "POST,   /api/auth/logout,                        user-service",
        "POST,   /api/auth/password-resets,               user-service",
        "PUT,    /api/auth/password-resets,               user-service",
        "GET,    /api/users/me,                           user-service",
        "PATCH,  /api/users/me,                           user-service",
        "GET,    /api/staff,                              user-service",
        "DELETE, /api/staff/1,                            user-service",
        "GET,    /api/stores,                             order-service",
        "POST,   /api/orders/1/payment-sessions,          order-service",
        "DELETE, /api/users/me,                           user-service",
        "GET,    /api/products,                           product-service",
        "POST,   /api/products,                           product-service",
        "GET,    /api/products/1,                         product-service",
        "PATCH,  /api/products/1,                         product-service",
        "PUT,    /api/products/1/photo,                   product-service",
        "POST,   /api/products/1/receipts,                product-service",
        "GET,    /api/products/1/stock,                   product-service",
        "GET,    /api/products/1/movements,               product-service",
        "PUT,    /api/products/1/restock-subscription,    notification-service",
        "DELETE, /api/products/1/restock-subscription,    notification-service",
        "GET,    /api/products/1/restock-subscription,    notification-service",
        "GET,    /api/restock-subscriptions,              notification-service",
        "GET,    /api/restock-subscriptions/unsubscribe,  notification-service",
        "POST,   /api/restock-subscriptions/unsubscribe,  notification-service",
        "POST,   /api/supplier/deliveries,                 product-service",
        "POST,   /api/orders,                             order-service",
        "GET,    /api/orders,                             order-service",
        "GET,    /api/orders/1,                           order-service",
        "GET,    /api/orders/1/timeline,                  order-orchestrator",
        "POST,   /api/orders/1/payment,                   order-service",
        "POST,   /api/orders/1/cancellation,              order-service",
        "POST,   /api/payments/notifications,             order-service",
        "GET,    /api/payments/differences,               order-service",
        "POST,   /api/orders/1/shipment,                  order-service",
        "POST,   /api/shipments/imports,                  order-service",
        "POST,   /api/bank-statements,                    order-service",
        "GET,    /api/bank-transfers,                     order-service",
        "GET,    /api/reports/sales,                      order-service",
        "PUT,    /api/holiday,                            order-service",
        "GET,    /api/opening,                            order-service",
        "GET,    /api/opening/payments,                   order-service",
        "GET,    /api/opening/identification,             user-service",
        "GET,    /api/opening/email,                       notification-service",
        "POST,   /api/orders/1/delivery,                  order-service",
        "POST,   /api/sales,                             order-service",
        "POST,   /api/sales/1/open,                      order-service",
        "POST,   /api/sales/1/close,                     order-service",
        "POST,   /api/sales/1/pause,                     order-service",
        "POST,   /api/sales/1/resume,                    order-service",
        "GET,    /api/sales,                             order-service",
        "GET,    /api/sales/1,                           order-service",
        "GET,    /api/sales/1/entries/me,                order-service",
        "GET,    /api/sales/1/statistics,                order-service",
        "GET,    /api/sales/1/audit,                     order-service",
        "GET,    /api/sales/1/admissions,                order-service",
        "GET,    /api/sales/receipt-keys,                order-service",
        "PUT,    /api/sales/1/allocations,               order-service",
        "GET,    /api/allocations/me,                     order-service",
        "GET,    /api/today,                              order-service",
        "GET,    /api/customer-groups,                    user-service",
        "POST,   /api/marketing/unsubscribe,            user-service",
        "GET,    /api/customers,                          order-service",
        "POST,   /api/customers/1/orders,                 order-service",
        "GET,    /api/customers/1/claims,                 coupon-service",
        "POST,   /api/products/imports,                   product-service",
        "POST,   /api/coupon-campaigns,                   coupon-service",
        "POST,   /api/coupon-campaigns/1/issues,          coupon-service",
        "GET,    /api/coupon-campaigns,                   coupon-service",
        "GET,    /api/coupon-campaigns/1,                 coupon-service",
        "GET,    /api/coupon-campaigns/1/claims/me,       coupon-service",
        "GET,    /api/coupon-campaigns/1/statistics,      coupon-service",
        "GET,    /api/coupon-campaigns/1/audit,           coupon-service",
        "GET,    /api/coupon-campaigns/1/admissions,      coupon-service",
        "GET,    /api/coupons,                            coupon-service",
        "DELETE, /api/coupons/ABC,                        coupon-service",
        "POST,   /api/discount-codes/quotes,              coupon-service",
        "GET,    /api/sagas,                              order-orchestrator",
        "GET,    /api/sagas/1,                            order-orchestrator",
        "GET,    /api/sagas/1/preview,                    order-orchestrator",
        "POST,   /api/sagas/1/retry,                      order-orchestrator",
        "POST,   /api/sagas/1/cancel,                     order-orchestrator",
        "POST,   /api/sagas/1/pause,                      order-orchestrator",
        "POST,   /api/sagas/1/resume,                     order-orchestrator",
        "GET,    /api/alerts,                             notification-service",
        "GET,    /api/uptime,                             notification-service",
        "GET,    /api/notifications,                      notification-service",
        "POST,   /api/notifications/1/resend,             notification-service",
        "GET,    /api/price-changes,                      product-service",
        "PUT,    /api/discount-rules/1,                   product-service",
        "GET,    /api/mixed-cases,                        product-service",
        "POST,   /api/price-quotes,                       product-service",
        "GET,    /api/replenishments,                     product-service",
        "POST,   /api/ses/notifications,                  notification-service",
        "GET,    /api/dead-letters,                       order-orchestrator",
        "POST,   /api/dead-letters/1/redrive,             order-orchestrator",
        "POST,   /api/dead-letters/1/discard,             order-orchestrator",
        "GET,    /api/audit,                              order-orchestrator",
        "GET,    /api/audit/latest,                       order-orchestrator"
    })
    void each_api_path_is_routed_to_its_service(String method, String path, String service) {
        var client = Client.of(port);
        var body = method.equals("GET") ? BodyPublishers.noBody() : BodyPublishers.ofString("{}");

        var response =
                client.send(
                        client.to(path + "?page=0&q=caf%C3%A9%20noir")
                                .header(
                                        "Authorization",
                                        "Bearer " + Tokens.of(Client.newCustomer()))
                                .method(method, body));

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.service()).isEqualTo(service);
        assertThat(response.json().path("method").asString()).isEqualTo(method);
        assertThat(response.json().path("uri").asString())
                .isEqualTo(path + "?page=0&q=caf%C3%A9%20noir");
        assertThat(response.json().path("length").asInt()).isEqualTo(method.equals("GET") ? 0 : 2);
    }

    @Test
    void the_links_in_delivered_emails_keep_working() {
        var client = Client.of(port);
        var sale = "0198c0de-0000-7000-8000-000000000001?lang=fr";

        var unsubscribed =
                client.post(
                        "/api/advertising/unsubscribe?token=t", "Origin", "https://email.example");

        assertThat(unsubscribed.service()).isEqualTo("user-service");
        assertThat(unsubscribed.json().path("uri").asString())
                .isEqualTo("/api/marketing/unsubscribe?token=t");
        assertThat(client.get("/events/" + sale).header("Location")).isEqualTo("/sales/" + sale);
    }

    @Test
    void the_public_keys_are_published() {
        var response = Client.of(port).get("/.well-known/jwks.json");

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body()).isEqualTo(Tokens.publishedKeys());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/nothing",
                "/api",
                "/api/nothing",
                "/audit",
                "/actuator/alerts",
                "/local/reset",
                "/v3/api-docs",
                "/.well-known/other",
                "/actuator",
                "/actuator/env",
                "/actuator/beans",
                "/docs/nothing.js",
                "/docs/api/unknown",
                "/docs/..%2fapplication.yaml"
            })
    void paths_outside_the_api_are_not_found(String path) {
        var response = Client.of(port).getAsCustomer(path);

        assertThat(response.status()).isEqualTo(404);
        assertThat(response.code()).isEqualTo("NOT_FOUND");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/products/../../actuator/prometheus",
                "/api/products/..",
                "/api/products/%2e%2e/%2E%2e/actuator/prometheus",
                "/api/products/..%2f..%2factuator/prometheus",
                "/api/products/..%5c..%5cactuator",
                "/api/products/;/../../actuator",
                "/api/products//stock",
                "/api/products/./1",
                "/api/products/%252e%252e/x",
                "/api/products/a%00b"
            })
    void paths_that_are_not_normalized_are_rejected(String path) {
        var response = Client.of(port).getAsCustomer(path);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.code()).isEqualTo("INVALID_REQUEST");
    }

    @Test
    void responses_of_services_pass_unchanged() {
        var conflict = Client.of(port).getAsCustomer("/api/orders/1", FakeService.STATUS, "409");
        var failure = Client.of(port).getAsCustomer("/api/orders/1", FakeService.STATUS, "500");

        assertThat(conflict.status()).isEqualTo(409);
        assertThat(conflict.service()).isEqualTo("order-service");
        assertThat(conflict.header("Cache-Control")).isEqualTo("private, max-age=7");
        assertThat(failure.status()).isEqualTo(500);
        assertThat(failure.service()).isEqualTo("order-service");
    }

    @Test
    void responses_without_a_body_pass() {
        var client = Client.of(port);
        var token = "Bearer " + Tokens.of(Client.newCustomer());

        var gone = client.getAsCustomer("/api/orders/1", FakeService.STATUS, "204");
        var same = client.getAsCustomer("/api/orders/1", FakeService.STATUS, "304");
        var head =
                client.send(
                        client.to("/api/orders/1")
                                .header("Authorization", token)
                                .method("HEAD", BodyPublishers.noBody()));

        assertThat(gone.status()).isEqualTo(204);
        assertThat(gone.body()).isEmpty();
        assertThat(same.status()).isEqualTo(304);
        assertThat(same.body()).isEmpty();
        assertThat(head.status()).isEqualTo(200);
        assertThat(head.body()).isEmpty();
        assertThat(Integer.parseInt(head.header("Content-Length"))).isPositive();
    }

    @Test
    void a_large_response_passes_completely() {
        var response =
                Client.of(port).getAsCustomer("/api/orders/1", FakeService.PADDING, "300000");

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.json().path("padding").asString()).hasSize(300_000);
    }

    @Test
    void services_get_the_client_address_from_the_gateway_only() {
        var client = Client.from(port, "10.1.2.3");
        var token = "Bearer " + Tokens.of(Client.newCustomer());

        var response =
                client.get(
                        "/api/orders",
                        "Authorization",
                        token,
                        "X-Forwarded-Host",
                        "evil.example",
                        "X-Forwarded-Proto",
                        "https",
                        "X-Real-IP",
                        "6.6.6.6",
                        "Forwarded",
                        "for=6.6.6.6",
                        "Idempotency-Key",
                        "1",
                        "Accept-Language",
                        "ko");

        assertThat(response.received("Authorization")).isEqualTo(token);
        assertThat(response.received("Idempotency-Key")).isEqualTo("1");
        assertThat(response.received("Accept-Language")).isEqualTo("ko");
        assertThat(response.received("Host")).isEqualTo("127.0.0.1:" + port);
        assertThat(response.received("X-Forwarded-For")).isEqualTo("10.1.2.3");
        assertThat(response.received("X-Forwarded-Proto")).isEqualTo("https");
        assertThat(response.received("X-Forwarded-Port")).isEqualTo(Integer.toString(port));
        assertThat(response.received("X-Forwarded-Host")).isEmpty();
        assertThat(response.received("X-Real-IP")).isEmpty();
        assertThat(response.received("Forwarded")).isEmpty();
    }

    @Test
    void a_request_of_a_visitor_never_reaches_a_service_with_a_service_key() {
        var response = Client.of(port).getAsCustomer("/api/orders", ServiceKeys.HEADER, "my own");

        assertThat(response.received("Authorization")).isNotEmpty();
        assertThat(response.received(ServiceKeys.HEADER)).isEmpty();
    }
}
