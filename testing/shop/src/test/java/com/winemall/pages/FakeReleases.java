package com.winemall.pages;

import static com.winemall.pages.FakeShop.OBJECT;
import static com.winemall.pages.FakeShop.found;
import static com.winemall.pages.FakeShop.json;
import static com.winemall.pages.FakeShop.pageOf;
import static com.winemall.pages.FakeShop.problem;
import static com.winemall.pages.FakeShop.text;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;

import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;

import reactor.core.publisher.Mono;

import tools.jackson.databind.json.JsonMapper;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// The API of sale events.
final class FakeReleases {

    static final String CUSTOMER = "a-customer";

    /// A customer who has a lot and no admission.
    private static final String LOSER = "a-loser";

    private static final ECKey KEY = newKey();
    private static final int LOG_LINES = 40;
    private static final String SECRET = "the secret of the lottery";
    private static final Map<String, String> ADDRESS =
            Map.of(
                    "recipient", "Kim",
                    "phone", "010-1234-5678",
                    "line1", "1 Test Street",
                    "postalCode", "04524",
                    "country", "KR");

    final Map<String, Map<String, Object>> events = new ConcurrentHashMap<>();

    /// The customer's entries, by event.
    final Map<String, Map<String, Object>> entries = new ConcurrentHashMap<>();

    /// The body of the last entry that was decided, by event.
    final Map<String, Map<String, Object>> wanted = new ConcurrentHashMap<>();

    /// How many more bottles the customer would like, by event.
    final Map<String, Object> wishes = new ConcurrentHashMap<>();

    /// The orders that share a phone number, which every reviewed release lists as one group.
    final List<Map<String, Object>> related = new CopyOnWriteArrayList<>();

    /// Number of requests that are sent to the waiting room first.
    final AtomicInteger waitingRoom = new AtomicInteger();

    final AtomicInteger requests = new AtomicInteger();

    /// Number of requests for an event.
    final AtomicInteger looks = new AtomicInteger();

    private final FakeShop shop;

    FakeReleases(FakeShop shop) {
        this.shop = shop;
    }

    /// @param startsIn negative for one that has begun
    Map<String, Object> add(String id, Map<String, Object> wine, Duration startsIn) {
        var start = Instant.now().plus(startsIn);
        Map<String, Object> event = new ConcurrentHashMap<>();
        event.putAll(
                Map.of(
                        "id",
                        id,
                        "name",
                        "Release of " + wine.get("name"),
                        "productId",
                        wine.get("id"),
                        "price",
                        wine.get("price"),
                        "quantity",
                        60,
                        "remaining",
                        60,
                        "startsAt",
                        start.toString(),
                        "endsAt",
                        start.plus(Duration.ofHours(6)).toString(),
                        "perCustomer",
                        1,
                        "waitingLine",
                        true));
        event.put("waiting", 0);
        event.put("lotteryHash", sha256(SECRET));
        event.put("now", Instant.now().toString());
        event.put("status", startsIn.isNegative() ? "OPEN" : "SCHEDULED");
        events.put(id, event);
        return event;
    }

    /// Moves the start of a release to three seconds from now, together with its first tier and the
    /// customer's draw. A test can thus take its time for the steps before the start.
    void startSoon(String id) {
        var start = Instant.now().plusSeconds(3).toString();
        var event = events.get(id);
        if (event.containsKey("tiers")) {
            var tiers = new ArrayList<>(FakeShop.list(event, "tiers"));
            tiers.set(0, with(tiers.getFirst(), "opensAt", start));
            event.put("tiers", tiers);
        }
        event.put("startsAt", start);
        entries.computeIfPresent(id, (_, entry) -> with(entry, "drawAt", start));
    }

    private static Map<String, Object> with(
            Map<String, Object> object, String field, Object value) {
        var changed = new HashMap<>(object);
        changed.put(field, value);
        return changed;
    }

