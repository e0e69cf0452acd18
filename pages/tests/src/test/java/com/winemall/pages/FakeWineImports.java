package com.winemall.pages;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Mono;

/// The imports of wines in the [FakeShop]. An import stays at 200 of 1,200 rows until it is
/// stopped.
final class FakeWineImports {

    private static final String JOBS = "/api/products/imports/jobs";

    private static final List<Map<String, Object>> REMARKED =
            List.of(
                    row(
                            3,
                            "Vodka Exemple",
                            remark("type", "INVALID", true, "Vodka"),
                            remark("price", "MISSING", true, "")),
                    row(4, "Clos du Merle 2020", remark("sku", "NEW_NUMBER", false, "EX-1-2020")));

    /// The query and the text of each file that was imported.
    final List<String> files = new CopyOnWriteArrayList<>();

    private final List<Map<String, Object>> jobs = new CopyOnWriteArrayList<>();

    void open() {
        files.clear();
        jobs.clear();
    }

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .POST("/api/products/imports/columns", _ -> FakeColumns.of("name", "price"))
                .POST("/api/products/imports/preview", _ -> preview())
                .POST(JOBS, this::start)
                .GET(JOBS, _ -> FakeShop.json(jobs))
                .GET(JOBS + "/{id}/remarks", _ -> FakeShop.json(REMARKED))
                .POST(
                        JOBS + "/{id}/cancellation",
                        _ -> {
                            jobs.getFirst().put("status", "CANCELLED");
                            return FakeShop.json(jobs.getFirst());
                        })
                .build();
    }

    private static Mono<ServerResponse> preview() {
        var wine =
                Map.of(
                        "name",
                        "Clos du Merle",
                        "producer",
                        "Exemple",
                        "type",
                        "RED",
                        "price",
                        "39000");
        var price = Map.of("field", "price", "from", "45000", "to", "50000");
        var examples =
                List.of(
                        Map.of("row", 4, "wine", wine, "changes", List.of()),
                        Map.of("row", 2, "wine", wine, "changes", List.of(price)));
        return FakeShop.json(
                Map.of(
                        "created",
                        1_199,
                        "changed",
                        1,
                        "unchanged",
                        0,
                        "leftOut",
                        1,
                        "examples",
                        examples,
                        "remarked",
                        REMARKED));
    }

    private Mono<ServerResponse> start(ServerRequest request) {
        Map<String, Object> job =
                new ConcurrentHashMap<>(
                        Map.of(
                                "id",
                                UUID.randomUUID().toString(),
                                "status",
                                "RUNNING",
                                "waiting",
                                1_000,
                                "created",
                                199,
                                "changed",
                                1,
                                "unchanged",
                                0,
                                "leftOut",
                                1,
                                "startedAt",
                                Instant.now().toString()));
        return request.bodyToMono(String.class)
                .flatMap(file -> {
                    files.add(request.uri().getQuery() + " " + file);
                    jobs.addFirst(job);
                    return ServerResponse.accepted().bodyValue(job);
                });
    }

    private static Map<String, Object> row(int number, String wine, Object... remarks) {
        return Map.of("row", number, "wine", wine, "remarks", List.of(remarks));
    }

    private static Map<String, Object> remark(
            String field, String code, boolean isFault, String value) {
        return Map.of(
                "field", field, "code", code, "fault", isFault, "value", value, "message", "");
    }
}
