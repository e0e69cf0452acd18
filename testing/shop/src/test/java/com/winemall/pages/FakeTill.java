package com.winemall.pages;

import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;

import reactor.core.publisher.Mono;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/// Stock updates in the [FakeShop]. Each takes a free bottle, and one of a paid order.
final class FakeTill {

    private static final String UPDATES = "/api/products/stock-updates";
    private static final String ORDER = "01900000-0000-7000-8000-00000000c0de";

    /// The query and the body of each update that was not a preview.
    final List<String> recorded = new CopyOnWriteArrayList<>();

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .POST(UPDATES, this::update)
                .POST(UPDATES + "/files", this::update)
                .POST(UPDATES + "/files/columns", _ -> FakeColumns.of("sku", "quantity"))
                .GET("/api/products/shortages", _ -> FakeShop.json(shortages()))
                .build();
    }

    private List<Object> shortages() {
        var order = Map.of("orderId", ORDER, "quantity", 3, "missing", 1);
        return recorded.isEmpty()
                ? List.of()
                : List.of(
                        Map.of(
                                "productId",
                                FakeShop.ALMAVIVA,
                                "name",
                                "Almaviva",
                                "missing",
                                1,
                                "orders",
                                List.of(order)));
    }

    private Mono<ServerResponse> update(ServerRequest request) {
        var taking =
                Map.of(
                        "free",
                        1,
                        "sales",
                        List.of(),
                        "unpaidOrders",
                        List.of(),
                        "paidOrders",
                        List.of(Map.of("orderId", ORDER, "quantity", 1)),
                        "unknown",
                        0);
        var wine =
                Map.of(
                        "productId",
                        FakeShop.ALMAVIVA,
                        "title",
                        "Almaviva",
                        "change",
                        -2,
                        "taking",
                        taking);
        var lines =
                List.of(
                        Map.of("line", 1, "number", "A-1", "outcome", "RECORDED"),
                        Map.of("line", 2, "number", "B-2", "outcome", "UNKNOWN"));
        return request.bodyToMono(String.class)
                .flatMap(body -> {
                    if (!request.queryParam("preview").orElse("").equals("true")) {
                        recorded.add(request.uri().getQuery() + " " + body);
                    }
                    return FakeShop.json(Map.of("lines", lines, "wines", List.of(wine)));
                });
    }
}