    /// Holds one of the shop's orders for review.
    void hold(String order, String customer) {
        related.add(
                new ConcurrentHashMap<>(
                        Map.of(
                                "id", order,
                                "customerId", UUID.randomUUID().toString(),
                                "name", customer,
                                "quantity", 2,
                                "address", ADDRESS)));
    }

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .GET(
                        "/api/events/receipt-keys",
                        _ -> json(new JWKSet(KEY.toPublicJWK()).toString()))
                .GET("/api/events", _ -> json(pageOf(List.copyOf(events.values()), 0, 20)))
                .GET("/api/events/{id}", this::look)
                .DELETE("/api/events/{id}", request -> delete(request.pathVariable("id")))
                .POST("/api/events/{id}/write-offs", request -> found(events, request))
                .GET("/api/events/{id}/entries/me", this::mine)
                .DELETE("/api/events/{id}/entries/me", this::leave)
                .POST("/api/events/{id}/entries", this::enter)
                .GET("/api/events/{id}/wishes/me", this::wish)
                .PUT("/api/events/{id}/wishes/me", this::changeWish)
                .DELETE("/api/events/{id}/wishes/me", this::withdrawWish)
                .GET("/api/events/{id}/statistics", _ -> json(statistics()))
                .GET("/api/events/{id}/admissions", FakeReleases::admissions)
                .GET("/api/events/{id}/lots", FakeReleases::lots)
                .GET(
                        "/api/events/{id}/lots/me",
                        request ->
                                json(
                                        Map.of(
                                                "receipt",
                                                lotReceipt(request.pathVariable("id"), LOSER))))
                .GET("/api/events/{id}/reviews", _ -> json(reviews()))
                .POST("/api/orders/{id}/clearance", request -> clear(request.pathVariable("id")))
                .build();
    }

    private List<Map<String, Object>> reviews() {
        var orders = related.stream().map(this::withStatus).toList();
        return orders.isEmpty()
                ? List.of()
                : List.of(Map.of("shared", List.of("PHONE"), "orders", orders));
    }

    private Map<String, Object> withStatus(Map<String, Object> order) {
        var status = text(shop.orders.get(text(order, "id")), "status");
        Map<String, Object> reviewed = new HashMap<>(order);
        reviewed.put("status", status);
        reviewed.put("held", !status.equals("CANCELLED") && !order.containsKey("clearedBy"));
        return reviewed;
    }

    private Mono<ServerResponse> clear(String id) {
        related.stream()
                .filter(order -> order.get("id").equals(id))
                .forEach(order -> order.put("clearedBy", "Kim Seoyeon"));
        return ServerResponse.noContent().build();
    }

    private Mono<ServerResponse> delete(String id) {
        if (!events.get(id).get("status").equals("SCHEDULED")) {
            return problem(HttpStatus.CONFLICT, "EVENT_HAS_CUSTOMERS");
        }
        events.remove(id);
        return ServerResponse.noContent().build();
    }

    private Mono<ServerResponse> look(ServerRequest request) {
        looks.incrementAndGet();
        return found(events, request);
    }

    private Mono<ServerResponse> enter(ServerRequest request) {
        requests.incrementAndGet();
        var id = request.pathVariable("id");
        var event = events.get(id);
        if (Instant.now().isBefore(Instant.parse(text(event, "startsAt")))) {
            if (event.containsKey("safeguards")) {
                var entry =
                        Map.of(
                                "outcome",
                                "IN_LOTTERY",
                                "drawAt",
                                event.get("startsAt"),
                                "lotReceipt",
                                lotReceipt(id, CUSTOMER));
                entries.put(id, entry);
                return ServerResponse.accepted().bodyValue(entry);
            }
            return problem(HttpStatus.CONFLICT, "EVENT_NOT_OPEN");
        }
        return request.bodyToMono(OBJECT)
                .flatMap(body -> {
                    wanted.put(id, body);
                    var entry = place(event, (int) body.getOrDefault("quantity", 1));
                    entries.put(id, entry);
                    return ServerResponse.status(
                                    entry.containsKey("orderId")
                                            ? HttpStatus.CREATED
                                            : HttpStatus.ACCEPTED)
                            .bodyValue(entry);
                });
    }

    private Map<String, Object> place(Map<String, Object> event, int quantity) {
        if (waitingRoom.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            return Map.of(
                    "outcome", "QUEUED", "position", 312, "ticket", "ticket", "retryAfter", 2);
        }
        if (event.get("remaining").equals(0)) {
            return Map.of("outcome", "WAITING", "position", 7);
        }
        long amount = quantity * ((Number) event.get("price")).longValue();
        var line =
                Map.<String, Object>of(
                        "productId",
                        event.get("productId"),
                        "name",
                        event.get("name"),
                        "unitPrice",
                        event.get("price"),
                        "quantity",
                        quantity,
                        "amount",
                        amount,
                        "discount",
                        0);
        var order = shop.order(UUID.randomUUID().toString(), List.of(line), amount, 0);
        order.put("eventId", event.get("id"));
        shop.change(order, "NOTPAYED", null);
        event.merge("remaining", -quantity, (left, change) -> (int) left + (int) change);
        return Map.of(
                "outcome",
                "ADMITTED",
                "orderId",
                order.get("id"),
                "number",
                17,
                "receipt",
                receipt(text(event, "id"), 17));
    }

    private Mono<ServerResponse> mine(ServerRequest request) {
        var entry = entries.get(request.pathVariable("id"));
        return entry == null ? problem(HttpStatus.NOT_FOUND, "ENTRY_NOT_FOUND") : json(entry);
    }

    private Mono<ServerResponse> leave(ServerRequest request) {
        entries.remove(request.pathVariable("id"));
        return ServerResponse.noContent().build();
    }

    private Mono<ServerResponse> wish(ServerRequest request) {
        return json(Map.of("quantity", wishes.getOrDefault(request.pathVariable("id"), 0)));
    }

    private Mono<ServerResponse> changeWish(ServerRequest request) {
        return request.bodyToMono(OBJECT)
                .flatMap(body -> {
                    wishes.put(request.pathVariable("id"), body.get("quantity"));
                    return json(body);
                });
    }

    private Mono<ServerResponse> withdrawWish(ServerRequest request) {
        wishes.put(request.pathVariable("id"), 0);
        return ServerResponse.noContent().build();
    }

    private static Map<String, Object> statistics() {
        var start = Instant.parse("2026-12-04T05:00:00Z");
        var people = List.of(1480, 1150, 860, 380, 210, 130, 90, 60, 45, 30, 22, 17);
        List<Map<String, Object>> series = new ArrayList<>();
        for (int i = 0; i < people.size(); i++) {
            series.add(Map.of("at", start.plusSeconds(i), "requests", people.get(i)));
        }
        series.set(0, Map.of("at", start, "requests", 1480, "admitted", 60, "soldOut", 1420));
        return Map.of("requests", 4474, "admitted", 71, "paid", 48, "series", series);
    }

    // A receipt as described in docs/admission-log.md.

    static String receipt(String event, int number) {
        return receipt(event, number, 1);
    }

    static String receipt(String event, int number, int units) {
        var claims =
                Map.of(
                        "pool",
                        event,
                        "sub",
                        CUSTOMER,
                        "number",
                        number,
                        "units",
                        units,
                        "lotteryHash",
                        sha256(SECRET),
                        "admittedAt",
                        arrival(number),
                        "arrivedAt",
                        arrival(number));
        return signed(claims);
    }

    static String lotReceipt(String event, String customer) {
        return signed(
                Map.of(
                        "pool",
                        event,
                        "sub",
                        customer,
                        "units",
                        1,
                        "drawAt",
                        arrival(0),
                        "lotteryHash",
                        sha256(SECRET)));
    }

    private static String signed(Map<String, ?> claims) {
        var header = new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(KEY.getKeyID()).build();
        var receipt =
                new JWSObject(header, new Payload(JsonMapper.shared().writeValueAsString(claims)));
        try {
            receipt.sign(new ECDSASigner(KEY));
        } catch (JOSEException e) {
            throw new IllegalStateException("no receipt", e);
        }
        return receipt.serialize();
    }

    private static Mono<ServerResponse> admissions(ServerRequest request) {
        var event = request.pathVariable("id");
        List<String> lines = new ArrayList<>();
        for (int number = 1; number <= LOG_LINES; number++) {
            var person = number == 17 ? CUSTOMER : "customer " + number;
            lines.add(
                    "\"number\":%d,\"person\":\"%s\",\"units\":1,\"arrivedAt\":\"%s\",\"admittedAt\":\"%<s\""
                            .formatted(number, sha256(event + ":" + person), arrival(number)));
        }
        return log(event, "admitted", lines);
    }

    private static Mono<ServerResponse> lots(ServerRequest request) {
        var event = request.pathVariable("id");
        var line = "\"person\":\"%s\",\"drawAt\":\"%s\",\"units\":1,\"state\":\"DRAWN\"";
        return log(
                event,
                "lots",
                Stream.of(CUSTOMER, LOSER, "customer 1")
                        .map(customer -> sha256(event + ":" + customer))
                        .sorted(Comparator.comparing(person -> sha256(SECRET + ":" + person)))
                        .map(person -> line.formatted(person, arrival(0)))
                        .toList());
    }

    /// @param count the name under which the last line counts the others
    private static Mono<ServerResponse> log(String event, String count, List<String> lines) {
        var log = new StringBuilder();
        var previous = sha256(event);
        for (var fields : lines) {
            var line = "{%s,\"previous\":\"%s\"}".formatted(fields, previous);
            previous = sha256(line);
            log.append(line).append('\n');
        }
        log.append(
                "{\"pool\":\"%s\",\"%s\":%d,\"lotteryHash\":\"%s\",\"lotterySecret\":\"%s\",\"previous\":\"%s\"}\n"
                        .formatted(event, count, lines.size(), sha256(SECRET), SECRET, previous));
        return ServerResponse.ok()
                .contentType(MediaType.APPLICATION_NDJSON)
                .bodyValue(log.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static String arrival(int number) {
        return Instant.parse("2026-12-04T05:00:00Z").plusMillis(13L * number).toString();
    }

    private static String sha256(String words) {
        try {
            var digest = MessageDigest.getInstance("SHA-256");
            return HexFormat.of().formatHex(digest.digest(words.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static ECKey newKey() {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID("receipts").generate();
        } catch (JOSEException e) {
            throw new IllegalStateException("no key", e);
        }
    }
}
