package com.winemall.pages;

import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;

import reactor.core.publisher.Mono;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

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
                    row(
                            4,
                            "Clos du Merle 2020",
                            remark("sku", "NEW_NUMBER", false, "EX-1-2020"),
                            remark("type", "INFERRED", false, "RED")));

    private static final Map<String, Object> KEPT =
            Map.of(
                    "id",
                    FakeShop.ALMAVIVA,
                    "title",
                    "Domaine Exemple Chambolle-Musigny Les Merles 2022",
                    "reason",
                    "ORDERED");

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
                .POST("/api/products/imports/preview", FakeWineImports::preview)
                .POST(JOBS, this::start)
                .GET(JOBS, _ -> FakeShop.json(jobs))
                .GET(JOBS + "/{id}/remarks", _ -> FakeShop.json(REMARKED))
                .GET(JOBS + "/{id}/kept-wines", _ -> FakeShop.json(List.of(KEPT)))
                .POST(
                        JOBS + "/{id}/cancellation",
                        _ -> FakeShop.json(end(Map.of("status", "CANCELLED"))))
                .POST(JOBS + "/{id}/publication", _ -> begin("PUBLISHING"))
                .POST(JOBS + "/{id}/reversal", _ -> begin("UNDOING"))
                .build();
    }

    /// Ends the work on the latest import with these fields.
    Map<String, Object> end(Map<String, Object> fields) {
        var job = jobs.getFirst();
        job.putAll(fields);
        job.put("endedAt", Instant.now().toString());
        return job;
    }

    private Mono<ServerResponse> begin(String status) {
        var job = jobs.getFirst();
        job.remove("endedAt");
        job.put("status", status);
        return ServerResponse.accepted().bodyValue(job);
    }

    /// The decimal mark and one word are open until the request answers them.
    private static List<Object> readings(ServerRequest request) {
        Map<String, String> answers = new HashMap<>(Map.of("unit", "CL", "red", "RED"));
        request.queryParam("answers").stream()
                .flatMap(it -> Stream.of(it.split(",")))
                .map(it -> it.split(":"))
                .forEach(it -> answers.put(it[0], it[1]));
        var marks = List.of(option("POINT", "59", "650"), option("COMMA", "59000", "650000"));
        var units = List.of(option("ML", "75", "150"), option("CL", "750", "1500"));
        var types =
                Stream.of("RED", "DESSERT", "NONE", "SKIP").map(it -> Map.of("value", it)).toList();
        var red = question("red", "WORD", types, answers);
        red.put("word", "Rött vin");
        var sweet = question("sweet", "WORD", types, answers);
        sweet.put("word", "Sauternes");
        return List.of(
                Map.of("field", "type", "title", "Varugrupp", "questions", List.of(red, sweet)),
                Map.of(
                        "field",
                        "bottleMl",
                        "title",
                        "Volym",
                        "lowest",
                        "750",
                        "highest",
                        "1500",
                        "questions",
                        List.of(question("unit", "UNIT", units, answers))),
                Map.of(
                        "field",
                        "price",
                        "title",
                        "Pris",
                        "questions",
                        List.of(question("mark", "DECIMAL_MARK", marks, answers))));
    }

    private static Map<String, Object> question(
            String id, String kind, List<?> options, Map<String, String> answers) {
        Map<String, Object> question =
                new HashMap<>(Map.of("id", id, "kind", kind, "rows", 464, "options", options));
        question.computeIfAbsent("answer", _ -> answers.get(id));
        return question;
    }

    private static Map<String, String> option(String value, String lowest, String highest) {
        return Map.of("value", value, "lowest", lowest, "highest", highest);
    }

    private static Mono<ServerResponse> preview(ServerRequest request) {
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
                        "withoutSize",
                        0,
                        "leftOut",
                        1,
                        "examples",
                        examples,
                        "readings",
                        readings(request),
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
        job.putAll(Map.of("drafts", 199, "undone", 0, "kept", 0));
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
