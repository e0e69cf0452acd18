package com.winemall.pages;

import static com.winemall.pages.FakeShop.OBJECT;
import static com.winemall.pages.FakeShop.json;
import static com.winemall.pages.FakeShop.problem;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Mono;

/// The addresses, parcels and returns of the [FakeShop].
final class FakeDeliveries {

    private static final Map<String, Object> RULES =
            Map.of(
                    "countries",
                    List.of("FR", "HK", "KR"),
                    "withoutPostalCode",
                    List.of("HK"),
                    "searchIn",
                    "KR");
    private static final Map<String, String> CITY_HALL =
            Map.of(
                    "postalCode", "04524",
                    "line1", "서울특별시 중구 세종대로 110 (태평로1가)",
                    "latin", "110 Sejong-daero, Jung-gu, Seoul",
                    "landLot", "서울특별시 중구 태평로1가 31 서울특별시청");

    final List<Map<String, Object>> earlier = new CopyOnWriteArrayList<>();
    final List<Map<String, Object>> withdrawals = new CopyOnWriteArrayList<>();
    private final FakeShop shop;

    FakeDeliveries(FakeShop shop) {
        this.shop = shop;
    }

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .GET("/api/addresses", _ -> json(earlier))
                .GET("/api/addresses/rules", _ -> json(RULES))
                .POST("/api/addresses/searches", FakeDeliveries::search)
                .DELETE("/api/addresses/{id}", this::forget)
                .GET("/api/carriers", _ -> json(List.of("CJ대한통운")))
                .PUT("/api/orders/{id}/address", this::changeAddress)
                .POST("/api/orders/{id}/packing", request -> pack(order(request), true))
                .DELETE("/api/orders/{id}/packing", request -> pack(order(request), false))
                .POST("/api/orders/{id}/shipment", this::ship)
                .GET("/api/orders/{id}/withdrawals", _ -> json(Map.of("withdrawals", withdrawals)))
                .POST("/api/orders/{id}/withdrawals", this::withdraw)
                .build();
    }

    static Map<String, Object> address(String recipient, String line1) {
        return Map.of(
                "recipient",
                recipient,
                "phone",
                "010-1234-5678",
                "postalCode",
                "30128",
                "line1",
                line1,
                "country",
                "KR");
    }

    static Map<String, Object> shipment(Object carrier, List<?> numbers) {
        var parcels =
                numbers.stream()
                        .map(it ->
                                Map.of(
                                        "trackingNumber",
                                        it,
                                        "trackingUrl",
                                        "https://carrier.test/" + it))
                        .toList();
        return Map.of("carrier", carrier, "trackingNumber", numbers.getFirst(), "parcels", parcels);
    }

    private static Mono<ServerResponse> search(ServerRequest request) {
        return request.bodyToMono(OBJECT)
                .flatMap(body ->
                        switch (FakeShop.text(body, "q")) {
                            case "서울" ->
                                    problem(
                                            HttpStatus.UNPROCESSABLE_CONTENT,
                                            "ADDRESS_SEARCH_TOO_VAGUE");
                            case "세종대로 110" ->
                                    json(Map.of("addresses", List.of(CITY_HALL), "total", 1));
                            default ->
                                    problem(
                                            HttpStatus.SERVICE_UNAVAILABLE,
                                            "ADDRESS_SEARCH_UNAVAILABLE");
                        });
    }

    private Mono<ServerResponse> forget(ServerRequest request) {
        earlier.removeIf(it -> it.get("id").equals(request.pathVariable("id")));
        return ServerResponse.noContent().build();
    }

    private Mono<ServerResponse> changeAddress(ServerRequest request) {
        var order = order(request);
        if (order.containsKey("packedAt")) {
            return problem(HttpStatus.CONFLICT, "ORDER_PACKED");
        }
        return request.bodyToMono(OBJECT)
                .flatMap(body -> {
                    var fulfilment = new HashMap<>(body);
                    fulfilment.put("type", "DELIVERY");
                    order.put("fulfilment", fulfilment);
                    order.put("addressChangedAt", Instant.now().toString());
                    return json(order);
                });
    }

    private static Mono<ServerResponse> pack(Map<String, Object> order, boolean isPacked) {
        order.compute("packedAt", (_, _) -> isPacked ? Instant.now().toString() : null);
        return json(order);
    }

    private Mono<ServerResponse> ship(ServerRequest request) {
        var order = order(request);
        if ("CANCELLED".equals(order.get("status"))) {
            return problem(HttpStatus.CONFLICT, "WRONG_STATUS");
        }
        return request.bodyToMono(OBJECT)
                .flatMap(body -> {
                    var more = (List<?>) body.get("moreTrackingNumbers");
                    var numbers =
                            Stream.concat(Stream.of(body.get("trackingNumber")), more.stream());
                    order.put("shipment", shipment(body.get("carrier"), numbers.toList()));
                    return json(shop.change(order, "SHIPPING", null));
                });
    }

    private Mono<ServerResponse> withdraw(ServerRequest request) {
        return request.bodyToMono(OBJECT)
                .flatMap(body -> {
                    var withdrawal = new HashMap<>(body);
                    withdrawal.putAll(
                            Map.of(
                                    "id",
                                    "w1",
                                    "orderId",
                                    request.pathVariable("id"),
                                    "name",
                                    "Almaviva",
                                    "status",
                                    "REQUESTED",
                                    "requestedAt",
                                    Instant.now().toString()));
                    withdrawals.add(withdrawal);
                    return ServerResponse.status(HttpStatus.CREATED).bodyValue(withdrawal);
                });
    }

    private Map<String, Object> order(ServerRequest request) {
        return shop.orders.get(request.pathVariable("id"));
    }
}
