package com.winemall.pages;

import static com.winemall.pages.FakeShop.OBJECT;
import static com.winemall.pages.FakeShop.json;
import static com.winemall.pages.FakeShop.pageOf;

import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;

import reactor.core.publisher.Mono;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One allocation of the [FakeShop]: six bottles of Almaviva. Addresses at example.com have
/// accounts.
final class FakeAllocations {

    static final String ID = "018f0000-0000-7000-8000-00000000a110";

    private static final String EVENT = "/api/events/" + ID;
    private static final String ENDS_AT = "2099-12-04T09:00:00Z";

    /// The bodies of the requests that change something.
    final List<Object> received = new CopyOnWriteArrayList<>();

    /// What the logged-in customer was offered.
    final List<Map<String, Object>> own = new CopyOnWriteArrayList<>();

    private volatile List<Map<String, Object>> list = List.of();

    /// The merchant's words. They are empty until the allocation is called off.
    private volatile String calledOff = "";

    /// The allocation has six bottles of each.
    volatile List<String> wines = List.of(FakeShop.ALMAVIVA);

    void open() {
        wines = List.of(FakeShop.ALMAVIVA);
        calledOff = "";
        received.clear();
        own.clear();
        list = List.of();
    }

    void offer(int bottles) {
        var offer = share(bottles);
        offer.putAll(
                Map.of(
                        "eventId",
                        ID,
                        "name",
                        "Spring",
                        "productId",
                        FakeShop.ALMAVIVA,
                        "price",
                        250_000,
                        "endsAt",
                        ENDS_AT,
                        "status",
                        "OPEN"));
        own.add(offer);
    }

