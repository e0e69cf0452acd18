package com.winemall.pages;

import static com.winemall.pages.FakeShop.OBJECT;
import static com.winemall.pages.FakeShop.list;
import static com.winemall.pages.FakeShop.problem;
import static com.winemall.pages.FakeShop.text;

import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;

import reactor.core.publisher.Mono;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// A release, a ballot and an allocation of the same six wines. The first wine costs 100,000 won,
/// and each further one 100,000 more. Three bottles are both the limit of a wine and the minimum.
final class FakeOffers {

    static final String RELEASE = "six-wines";
    static final String BALLOT = "six-draws";
    static final List<String> WINES =
            Stream.of(14, 13, 10, 7, 5, 11)
                    .map("018f0000-0000-7000-8000-%012d"::formatted)
                    .toList();

    private static final int MINIMUM = 3;

    private final FakeShop shop;

    FakeOffers(FakeShop shop) {
        this.shop = shop;
    }

    /// @param startsIn negative for one that has begun
    Map<String, Object> add(String id, Duration startsIn) {
        var event = shop.releases.add(id, shop.wines.get(WINES.getFirst()), startsIn);
        var terms =
                Map.of(
                        "quantity",
                        60,
                        "remaining",
                        60,
                        "waiting",
                        0,
                        "perCustomer",
                        3,
                        "status",
                        event.get("status"));
        event.putAll(
                Map.of(
                        "name",
                        "The winter cellar",
                        "minimumBottles",
                        MINIMUM,
                        "items",
                        items(terms)));
        return event;
    }

    /// Adds the ballot, or moves it to another stage.
    void ballot(String stage) {
        var event =
                shop.releases.events.containsKey(BALLOT)
                        ? shop.releases.events.get(BALLOT)
                        : add(BALLOT, Duration.ofHours(-1));
        var until = Instant.now().plus(Duration.ofHours(2));
        var ballot =
                Map.of(
                        "stage",
                        stage,
                        "entries",
                        1204,
                        "winsMax",
                        2,
                        "entriesUntil",
                        until,
                        "listClosesAt",
                        until,
                        "drawAt",
                        until.plus(Duration.ofHours(1)));
        event.putAll(
                Map.of(
                        "kind",
                        "BALLOT",
                        "waitingLine",
                        false,
                        "paymentWindow",
                        "PT24H",
                        "ballot",
                        ballot));
    }

    /// Offers the customer two bottles of each wine.
    void allocate() {
        shop.allocations.offer(2);
        var allocation = shop.allocations.own.getFirst();
        var share = new HashMap<>(allocation);
        share.keySet().removeAll(List.of("eventId", "name", "endsAt", "items"));
        allocation.putAll(Map.of("minimumBottles", MINIMUM, "items", items(share)));
    }

    /// Gives the customer's lot a place for the first two wines, and this many bottles of the
    /// first.
    void draw(int won) {
        Map<String, Object> entry = new HashMap<>(Map.of("outcome", "WAITING"));
        entry.put(
                "items",
                List.of(
                        Map.of("productId", WINES.get(0), "quantity", 2, "place", 31, "won", won),
                        Map.of("productId", WINES.get(1), "quantity", 1, "place", 802, "won", 0)));
        if (won > 0) {
            entry.putAll(
                    Map.of(
                            "outcome",
                            "ADMITTED",
                            "orderId",
                            order(BALLOT, List.of(units(0, won)))));
        }
        shop.releases.entries.put(BALLOT, entry);
        ballot("DRAWN");
    }

    static Map<String, Object> units(int wine, int quantity) {
        return Map.of("productId", WINES.get(wine), "quantity", quantity);
    }

    Map<String, Object> item(int wine) {
        return list(shop.releases.events.get(RELEASE), "items").get(wine);
    }

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .POST(
                        "/api/events/" + RELEASE + "/entries",
                        request -> request.bodyToMono(OBJECT).flatMap(this::admit))
                .POST(
                        "/api/events/" + BALLOT + "/entries",
                        request -> request.bodyToMono(OBJECT).flatMap(this::enter))
                .build();
    }

    private Mono<ServerResponse> admit(Map<String, Object> body) {
        shop.releases.wanted.put(RELEASE, body);
        List<Map<String, Object>> got = new ArrayList<>();
        List<Map<String, Object>> queued = new ArrayList<>();
        for (var asked : list(body, "items")) {
            int wine = WINES.indexOf(text(asked, "productId"));
            int quantity = Math.min((int) asked.get("quantity"), (int) item(wine).get("remaining"));
            if (quantity > 0) {
                got.add(units(wine, quantity));
            } else {
                queued.add(Map.of("productId", WINES.get(wine), "quantity", 0, "position", 7));
            }
        }
        if (body.get("acceptsFewer").equals(false) && !got.equals(body.get("items"))) {
            return problem(HttpStatus.CONFLICT, "SOLD_OUT");
        }
        Map<String, Object> entry =
                Map.of(
                        "outcome",
                        "ADMITTED",
                        "orderId",
                        order(RELEASE, got),
                        "number",
                        17,
                        "receipt",
                        FakeReleases.receipt(RELEASE, 17),
                        "items",
                        Stream.concat(got.stream(), queued.stream()).toList());
        shop.releases.entries.put(RELEASE, entry);
        return ServerResponse.status(HttpStatus.CREATED).bodyValue(entry);
    }

    private Mono<ServerResponse> enter(Map<String, Object> body) {
        var entry = new HashMap<>(body);
        entry.put("outcome", "IN_LOTTERY");
        shop.releases.entries.put(BALLOT, entry);
        return ServerResponse.accepted().bodyValue(entry);
    }

    private String order(String event, List<Map<String, Object>> got) {
        List<Map<String, Object>> lines = new ArrayList<>();
        long total = 0;
        for (var units : got) {
            var wine = text(units, "productId");
            long amount = priceOf(wine) * (int) units.get("quantity");
            var line = new HashMap<>(units);
            line.putAll(
                    Map.of(
                            "name",
                            shop.wines.get(wine).get("title"),
                            "unitPrice",
                            priceOf(wine),
                            "amount",
                            amount,
                            "discount",
                            0));
            lines.add(line);
            total += amount;
        }
        var order = shop.order(UUID.randomUUID().toString(), lines, total, 0);
        order.putAll(Map.of("eventId", event, "minimumBottles", MINIMUM));
        shop.change(order, "NOTPAYED", null);
        return text(order, "id");
    }

    private static List<Map<String, Object>> items(Map<String, Object> terms) {
        List<Map<String, Object>> items = new ArrayList<>();
        for (var wine : WINES) {
            var item = new ConcurrentHashMap<>(terms);
            item.putAll(Map.of("productId", wine, "price", priceOf(wine)));
            items.add(item);
        }
        return items;
    }

    private static long priceOf(String wine) {
        return 100_000L * (WINES.indexOf(wine) + 1);
    }
}
