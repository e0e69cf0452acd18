package com.winemall.pages;

import static com.winemall.pages.FakeShop.OBJECT;
import static com.winemall.pages.FakeShop.json;
import static com.winemall.pages.FakeShop.problem;

import org.springframework.http.HttpStatus;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The addresses, parcels and returns of the [FakeShop].
final class FakeDeliveries {

    static final int BOX_ORDERS_MAX = 10;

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

    /// The ids of the orders that lose their coupon if they become smaller.
    final List<String> atCouponMinimum = new CopyOnWriteArrayList<>();

    private final FakeShop shop;

    FakeDeliveries(FakeShop shop) {
        this.shop = shop;
    }

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .GET("/api/addresses", _ -> json(earlier))
                .GET("/api/addresses/rules", _ -> json(RULES))
                .POST("/api/addresses/searches", FakeDeliveries::search)
                .POST(
                        "/api/addresses/quotes",
                        request -> request.bodyToMono(OBJECT).flatMap(FakeDeliveries::deliveryCost))
                .DELETE("/api/addresses/{id}", this::forget)
                .GET("/api/carriers", _ -> json(List.of("CJ대한통운")))
                .PUT("/api/orders/{id}/address", this::changeAddress)
                .POST("/api/orders/{id}/packing", request -> pack(order(request), true))
                .DELETE("/api/orders/{id}/packing", request -> pack(order(request), false))
                .POST("/api/orders/{id}/shipment", this::ship)
                .POST("/api/orders/{id}/delivery", request -> deliver(order(request)))
                .GET("/api/orders/{id}/box", this::box)
                .PUT("/api/orders/{id}/box", this::addToBox)
                .GET("/api/orders/{id}/withdrawals", _ -> json(Map.of("withdrawals", withdrawals)))
                .POST("/api/orders/{id}/withdrawals", this::withdraw)
                .POST("/api/orders/{id}/quotes", this::quote)
                .GET(
                        "/api/orders/{id}/actions",
                        _ ->
                                json(
                                        List.of(
                                                Map.of(
                                                        "at",
                                                        "2026-01-05T03:00:00Z",
                                                        "by",
                                                        "Till 1 (API)",
                                                        "subject",
                                                        "DETAILS",
                                                        "status",
                                                        "PREPARING"))))
                .GET("/api/orders/{id}/replacements", _ -> json(List.of()))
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

    /// A bottle costs 3,000 in Korea and twice that on Jeju. The fake's orders have two bottles.
    private static Mono<ServerResponse> deliveryCost(Map<String, Object> query) {
        if (!FakeShop.text(query, "country").equals("KR")) {
            return problem(HttpStatus.CONFLICT, "COUNTRY_NOT_SERVED");
        }
        int bottles = query.get("bottles") instanceof Integer number ? number : 2;
        return json(
                Map.of(
                        "cost",
                        bottles
                                * (FakeShop.text(query, "postalCode").startsWith("63")
                                        ? 6_000
                                        : 3_000)));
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
        order.remove("contentsChangedAt");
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

    private Mono<ServerResponse> deliver(Map<String, Object> order) {
        return "SHIPPING".equals(order.get("status"))
                ? json(shop.change(order, "DELIVERED", null))
                : problem(HttpStatus.CONFLICT, "WRONG_STATUS");
    }

    private Mono<ServerResponse> box(ServerRequest request) {
        var order = order(request);
        var others =
                shop.orders.values().stream()
                        .filter(it ->
                                !it.get("id").equals(order.get("id"))
                                        && order.get("boxId").equals(it.get("boxId")))
                        .collect(
                                Collectors.partitioningBy(
                                        it -> it.get("status").equals(order.get("status"))));
        boolean isFull = 1 + others.get(true).size() + others.get(false).size() >= BOX_ORDERS_MAX;
        return json(
                Map.of("together", others.get(true), "apart", others.get(false), "full", isFull));
    }

    private Mono<ServerResponse> addToBox(ServerRequest request) {
        var order = order(request);
        return request.bodyToMono(OBJECT)
                .flatMap(body -> {
                    var first = shop.orders.get(body.get("orderId"));
                    first.put("boxId", first.get("id"));
                    order.putAll(
                            Map.of(
                                    "boxId",
                                    first.get("id"),
                                    "fulfilment",
                                    first.get("fulfilment"),
                                    "deliveryCost",
                                    0,
                                    "total",
                                    order.get("subtotal")));
                    return json(order);
                });
    }

    private Mono<ServerResponse> withdraw(ServerRequest request) {
        return request.bodyToMono(OBJECT)
                .flatMap(body -> {
                    var withdrawal = new HashMap<>(body);
                    withdrawal.putAll(
                            Map.of(
                                    "id",
                                    request.pathVariable("id"),
                                    "orderId",
                                    request.pathVariable("id"),
                                    "name",
                                    "Almaviva",
                                    "status",
                                    "REQUESTED",
                                    "refundedInAdvance",
                                    false,
                                    "deduction",
                                    0,
                                    "requestedAt",
                                    Instant.now().toString()));
                    withdrawals.add(withdrawal);
                    return ServerResponse.status(HttpStatus.CREATED).bodyValue(withdrawal);
                });
    }

    private Mono<ServerResponse> quote(ServerRequest request) {
        // The return in console.json has no order of its own.
        var order =
                shop.orders.getOrDefault(request.pathVariable("id"), shop.orders.get("SHIPPING"));
        var line = FakeShop.list(order, "lines").getFirst();
        long discount = number(order, "discount");
        return request.bodyToMono(OBJECT)
                .flatMap(body -> {
                    long units = number(FakeShop.list(body, "lines").getFirst(), "quantity");
                    long share = discount * units / number(line, "quantity");
                    long lost =
                            atCouponMinimum.contains(request.pathVariable("id"))
                                            && "CHANGED_MIND"
                                                    .equals(
                                                            body.getOrDefault(
                                                                    "returnReason", "CHANGED_MIND"))
                                    ? discount - share
                                    : 0;
                    // The rest of a box always loses its free delivery.
                    long delivery = order.containsKey("boxId") ? 3_000 : 0;
                    long less = number(line, "unitPrice") * units - share - lost - delivery;
                    return json(
                            Map.of(
                                    "refund",
                                    less,
                                    "total",
                                    number(order, "total") - less,
                                    "discountLost",
                                    lost,
                                    "deliveryCostAdded",
                                    delivery,
                                    "shortfall",
                                    0));
                });
    }

    private static long number(Map<String, Object> object, String name) {
        return ((Number) object.get(name)).longValue();
    }

    private Map<String, Object> order(ServerRequest request) {
        return shop.orders.get(request.pathVariable("id"));
    }
}