    private static Map<String, Object> share(Object bottles) {
        return new ConcurrentHashMap<>(
                Map.of(
                        "quantity",
                        bottles,
                        "taken",
                        0,
                        "declined",
                        false,
                        "wished",
                        0,
                        "granted",
                        0,
                        "given",
                        0,
                        "orders",
                        List.of()));
    }

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .GET("/api/allocations/me", _ -> json(own))
                .POST(
                        EVENT + "/entries",
                        request ->
                                note(
                                        request,
                                        201,
                                        Map.of("outcome", "ADMITTED", "orderId", FakeShop.UNPAID)))
                .DELETE(EVENT + "/entries/me", _ -> decline())
                .GET(EVENT, _ -> json(event()))
                .DELETE(EVENT, _ -> delete())
                .POST(EVENT + "/cancellation", this::callOff)
                .GET(EVENT + "/cancellation", _ -> json(callOffProgress()))
                .GET("/api/allocations", _ -> json(pageOf(List.of(allocation()), 0, 25)))
                .GET("/api/allocations/" + ID, _ -> json(allocation()))
                .GET(EVENT + "/allocations", _ -> json(list))
                .PUT(EVENT + "/allocations", this::replace)
                .POST(
                        EVENT + "/allocations/columns",
                        _ ->
                                wines.size() == 1
                                        ? FakeColumns.of("email", "quantity")
                                        : FakeColumns.of("email", "quantity", "quantity2"))
                .POST(EVENT + "/allocations/preview", FakeAllocations::preview)
                .GET(
                        EVENT + "/allocations/suggestion",
                        _ ->
                                json(
                                        Map.of(
                                                "rule",
                                                "",
                                                "rows",
                                                List.of(
                                                        Map.of(
                                                                "email",
                                                                "kim@example.com",
                                                                "name",
                                                                "kim",
                                                                "quantity",
                                                                6,
                                                                "quantities",
                                                                List.of(6),
                                                                "spent",
                                                                900_000)))))
                .POST(
                        EVENT + "/allocations/grants",
                        request ->
                                note(
                                        request,
                                        201,
                                        Map.of(
                                                "orderId",
                                                FakeShop.UNPAID,
                                                "quantity",
                                                1,
                                                "paid",
                                                false)))
                .GET(
                        EVENT + "/allocations/log",
                        _ ->
                                json(
                                        pageOf(
                                                List.of(
                                                        Map.of(
                                                                "number",
                                                                1,
                                                                "at",
                                                                "2099-11-27T09:00:00Z",
                                                                "action",
                                                                "ALLOTTED",
                                                                "quantity",
                                                                6)),
                                                0,
                                                20)))
                .build();
    }

    private Mono<ServerResponse> note(ServerRequest request, int status, Object answer) {
        return request.bodyToMono(OBJECT)
                .doOnNext(received::add)
                .then(ServerResponse.status(status).bodyValue(answer));
    }

    private Mono<ServerResponse> delete() {
        received.add("deleted");
        return ServerResponse.noContent().build();
    }

    private Mono<ServerResponse> decline() {
        own.getFirst().put("declined", true);
        return ServerResponse.noContent().build();
    }

    private Mono<ServerResponse> callOff(ServerRequest request) {
        return request.bodyToMono(OBJECT)
                .flatMap(body -> {
                    received.add(body);
                    calledOff = FakeShop.text(body, "message");
                    own.forEach(offer ->
                            offer.putAll(Map.of("status", status(), "calledOff", calledOff)));
                    return json(callOffProgress());
                });
    }

    Map<String, Object> callOffProgress() {
        return Map.of(
                "message",
                calledOff,
                "requestedAt",
                Instant.now().toString(),
                "finished",
                true,
                "told",
                2,
                "open",
                0,
                "cancelled",
                1,
                "sent",
                List.of());
    }

    private String status() {
        return calledOff.isEmpty() ? "OPEN" : "CLOSED";
    }

    /// The allocation as a sale event.
    private Map<String, Object> event() {
        Map<String, Object> event = new HashMap<>(allocation());
        event.remove("leftover");
        event.remove("totals");
        event.remove("items");
        event.putAll(
                Map.of(
                        "kind", "ALLOCATION",
                        "now", Instant.now().toString(),
                        "price", 250_000,
                        "perCustomer", 6,
                        "remaining", 6,
                        "waiting", 0,
                        "waitingLine", false));
        if (!calledOff.isEmpty()) {
            event.put("calledOff", calledOff);
        }
        return event;
    }

    private Map<String, Object> allocation() {
        var items = IntStream.range(0, wines.size()).mapToObj(this::item).toList();
        var allocation = new HashMap<>(items.getFirst());
        allocation.putAll(
                Map.of(
                        "id",
                        ID,
                        "name",
                        "Spring",
                        "startsAt",
                        "2099-11-27T09:00:00Z",
                        "endsAt",
                        ENDS_AT,
                        "items",
                        items));
        return allocation;
    }

    private Map<String, Object> item(int index) {
        int listed =
                list.stream()
                        .mapToInt(
                                row -> (int) FakeShop.list(row, "items").get(index).get("quantity"))
                        .sum();
        var totals =
                Map.of(
                        "customers",
                        list.size(),
                        "listed",
                        listed,
                        "taken",
                        0,
                        "wished",
                        0,
                        "granted",
                        0,
                        "given",
                        0,
                        "paid",
                        0,
                        "free",
                        6 - listed);
        return Map.of(
                "productId",
                wines.get(index),
                "quantity",
                6,
                "leftover",
                Map.of("to", "STAFF"),
                "status",
                status(),
                "totals",
                totals);
    }

    private Mono<ServerResponse> replace(ServerRequest request) {
        return request.bodyToMono(String.class)
                .map(file -> file.lines().map(FakeAllocations::row).toList())
                .flatMap(rows -> {
                    received.add(rows);
                    list = rows.stream().map(FakeAllocations::listed).toList();
                    return json(allocation());
                });
    }

    private static Map<String, Object> row(String line) {
        var cells = line.split("\t", -1);
        var quantities = quantities(cells);
        return quantities.size() == 1
                ? Map.of("email", cells[0], "quantity", quantities.getFirst())
                : Map.of("email", cells[0], "quantities", quantities);
    }

    private static List<Integer> quantities(String[] cells) {
        return Stream.of(cells)
                .skip(1)
                .filter(it -> it.matches("\\d+"))
                .map(Integer::valueOf)
                .toList();
    }

    private static Map<String, Object> listed(Map<String, Object> row) {
        List<?> quantities =
                row.get("quantities") instanceof List<?> all ? all : List.of(row.get("quantity"));
        var share = share(quantities.getFirst());
        share.put("items", quantities.stream().map(FakeAllocations::share).toList());
        share.putAll(member(FakeShop.text(row, "email")));
        return share;
    }

    private static Map<String, Object> member(String email) {
        return Map.of("customerId", email, "email", email, "name", email.replaceFirst("@.*", ""));
    }

    private static Mono<ServerResponse> preview(ServerRequest request) {
        return request.bodyToMono(String.class)
                .flatMap(file -> {
                    List<Map<String, Object>> rows = new ArrayList<>();
                    for (var line : file.lines().filter(it -> it.contains("@")).toList()) {
                        var cells = line.split(line.contains("\t") ? "\t" : ",", -1);
                        var row =
                                new HashMap<>(
                                        cells[0].endsWith("@example.com")
                                                ? member(cells[0])
                                                : Map.<String, Object>of(
                                                        "email", cells[0], "fault", "NO_MEMBER"));
                        row.putAll(
                                Map.of(
                                        "row",
                                        rows.size() + 1,
                                        "quantities",
                                        quantities(cells),
                                        "quantity",
                                        Integer.valueOf(cells[1])));
                        rows.add(row);
                    }
                    return json(Map.of("rows", rows));
                });
    }
}
