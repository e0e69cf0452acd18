package com.winemall.pages;

import static com.winemall.pages.FakeShop.OBJECT;
import static com.winemall.pages.FakeShop.json;
import static com.winemall.pages.FakeShop.problem;

import com.winemall.contracts.WayToPay;
import com.winemall.settings.BankAccount;

import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;

import reactor.core.publisher.Mono;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/// The payments at pick-up and by transfer of the [FakeShop].
final class FakeDirectPayments {

    static final BankAccount ACCOUNT =
            new BankAccount("Hana Bank", "123-456789-01", "WineMall Ltd");

    volatile List<WayToPay> offered = List.of();

    /// The number of hand-overs that record their money and answer that the bottles are not
    /// confirmed yet.
    final AtomicInteger unconfirmed = new AtomicInteger();

    private final FakeShop shop;

    FakeDirectPayments(FakeShop shop) {
        this.shop = shop;
    }

    void open() {
        offered = List.of(WayToPay.PROVIDER);
        unconfirmed.set(0);
    }

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .GET(
                        "/api/orders/{id}/ways-to-pay",
                        _ ->
                                json(
                                        Map.of(
                                                "account",
                                                ACCOUNT,
                                                "ways",
                                                offered.stream()
                                                        .map(FakeDirectPayments::withTime)
                                                        .toList())))
                .PUT(
                        "/api/orders/{id}/way-to-pay",
                        request ->
                                request.bodyToMono(OBJECT)
                                        .flatMap(body -> json(choose(orderOf(request), body))))
                .POST(
                        "/api/orders/{id}/money-entries",
                        request ->
                                request.bodyToMono(OBJECT)
                                        .flatMap(body ->
                                                isAcceptable(orderOf(request), body)
                                                        ? json(record(orderOf(request), body))
                                                        : problem(
                                                                HttpStatus.CONFLICT,
                                                                "AMOUNT_DIFFERS")))
                .DELETE("/api/orders/{id}/money-entries/{entryId}", this::withdraw)
                .GET(
                        "/api/direct-payments",
                        request ->
                                json(
                                        FakeShop.pageOf(
                                                shop.orders.values().stream()
                                                        .filter(order -> isListed(order, request))
                                                        .toList(),
                                                0,
                                                20)))
                .build();
    }

    Map<String, Object> choose(Map<String, Object> order, Map<String, Object> choice) {
        order.compute("fulfilment", (_, before) -> choice.getOrDefault("fulfilment", before));
        order.put("confirmedAge", 19);
        order.put("paymentDueAt", "2099-12-04T05:00:00Z");
        order.put("pickupCode", "654321");
        order.put(
                "directPayment",
                new ConcurrentHashMap<>(
                        Map.of("way", choice.get("way"), "entries", new CopyOnWriteArrayList<>())));
        return balance(order);
    }

    Map<String, Object> record(Map<String, Object> order, Map<String, Object> body) {
        if (entriesOf(order).stream().noneMatch(it -> it.get("id").equals(body.get("id")))) {
            var entry = new ConcurrentHashMap<>(body);
            entry.remove("acceptDifference");
            entry.putIfAbsent("kind", "RECEIVED");
            entry.putAll(Map.of("by", "Lee Jun", "at", Instant.now().toString()));
            entriesOf(order).add(entry);
        }
        return balance(order);
    }

    static List<Map<String, Object>> entriesOf(Map<String, Object> order) {
        return FakeShop.list(part(order, "directPayment"), "entries");
    }

    /// Derives what is missing or too much from the entries and the status.
    Map<String, Object> balance(Map<String, Object> order) {
        long received =
                entriesOf(order).stream()
                        .filter(it -> !it.containsKey("withdrawnBy"))
                        .mapToLong(it ->
                                number(it, "amount") * (it.get("kind").equals("RECEIVED") ? 1 : -1))
                        .sum();
        long open = (order.containsKey("reason") ? 0 : number(order, "total")) - received;
        part(order, "directPayment")
                .putAll(
                        Map.of(
                                "received",
                                received,
                                "missing",
                                Math.max(0, open),
                                "surplus",
                                Math.max(0, -open)));
        if (open <= 0) {
            order.replace("status", "NOTPAYED", "PREPARING");
        }
        boolean isHeld = open > 0 && order.get("status").equals("PREPARING");
        order.compute("hold", (_, _) -> isHeld ? "UNPAID" : null);
        order.put("updatedAt", Instant.now().toString());
        return order;
    }

    Mono<ServerResponse> handOver(Map<String, Object> order, Map<String, Object> body) {
        record(order, part(body, "payment"));
        return unconfirmed.getAndDecrement() > 0
                ? problem(HttpStatus.SERVICE_UNAVAILABLE, "SERVICE_UNAVAILABLE")
                : json(shop.change(order, "COLLECTED", null));
    }

    private Mono<ServerResponse> withdraw(ServerRequest request) {
        var order = orderOf(request);
        entriesOf(order).stream()
                .filter(it -> it.get("id").equals(request.pathVariable("entryId")))
                .forEach(it -> it.put("withdrawnBy", "Lee Jun"));
        return json(balance(order));
    }

    private static boolean isAcceptable(Map<String, Object> order, Map<String, Object> entry) {
        return entry.get("kind").equals("GIVEN_BACK")
                || entry.get("acceptDifference").equals(true)
                || number(entry, "amount") == number(part(order, "directPayment"), "missing");
    }

    private static boolean isListed(Map<String, Object> order, ServerRequest request) {
        var payment = part(order, "directPayment");
        return payment != null
                && request.queryParam("way").stream().allMatch(payment.get("way")::equals)
                && switch (request.queryParam("state").orElseThrow()) {
                    case "AWAITED" -> order.get("status").equals("NOTPAYED");
                    case "MISSING" -> order.containsKey("hold");
                    default -> number(payment, "surplus") > 0;
                };
    }

    private static Map<String, Object> withTime(WayToPay way) {
        return way == WayToPay.PROVIDER
                ? Map.of("way", way)
                : Map.of("way", way, "within", "PT72H");
    }

    private Map<String, Object> orderOf(ServerRequest request) {
        return shop.orders.get(request.pathVariable("id"));
    }

    private static long number(Map<String, Object> object, String field) {
        return ((Number) object.get(field)).longValue();
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> part(Map<String, Object> object, String field) {
        return (Map<String, Object>) object.get(field);
    }
}
