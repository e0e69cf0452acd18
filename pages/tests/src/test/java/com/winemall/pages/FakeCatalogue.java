package com.winemall.pages;

import static com.winemall.pages.FakeShop.OBJECT;
import static com.winemall.pages.FakeShop.problem;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Mono;

/// Adds wines to the [FakeShop], and deletes them. Those that it begins with were ordered.
final class FakeCatalogue {

    static final String ADDED = "018f0000-0000-7000-8000-000000000add";

    /// As the services write a CSV file.
    static final byte[] FILE = "\uFEFFname,nameKo\r\n\"Almaviva\",\"알마비바\"\r\n".getBytes(UTF_8);

    /// The bodies of new wines.
    final List<Map<String, Object>> received = new CopyOnWriteArrayList<>();

    private final Map<String, Map<String, Object>> wines;

    FakeCatalogue(Map<String, Map<String, Object>> wines) {
        this.wines = wines;
    }

    void open() {
        received.clear();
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
                .POST("/api/products", request -> request.bodyToMono(OBJECT).flatMap(this::add))
                .DELETE("/api/products/{id}", request -> delete(request.pathVariable("id")))
                .build();
    }

    private Mono<ServerResponse> add(Map<String, Object> body) {
        received.add(body);
        var wine = new HashMap<>(wines.get(FakeShop.ALMAVIVA));
        wine.replaceAll(body::getOrDefault);
        wine.put("id", ADDED);
        wines.put(ADDED, wine);
        return ServerResponse.status(HttpStatus.CREATED).bodyValue(wine);
    }

    private Mono<ServerResponse> delete(String id) {
        if (!id.equals(ADDED)) {
            return problem(HttpStatus.CONFLICT, "PRODUCT_ORDERED");
        }
        wines.remove(id);
        return ServerResponse.noContent().build();
    }
}
