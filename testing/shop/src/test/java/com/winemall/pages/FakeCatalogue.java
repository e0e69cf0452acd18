package com.winemall.pages;

import static com.winemall.pages.FakeShop.OBJECT;
import static com.winemall.pages.FakeShop.problem;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;

import reactor.core.publisher.Mono;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/// Adds wines to the [FakeShop], and deletes them. Those that it begins with were ordered. It also
/// has the choices of filters and the merchant's own terms.
final class FakeCatalogue {

    static final String ADDED = "018f0000-0000-7000-8000-000000000add";

    /// As the services write a CSV file.
    static final byte[] FILE = "\uFEFFname,nameKo\r\n\"Almaviva\",\"알마비바\"\r\n".getBytes(UTF_8);

    /// The bodies of new wines.
    final List<Map<String, Object>> received = new CopyOnWriteArrayList<>();

    final List<Map<String, Object>> ownTerms = new CopyOnWriteArrayList<>();

    private final Map<String, Map<String, Object>> wines;

    FakeCatalogue(Map<String, Map<String, Object>> wines) {
        this.wines = wines;
    }

    void open() {
        received.clear();
        ownTerms.clear();
        wines.remove(ADDED);
    }

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .GET(
                        "/api/products",
                        request -> "text/csv".equals(request.headers().firstHeader("Accept")),
                        _ ->
                                ServerResponse.ok()
                                        .header("Content-Type", "text/csv;charset=UTF-8")
                                        .bodyValue(FILE))
                .GET("/api/products/stock/unclaimed", FakeCatalogue::unclaimed)
                .GET("/api/products/facets", this::choices)
                .GET(
                        "/api/products/terms/missing",
                        _ ->
                                FakeShop.json(
                                        FakeShop.pageOf(
                                                ownTerms.isEmpty()
                                                        ? List.of(
                                                                Map.<String, Object>of(
                                                                        "kind",
                                                                        "REGION",
                                                                        "name",
                                                                        "Bielersee",
                                                                        "wines",
                                                                        3))
                                                        : List.of(),
                                                0,
                                                20)))
                .GET(
                        "/api/products/terms/own",
                        _ -> FakeShop.json(FakeShop.pageOf(ownTerms, 0, 20)))
                .PUT(
                        "/api/products/terms/own",
                        request -> request.bodyToMono(OBJECT).flatMap(this::save))
                .POST("/api/products", request -> request.bodyToMono(OBJECT).flatMap(this::add))
                .PATCH(
                        "/api/products",
                        request -> request.bodyToMono(OBJECT).flatMap(this::changeAll))
                .DELETE("/api/products/{id}", request -> delete(request.pathVariable("id")))
                .build();
    }

    private static Mono<ServerResponse> unclaimed(ServerRequest request) {
        return FakeShop.json(
                Stream.of(request.queryParam("ids").orElseThrow().split(","))
                        .map(id -> Map.of("productId", id, "units", 37))
                        .toList());
    }

    /// Each filter has the same choices. There are so many that the list can be searched.
    private Mono<ServerResponse> choices(ServerRequest request) {
        var find = request.queryParam("find").orElse("");
        var found =
                Stream.of(
                                Map.of("en", "Chile", "ko", "칠레", "wines", 1200),
                                Map.of("en", "Spain", "ko", "스페인", "wines", 7))
                        .filter(choice -> choice.toString().contains(find))
                        .toList();
        return FakeShop.json(Map.of("content", found, "total", find.isEmpty() ? 30 : found.size()));
    }

    private Mono<ServerResponse> save(Map<String, Object> body) {
        var term = new HashMap<>(body);
        term.put("id", ADDED);
        ownTerms.add(term);
        return FakeShop.json(term);
    }

    private Mono<ServerResponse> add(Map<String, Object> body) {
        received.add(body);
        var wine = new HashMap<>(wines.get(FakeShop.ALMAVIVA));
        wine.replaceAll(body::getOrDefault);
        wine.put("id", ADDED);
        wine.put(
                "title",
                "%s %s %s".formatted(wine.get("producer"), wine.get("name"), wine.get("vintage")));
        wines.put(ADDED, wine);
        return ServerResponse.status(HttpStatus.CREATED).bodyValue(wine);
    }

    private Mono<ServerResponse> changeAll(Map<String, Object> body) {
        for (var id : (List<?>) body.get("ids")) {
            ((Map<?, ?>) body.get("change"))
                    .forEach((field, value) ->
                            wines.get(id.toString()).put(field.toString(), value));
        }
        return ServerResponse.noContent().build();
    }

    private Mono<ServerResponse> delete(String id) {
        if (!id.equals(ADDED)) {
            return problem(HttpStatus.CONFLICT, "PRODUCT_ORDERED");
        }
        wines.remove(id);
        return ServerResponse.noContent().build();
    }
}
