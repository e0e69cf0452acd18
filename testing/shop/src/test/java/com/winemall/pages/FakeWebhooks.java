package com.winemall.pages;

import static com.winemall.pages.FakeShop.OBJECT;
import static com.winemall.pages.FakeShop.json;
import static com.winemall.pages.FakeShop.pageOf;

import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;

import java.util.List;
import java.util.Map;

/// The [FakeShop] has one webhook, whose program is down.
final class FakeWebhooks {

    static final String ID = "018f0000-0000-7000-8000-000000000620";

    private static final String ONE = "/api/webhooks/{id}";
    private static final Map<String, Object> ENDPOINT =
            Map.of(
                    "id",
                    ID,
                    "name",
                    "Invoices",
                    "url",
                    "https://invoices.example/winemall",
                    "topics",
                    List.of("ORDERS", "PAYMENTS"),
                    "active",
                    true,
                    "pending",
                    12,
                    "lastResult",
                    "BUSY");

    volatile Map<String, Object> added = Map.of();

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .GET("/api/webhooks", _ -> json(List.of(ENDPOINT)))
                .POST(
                        "/api/webhooks",
                        request ->
                                request.bodyToMono(OBJECT)
                                        .doOnNext(body -> added = body)
                                        .then(
                                                ServerResponse.status(201)
                                                        .bodyValue(
                                                                Map.of(
                                                                        "id",
                                                                        ID,
                                                                        "secret",
                                                                        "whsec_first"))))
                .GET(ONE, _ -> json(ENDPOINT))
                .GET(ONE + "/deliveries", _ -> json(pageOf(List.of(delivery("FAILED")), 0, 25)))
                .POST(ONE + "/tests", _ -> ServerResponse.accepted().bodyValue(delivery("PENDING")))
                .POST(
                        ONE + "/deliveries/{deliveryId}/resend",
                        _ -> ServerResponse.accepted().bodyValue(delivery("PENDING")))
                .build();
    }

    private static Map<String, Object> delivery(String status) {
        return Map.of(
                "id",
                ID,
                "type",
                "order.accepted",
                "body",
                "{}",
                "status",
                status,
                "createdAt",
                "2026-01-05T03:00:00Z",
                "attempts",
                3,
                "lastResult",
                "BUSY",
                "httpStatus",
                503);
    }
}
