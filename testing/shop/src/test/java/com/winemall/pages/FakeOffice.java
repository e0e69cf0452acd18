package com.winemall.pages;

import static com.winemall.pages.FakeShop.OBJECT;
import static com.winemall.pages.FakeShop.json;

import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;

import reactor.core.publisher.Mono;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/// The holidays, the files of tracking numbers and the mails to staff of the [FakeShop].
final class FakeOffice {

    /// The carrier, the chosen columns and the text of each file.
    final List<String> files = new CopyOnWriteArrayList<>();

    /// Empty if no holidays are planned.
    volatile Map<String, Object> closure = Map.of();

    volatile Map<String, Object> recipients = Map.of("addresses", List.of());

    void open() {
        files.clear();
        closure = Map.of();
        recipients = Map.of("addresses", List.of());
    }

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .GET("/api/closure", _ -> closure())
                .PUT(
                        "/api/closure",
                        request ->
                                request.bodyToMono(OBJECT)
                                        .doOnNext(body -> closure = body)
                                        .flatMap(_ -> closure()))
                .DELETE(
                        "/api/closure",
                        _ -> {
                            closure = Map.of();
                            return ServerResponse.noContent().build();
                        })
                .GET("/api/notifications/new-order-recipients", _ -> json(recipients))
                .PUT(
                        "/api/notifications/new-order-recipients",
                        request ->
                                request.bodyToMono(OBJECT)
                                        .doOnNext(body -> recipients = body)
                                        .flatMap(FakeShop::json))
                .POST(
                        "/api/shipments/imports/columns",
                        _ -> FakeColumns.of("order", "trackingNumber"))
                .POST("/api/shipments/imports", this::importFile)
                .build();
    }

    private Mono<ServerResponse> closure() {
        if (closure.isEmpty()) {
            return json(Map.of("closed", false));
        }
        var from = Instant.parse(FakeShop.text(closure, "from"));
        return json(Map.of("closed", from.isBefore(Instant.now()), "closure", closure));
    }

    private Mono<ServerResponse> importFile(ServerRequest request) {
        var cancelled = new HashMap<>(row(3, "7F50 D1A6", "WRONG_STATUS"));
        cancelled.putAll(Map.of("orderId", FakeShop.UNPAID, "orderStatus", "CANCELLED"));
        var rows =
                List.of(
                        row(2, "0000 0001", "SHIPPED"),
                        cancelled,
                        row(4, "0000 0404", "UNKNOWN_ORDER"));
        return request.bodyToMono(String.class)
                .doOnNext(file ->
                        files.add(
                                String.join(
                                        " ",
                                        request.queryParam("carrier").orElseThrow(),
                                        request.queryParam("columns").orElseThrow(),
                                        file)))
                .flatMap(
                        _ -> json(Map.of("shipped", 1, "rows", rows, "columnsLeftOut", List.of())));
    }

    private static Map<String, Object> row(int number, String order, String result) {
        return Map.of("row", number, "order", order, "trackingNumber", "1", "result", result);
    }
}
