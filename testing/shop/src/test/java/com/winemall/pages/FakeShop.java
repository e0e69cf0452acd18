package com.winemall.pages;

import static org.springframework.http.HttpStatus.BAD_REQUEST;
import static org.springframework.http.HttpStatus.CONFLICT;
import static org.springframework.http.HttpStatus.CREATED;
import static org.springframework.http.HttpStatus.FORBIDDEN;
import static org.springframework.http.HttpStatus.NOT_FOUND;
import static org.springframework.http.HttpStatus.PAYMENT_REQUIRED;
import static org.springframework.http.HttpStatus.SERVICE_UNAVAILABLE;
import static org.springframework.http.HttpStatus.UNAUTHORIZED;

import com.winemall.gateway.FakeFeed;
import com.winemall.gateway.Tokens;
import com.winemall.test.CallRoles;

import org.jspecify.annotations.Nullable;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseCookie;
import org.springframework.http.server.reactive.ReactorHttpHandlerAdapter;
import org.springframework.web.reactive.function.server.HandlerFunction;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;

import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// The API that the pages use, with a small shop that tests can change.
final class FakeShop {

    static final String PASSWORD = "a long secret";
    static final String ALMAVIVA = "018f0000-0000-7000-8000-000000000001";
    static final String SOLD_OUT = "018f0000-0000-7000-8000-000000000006";

    /// All its bottles are in the release `sold-out`.
    static final String IN_A_RELEASE = "018f0000-0000-7000-8000-000000000004";

    /// An order that is to be paid; the others have their status as id.
    static final String UNPAID = "018f0000-0000-7000-8000-00007f50d1a6";

    private static final List<String> SERVICES =
            List.of(
                    "user-service",
                    "product-service",
                    "order-service",
                    "coupon-service",
                    "order-orchestrator",
                    "notification-service");
    private static final List<String> ORDERS =
            List.of(
                    "PENDING",
                    "PENDING RESERVED",
                    "PENDING STOCK_OUT",
                    "PENDING NOTPAYED",
                    "PENDING NOTPAYED TIMEOUT",
                    "PENDING NOTPAYED PAYING",
                    "PENDING NOTPAYED PAYING PREPARING",
                    "PENDING NOTPAYED PAYING PREPARING CANCELLED",
                    "PENDING NOTPAYED PAYING PREPARING READY",
                    "PENDING NOTPAYED PAYING PREPARING SHIPPING",
                    "PENDING NOTPAYED PAYING PREPARING SHIPPING DELIVERED");
    private static final Map<String, String> REASONS =
            Map.of(
                    "STOCK_OUT", "STOCK_OUT",
                    "TIMEOUT", "PAYMENT_TIMEOUT",
                    "CANCELLED", "CUSTOMER_REQUEST");

    /// For fields that `shop/wines.json` leaves out.
    private static final Map<String, Object> WINE_DEFAULTS =
            Map.of(
                    "bottleMl",
                    750,
                    "packSize",
                    1,
                    "nonVintage",
                    false,
                    "status",
                    "PUBLISHED",
                    "featured",
                    false,
                    "forSale",
                    true,
                    "photos",
                    List.of(),
                    "pairings",
                    List.of(),
                    "scores",
                    List.of());

    private static final List<String> WINE_NULLS =
            List.of(
                    "lwin",
                    "sku",
                    "barcode",
                    "priceBefore",
                    "photo",
                    "nameKo",
                    "producerKo",
                    "descriptionKo",
                    "allergens",
                    "allergensKo",
                    "ingredients",
                    "ingredientsKo",
                    "energyKj",
                    "energyKcal",
                    "carbohydrate",
                    "sugars",
                    "tastingNote",
                    "tastingNoteKo");

    /// Created before the first login, because it takes seconds on a slow machine.
    private static final String KEYS = Tokens.publishedKeys();

    private static final JsonMapper JSON = JsonMapper.shared();
    static final ParameterizedTypeReference<Map<String, Object>> OBJECT =
            new ParameterizedTypeReference<>() {};

    final Map<String, Map<String, Object>> wines = new LinkedHashMap<>();
    final OpenApiCheck openApi = new OpenApiCheck();
    private final FakePasskeys passkeys = new FakePasskeys();
    final FakeProviders providers = new FakeProviders();
    final FakeStores stores = new FakeStores();
    final FakeDirectPayments directPayments = new FakeDirectPayments(this);
    final FakeReleases releases = new FakeReleases(this);
    final FakeOffers offers = new FakeOffers(this);
    final FakeAllocations allocations = new FakeAllocations();
    final FakeDeliveries deliveries = new FakeDeliveries(this);
    final FakeAnnouncements announcements = new FakeAnnouncements();
    final FakeRelatedEntries relatedEntries = new FakeRelatedEntries();
    final FakeConsole console = new FakeConsole();
    final FakeSettings settings = new FakeSettings();
    final FakeOffice office = new FakeOffice();
    final FakeTill till = new FakeTill();
    final FakeWebhooks webhooks = new FakeWebhooks();
    final FakeWineImports wineImports = new FakeWineImports();
    final FakeCustomers customers = new FakeCustomers();
    final FakeOpening opening = new FakeOpening();
    final FakePhotos photos = new FakePhotos(wines);
    final FakeCatalogue catalogue = new FakeCatalogue(wines);
    final Map<String, Map<String, Object>> orders = new ConcurrentHashMap<>();
    final Map<String, List<Map<String, Object>>> timelines = new ConcurrentHashMap<>();
    final List<Map<String, Object>> coupons = new CopyOnWriteArrayList<>();
    final List<Map<String, Object>> campaigns = new CopyOnWriteArrayList<>();
    final Map<String, Map<String, Object>> claims = new ConcurrentHashMap<>();
    final Set<String> subscribed = ConcurrentHashMap.newKeySet();
    final AtomicInteger refreshes = new AtomicInteger();

    /// Claims are refused before this refresh, as if the member confirmed the address only then.
    final AtomicInteger confirmedAtRefresh = new AtomicInteger();

    /// Number of accepted orders whose responses get lost.
    final AtomicInteger answersLost = new AtomicInteger();

    /// Payments with the token `tok_slow` wait until a test completes this.
    volatile CompletableFuture<Boolean> slowPaymentsEnd = new CompletableFuture<>();

    /// Lifetime of an access token.
    volatile Duration login = Duration.ofMinutes(15);

    volatile Duration paymentWindow = Duration.ofMinutes(5);

    /// Role of the logged-in member.
    volatile String role = "CUSTOMER";

    /// Of the member's second factor; empty if there is none.
    volatile String code = "";

    /// For the identification agency's window; empty in the local mall.
    volatile Map<String, String> agency = Map.of();

    /// For the payment provider's script.
    volatile Map<String, String> window = Map.of();

    /// Calls that this role may not make, or that no service has.
    final List<String> refused = new CopyOnWriteArrayList<>();

    private final Map<String, String> keys = new ConcurrentHashMap<>();
    private final FakeFeed feed = new FakeFeed();
    private final DisposableServer server;

    FakeShop(int port) {
        var api = new ReactorHttpHandlerAdapter(RouterFunctions.toHttpHandler(routes()));
        server =
                HttpServer.create()
                        .host("127.0.0.1")
                        .port(port)
                        .route(routes ->
                                routes.ws("/live-feed", feed::serve)
                                        .get(
                                                "/shop-settings",
                                                (_, response) -> response.status(204).send())
                                        .get(
                                                "/revocations",
                                                (_, response) ->
                                                        response.sendString(Mono.just("[]")))
                                        .post("/batches/renewals", FakeBatches::renew)
                                        .post("/batches/{kind}", FakeBatches::answer)
                                        .route(_ -> true, api))
                        .bindNow();
    }

    /// Resets the shop to its initial data.
    void open() {
        stores.isEmpty = false;
        stores.hasZones = false;
        directPayments.open();
        passkeys.reset();
        providers.reset();
        office.open();
        till.recorded.clear();
        wineImports.open();
        customers.changes.clear();
        customers.needsSecondFactor = false;
        opening.reset();
        settings.open();
        role = "CUSTOMER";
        code = "";
        agency = Map.of();
        window = Map.of("provider", "PORTONE", "storeId", "store-1", "paymentId", "order1");
        refused.clear();
        slowPaymentsEnd = new CompletableFuture<>();
        allocations.open();
        announcements.open();
        catalogue.open();
        login = Duration.ofMinutes(15);
        paymentWindow = Duration.ofMinutes(5);
        Stream.of(
                        refreshes,
                        confirmedAtRefresh,
                        answersLost,
                        releases.waitingRoom,
                        releases.requests,
                        releases.looks)
                .forEach(counter -> counter.set(0));
        Stream.of(
                        orders,
                        timelines,
                        claims,
                        keys,
                        releases.events,
                        releases.entries,
                        releases.wanted,
                        releases.wishes)
                .forEach(Map::clear);
        Stream.of(
                        coupons,
                        campaigns,
                        subscribed,
                        releases.related,
                        relatedEntries.excluded,
                        photos.received,
                        deliveries.earlier,
                        deliveries.atCouponMinimum,
                        deliveries.withdrawals)
                .forEach(Collection::clear);
        for (var wine : read("fake-shop/wines.json")) {
            WINE_DEFAULTS.forEach(wine::putIfAbsent);
            WINE_NULLS.forEach(field -> wine.putIfAbsent(field, null));
            wines.put(text(wine, "id"), wine);
        }
        var all = List.copyOf(wines.values());
        releases.add("before", all.getLast(), Duration.ofHours(54));
        releases.add("open", all.get(2), Duration.ofMinutes(-1)).put("remaining", 43);
        var soldOut = releases.add("sold-out", all.get(3), Duration.ofMinutes(-5));
        soldOut.putAll(Map.of("status", "SOLD_OUT", "remaining", 0, "waiting", 30));
        var closed = releases.add("closed", all.get(4), Duration.ofDays(-3));
        closed.putAll(Map.of("status", "CLOSED", "remaining", 0));
        var amount = Map.of("type", "AMOUNT", "value", 50_000);
        var percent = Map.of("type", "PERCENT", "value", 10, "max", 30_000);
        campaigns.add(campaign("c1", "연말 감사 쿠폰", amount, 300_000));
        campaigns.add(campaign("c2", "리슬링 주간", percent, 0));
        coupons.add(
                Map.of(
                        "code",
                        "7K2M-9QXD-4HTA-PW63",
                        "campaignId",
                        "c1",
                        "discount",
                        amount,
                        "minimumSubtotal",
                        300_000,
                        "used",
                        false,
                        "validUntil",
                        "2099-12-31T14:59:59Z"));
        subscribed.add(text(all.get(3), "id"));
        ORDERS.forEach(this::orderThatWent);
        console.open(
                Map.of(
                        "/api/coupon-campaigns", campaigns,
                        "/api/events", List.copyOf(releases.events.values()),
                        "/api/products", all));
    }

    private static Map<String, Object> campaign(
            String id, String name, Map<String, ?> discount, int minimum) {
        return new ConcurrentHashMap<>(
                Map.of(
                        "id",
                        id,
                        "name",
                        name,
                        "discount",
                        discount,
                        "minimumSubtotal",
                        minimum,
                        "quantity",
                        500,
                        "remaining",
                        12,
                        "waiting",
                        0,
                        "createdAt",
                        "2026-01-01T00:00:00Z",
                        "validUntil",
                        "2099-12-31T14:59:59Z"));
    }

    /// An order of two bottles of Almaviva. Its id is its status.
    private void orderThatWent(String way) {
        var steps = List.of(way.split(" "));
        var line =
                Map.<String, Object>of(
                        "productId",
                        ALMAVIVA,
                        "name",
                        "Viña Almaviva 2020",
                        "nameKo",
                        "비냐 알마비바 2020",
                        "unitPrice",
                        250_000,
                        "quantity",
                        2,
                        "amount",
                        500_000,
                        "discount",
                        50_000);
        var status = steps.getLast();
        var id = status.equals("NOTPAYED") ? UNPAID : status;
        var order = order(id, List.of(line), 500_000, 50_000);
        order.put("position", 3);
        steps.stream().skip(1).forEach(step -> change(order, step, REASONS.get(step)));
    }

    /// Configures the gateway to use this shop.
    List<String> settings() {
        var address = URI.create("http://127.0.0.1:" + server.port());
        return SERVICES.stream()
                .map(service -> "winemall.services." + service + ".address=" + address)
                .toList();
    }

    private RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .add(till.routes())
                .GET("/.well-known/jwks.json", _ -> json(KEYS))
                .POST("/api/session", this::logIn)
                .POST("/api/session/refresh", _ -> refresh())
                .DELETE("/api/session", _ -> session(Duration.ZERO))
                .add(passkeys.routes(() -> session(login)))
                .add(providers.routes(() -> session(login)))
                .add(customers.routes())
                .GET("/api/users/me", _ -> json(member()))
                .GET(
                        "/api/users/search",
                        request ->
                                json(
                                        Stream.of(member())
                                                .filter(it ->
                                                        has(
                                                                it,
                                                                request.queryParam("q")
                                                                        .orElseThrow()))
                                                .toList()))
                .GET("/api/users/{id}", _ -> json(member("CUSTOMER")))
                .GET("/api/users/me/identification", _ -> json(Map.of("parameters", agency)))
                .POST("/api/users/me/identification", this::identify)
                .POST("/api/users", _ -> ServerResponse.status(CREATED).bodyValue(member()))
                .add(catalogue.routes())
                .GET("/api/products", this::search)
                .GET("/api/products/terms", _ -> json(TERMS))
                .GET("/api/products/suggestions", this::suggest)
                .GET(
                        "/api/products/" + FAILING,
                        _ -> problem(HttpStatus.SERVICE_UNAVAILABLE, "SERVICE_UNAVAILABLE"))
                .GET("/api/products/{id}", request -> found(wines, request))
                .GET("/api/coupons", _ -> json(pageOf(coupons, 0, 20)))
                .DELETE("/api/coupons/{code}", this::giveBack)
                .POST("/api/orders", this::place)
                .GET("/api/customers/{id}/unpaid-limit", _ -> json(Map.of("shopBottlesMax", 24)))
                .GET("/api/customers/{id}/orders", this::ownOrders)
                .POST("/api/customers/{id}/orders", this::place)
                .GET("/api/orders", this::ownOrders)
                .GET("/api/orders/{id}", request -> found(orders, request))
                .GET("/api/orders/{id}/timeline", request -> found(timelines, request))
                .PUT("/api/orders/{id}/fulfilment", this::chooseFulfilment)
                .POST("/api/orders/{id}/payment", this::pay)
                .POST("/api/orders/{id}/payment-sessions", this::startPayment)
                .POST("/api/orders/{id}/payment-extensions", this::extendPayment)
                .POST("/api/orders/{id}/cancellation", this::cancel)
                .POST("/api/orders/{id}/readiness", this::makeReady)
                .POST("/api/orders/{id}/collection", this::handOver)
                .GET("/api/pickups", this::ordersUnderCode)
                .GET("/api/coupon-campaigns", _ -> json(pageOf(campaigns, 0, 20)))
                .GET("/api/coupon-campaigns/{id}/claims/me", request -> found(claims, request))
                .POST("/api/coupon-campaigns/{id}/claims", this::claim)
                .DELETE("/api/coupon-campaigns/{id}/claims/me", this::leaveQueue)
                .GET("/api/restock-subscriptions", _ -> json(subscriptions()))
                .GET("/api/products/{id}/restock-subscription", this::subscription)
                .PUT("/api/products/{id}/restock-subscription", this::subscribe)
                .DELETE("/api/products/{id}/restock-subscription", this::unsubscribe)
                .add(allocations.routes())
                .add(announcements.routes())
                .add(offers.routes())
                .add(releases.routes())
                .add(directPayments.routes())
                .add(stores.routes())
                .add(deliveries.routes())
                .add(office.routes())
                .add(webhooks.routes())
                .add(relatedEntries.routes())
                .add(wineImports.routes())
                .add(FakeReports.routes())
                .add(opening.routes())
                .add(settings.routes())
                .add(photos.routes())
                .add(console.routes())
                .filter(this::allowed)
                .filter(openApi)
                .build();
    }

    private Mono<ServerResponse> allowed(
            ServerRequest request, HandlerFunction<ServerResponse> next) {
        if (CallRoles.isAllowed(role, request.method().name(), request.uri())) {
            return next.handle(request);
        }
        refused.add(role + ": " + request.method() + " " + request.uri());
        return problem(FORBIDDEN, "FORBIDDEN");
    }

    // Members

    private Map<String, Object> member() {
        return member(role);
    }

    private static Map<String, Object> member(String role) {
        return Map.of(
                "id",
                "018f0000-0000-7000-8000-0000000000aa",
                "email",
                "seoyeon@example.com",
                "name",
                "Kim Seoyeon",
                "grade",
                "STANDARD",
                "locale",
                "en",
                "role",
                role,
                "emailConfirmed",
                true,
                "adult",
                true,
                "createdAt",
                "2026-01-01T00:00:00Z");
    }

    private Mono<ServerResponse> logIn(ServerRequest request) {
        return request.bodyToMono(OBJECT)
                .flatMap(body ->
                        !PASSWORD.equals(body.get("password"))
                                ? problem(UNAUTHORIZED, "BAD_CREDENTIALS")
                                : code.equals(body.getOrDefault("code", ""))
                                        ? session(login)
                                        : problem(UNAUTHORIZED, "CODE_REQUIRED"));
    }

    /// Slow, so that refreshes of several tabs overlap.
    private Mono<ServerResponse> refresh() {
        refreshes.incrementAndGet();
        return Mono.delay(Duration.ofMillis(500)).then(Mono.defer(() -> session(login)));
    }

    private Mono<ServerResponse> session(Duration lifetime) {
        var expiry = Instant.now().plus(lifetime);
        var lasting = lifetime.isZero() ? lifetime : Duration.ofDays(30);
        var access = Tokens.until(expiry, FakeReleases.CUSTOMER, role);
        return ServerResponse.noContent()
                .cookie(cookie("access", access, "/", lifetime).httpOnly(true).build())
                .cookie(cookie("refresh", "r", "/api/session", lasting).httpOnly(true).build())
                .cookie(cookie("session", "" + expiry.getEpochSecond(), "/", lasting).build())
                .build();
    }

    private static ResponseCookie.ResponseCookieBuilder cookie(
            String name, String value, String path, Duration age) {
        return ResponseCookie.from(name, value).path(path).maxAge(age).sameSite("Strict");
    }

    // Wines

    /// The id of a wine for which the service fails.
    static final String FAILING = "018f0000-0000-7000-8000-000000000503";

    private static final Map<String, String> CHILE = Map.of("en", "Chile", "ko", "칠레");
    private static final Map<String, String> RIESLING = Map.of("en", "Riesling", "ko", "리슬링");
    private static final Map<String, Object> TERMS =
            Map.of(
                    "countries",
                    List.of(CHILE),
                    "regions",
                    List.of(),
                    "grapes",
                    List.of(RIESLING),
                    "foods",
                    List.of(Map.of("en", "Steak", "ko", "스테이크")),
                    "critics",
                    List.of());

    private Mono<ServerResponse> suggest(ServerRequest request) {
        var words = request.queryParam("q").orElseThrow();
        return json(
                Map.of(
                        "terms",
                        RIESLING.toString().contains(words) ? List.of(RIESLING) : List.of(),
                        "wines",
                        wines.values().stream()
                                .filter(wine -> has(wine, words))
                                .limit(5)
                                .toList()));
    }

    private static boolean has(Map<String, Object> wine, String words) {
        return wine.toString().toLowerCase(Locale.ROOT).contains(words.toLowerCase(Locale.ROOT));
    }

    private boolean isSelected(Map<String, Object> wine, ServerRequest request) {
        return request.queryParam("status").orElse("PUBLISHED").contains(text(wine, "status"))
                && Stream.of("forSale", "featured")
                        .allMatch(field ->
                                request.queryParam(field).stream()
                                        .allMatch(wine.get(field).toString()::equals))
                && request.queryParam("variantsOf").map(wines::get).stream()
                        .allMatch(other ->
                                !other.equals(wine)
                                        && other.get("name").equals(wine.get("name"))
                                        && other.get("producer").equals(wine.get("producer")));
    }

    /// Gives every wine a title as long as the longest ones in merchants' lists.
    void lengthenTitles() {
        for (var wine : wines.values()) {
            wine.put(
                    "title",
                    "Wwe. Dr. H. Thanisch Erben Müller-Burggraef Berncasteler Doctor Riesling Trockenbeerenauslese 2018");
            wine.put("titleKo", "닥터 타니쉬 에르벤 뮐러 부르크그라프 베른카스텔러 독토어 리슬링 트로켄베렌아우스레제 2018");
        }
    }

    private Mono<ServerResponse> search(ServerRequest request) {
        var words = request.queryParam("q").orElse("");
        var type = request.queryParam("type").orElse("");
        var after = request.queryParam("after");
        boolean isFeaturedFirst = request.queryParam("sort").orElse("").equals("featured");
        var country = request.queryParam("country").orElse("");
        var found =
                wines.values().stream()
                        .skip(
                                after.map(id -> List.copyOf(wines.keySet()).indexOf(id) + 1)
                                        .orElse(0))
                        .filter(wine -> has(wine, words) && has(wine, country))
                        .filter(wine -> isSelected(wine, request))
                        .filter(wine -> type.isEmpty() || type.equals(wine.get("type")))
                        .sorted(
                                Comparator.comparing(wine ->
                                        isFeaturedFirst && wine.get("featured").equals(false)))
                        .toList();
        int page = Integer.parseInt(request.queryParam("page").orElse("0"));
        int size = Integer.parseInt(request.queryParam("size").orElse("20"));
        return json(pageOf(found, page, size));
    }

    // Orders

    /// Under the same key it is the same order.
    private Mono<ServerResponse> place(ServerRequest request) {
        var key = request.headers().firstHeader("Idempotency-Key");
        return request.bodyToMono(OBJECT)
                .map(body -> {
                    var id =
                            keys.computeIfAbsent(
                                    key == null ? UUID.randomUUID().toString() : key,
                                    _ -> text(order(body), "id"));
                    return orders.get(id);
                })
                .flatMap(order ->
                        answersLost.getAndUpdate(left -> Math.max(0, left - 1)) > 0
                                ? problem(SERVICE_UNAVAILABLE, "SERVICE_UNAVAILABLE")
                                : ServerResponse.accepted().bodyValue(order));
    }

    private Map<String, Object> order(Map<String, Object> body) {
        List<Map<String, Object>> lines = new ArrayList<>();
        long subtotal = 0;
        boolean isThere = true;
        for (var line : list(body, "lines")) {
            var wine = wines.get(text(line, "productId"));
            int quantity = (int) line.get("quantity");
            int available = (int) wine.get("available");
            isThere &= quantity <= available;
            long amount = quantity * ((Number) wine.get("price")).longValue();
            subtotal += amount;
            lines.add(
                    Map.of(
                            "productId",
                            wine.get("id"),
                            "name",
                            wine.get("title"),
                            "nameKo",
                            wine.get("titleKo"),
                            "unitPrice",
                            wine.get("price"),
                            "quantity",
                            quantity,
                            "amount",
                            amount,
                            "discount",
                            0));
            if (isThere) {
                wine.put("available", available - quantity);
            }
        }
        var id = UUID.randomUUID().toString();
        var order = order(id, lines, subtotal, body.containsKey("couponCode") ? 50_000 : 0);
        if (body.get("fulfilment") != null) {
            order.put("fulfilment", body.get("fulfilment"));
        }
        if (isThere) {
            change(order, "NOTPAYED", null);
        } else if ("RESERVE".equals(body.get("whenOutOfStock"))) {
            order.put("position", 3);
            change(order, "RESERVED", null);
        } else {
            change(order, "STOCK_OUT", "STOCK_OUT");
        }
        return order;
    }

    /// An order about which nothing is decided.
    Map<String, Object> order(
            String id, List<Map<String, Object>> lines, long subtotal, long discount) {
        var now = Instant.now().toString();
        Map<String, Object> order = new ConcurrentHashMap<>();
        order.putAll(
                Map.of(
                        "id",
                        id,
                        "lines",
                        lines,
                        "subtotal",
                        subtotal,
                        "discount",
                        discount,
                        "deliveryCost",
                        0,
                        "total",
                        subtotal - discount,
                        "placedAt",
                        now,
                        "updatedAt",
                        now));
        orders.put(id, order);
        timelines.put(id, new CopyOnWriteArrayList<>());
        return change(order, "PENDING", null);
    }

    /// Changes the status of an order, adds the entries of its timeline, and notifies open pages.
    Map<String, Object> change(Map<String, Object> order, String status, @Nullable String reason) {
        boolean hasCoupon = !order.get("discount").equals(0L);
        boolean hasPaid = "PREPARING".equals(order.get("status"));
        order.put("status", status);
        order.put("updatedAt", Instant.now().toString());
        if (reason != null) {
            order.put("reason", reason);
        }
        switch (status) {
            case "PENDING" -> tell(order, "ORDER", "DONE");
            case "RESERVED" -> tell(order, "CHECK_STOCK", "WAITING");
            case "NOTPAYED" -> {
                order.put("paymentDueAt", Instant.now().plus(paymentWindow).toString());
                tell(order, "CHECK_STOCK", "DONE");
                if (hasCoupon) {
                    tell(order, "APPLY_COUPON", "DONE");
                }
                tell(order, "PAYMENT", "WAITING");
            }
            case "PAYING" -> tell(order, "PAYMENT", "DONE");
            case "PREPARING" -> {
                tell(order, "PAYMENT", "DONE");
                tell(order, "PAYMENT", "DONE");
            }
            case "READY" -> {
                order.putAll(FakeStores.pickup());
                tell(order, "PICKUP", "WAITING");
            }
            case "SHIPPING", "DELIVERED" -> tell(order, "SHIPMENT", "DONE");
            case "TIMEOUT", "CANCELLED", "STOCK_OUT" -> {
                var step = status.equals("TIMEOUT") ? "PAYMENT" : "ORDER";
                tell(order, status.equals("STOCK_OUT") ? "CHECK_STOCK" : step, "REFUSED");
                if (hasPaid) {
                    tell(order, "PAYMENT", "ENDED");
                }
                tell(order, "ORDER", "ENDED");
            }
            default -> {}
        }
        say(Map.of("type", "order", "id", order.get("id"), "status", status, "order", order));
        return order;
    }

    private void tell(Map<String, Object> order, String step, String outcome) {
        Map<String, Object> entry = new HashMap<>();
        entry.putAll(Map.of("at", Instant.now().toString(), "step", step, "outcome", outcome));
        entry.put("detail", step + " " + outcome);
        if (step.equals("PAYMENT") || step.equals("APPLY_COUPON")) {
            entry.put("amount", order.get(step.equals("PAYMENT") ? "total" : "discount"));
        } else if (step.equals("CHECK_STOCK")) {
            entry.put(
                    "bottles",
                    list(order, "lines").stream()
                            .mapToInt(line -> (int) line.get("quantity"))
                            .sum());
        }
        if (order.get("reason") != null) {
            entry.put("reason", order.get("reason"));
        }
        timelines.get(text(order, "id")).add(entry);
    }

    /// Whether a page of the customer is connected.
    boolean isListenedTo() {
        return feed.has(FakeReleases.CUSTOMER);
    }

    /// Sends a change to all open pages.
    void say(Map<String, Object> change) {
        feed.send(FakeReleases.CUSTOMER, change);
    }

    private Mono<ServerResponse> ownOrders(ServerRequest request) {
        var status = request.queryParam("status").orElse("");
        var found =
                orders.values().stream()
                        .filter(order -> status.isEmpty() || status.equals(order.get("status")))
                        .sorted(Comparator.comparing(order -> text(order, "placedAt")))
                        .toList();
        // One page has all orders, so none comes after it.
        return json(
                pageOf(
                        request.queryParam("after").isPresent() ? List.of() : found.reversed(),
                        0,
                        20));
    }

    private Mono<ServerResponse> identify(ServerRequest request) {
        return request.bodyToMono(OBJECT)
                .flatMap(body ->
                        text(body, "token").equals(agency.get("identityVerificationId"))
                                ? json(member())
                                : problem(BAD_REQUEST, "INVALID_REQUEST"));
    }

    private Mono<ServerResponse> chooseFulfilment(ServerRequest request) {
        var order = orders.get(request.pathVariable("id"));
        return request.bodyToMono(OBJECT)
                .flatMap(fulfilment -> {
                    order.put("fulfilment", fulfilment);
                    return json(order);
                });
    }

    private Mono<ServerResponse> pay(ServerRequest request) {
        var order = orders.get(request.pathVariable("id"));
        return request.bodyToMono(OBJECT)
                .flatMap(body ->
                        hasRisen(order, body)
                                ? problem(CONFLICT, "TOTAL_ROSE")
                                : switch (text(body, "token")) {
                                    case "tok_declined" ->
                                            ServerResponse.status(PAYMENT_REQUIRED)
                                                    .contentType(MediaType.APPLICATION_PROBLEM_JSON)
                                                    .bodyValue(
                                                            Map.of(
                                                                    "status",
                                                                    402,
                                                                    "code",
                                                                    "PAYMENT_DECLINED",
                                                                    "noMoneyMoved",
                                                                    true));
                                    case "tok_slow" ->
                                            Mono.fromFuture(slowPaymentsEnd, true)
                                                    .then(Mono.defer(() -> paid(order)));
                                    // The provider's webhook is faster than the browser.
                                    case "pay_reported" ->
                                            paid(order).then(Mono.defer(() -> paid(order)));
                                    default -> paid(order);
                                });
    }

    private static boolean hasRisen(Map<String, Object> order, Map<String, Object> payment) {
        return payment.get("shownTotal") instanceof Number shown
                && order.get("total") instanceof Number total
                && total.longValue() > shown.longValue();
    }

    private Mono<ServerResponse> startPayment(ServerRequest request) {
        var order = orders.get(request.pathVariable("id"));
        var session =
                Map.of(
                        "url",
                        "/pay/" + order.get("id"),
                        "amount",
                        order.get("total"),
                        "parameters",
                        window);
        return request.bodyToMono(OBJECT)
                .mapNotNull(body -> body.get("fulfilment"))
                .doOnNext(it -> order.put("fulfilment", it))
                .then(ServerResponse.status(CREATED).bodyValue(session));
    }

    private Mono<ServerResponse> extendPayment(ServerRequest request) {
        var order = orders.get(request.pathVariable("id"));
        var dueAt = Instant.parse(text(order, "paymentDueAt")).plus(Duration.ofMinutes(5));
        order.put("paymentDueAt", dueAt.toString());
        tell(order, "PAYMENT", "WAITING");
        return json(order);
    }

    private synchronized Mono<ServerResponse> paid(Map<String, Object> order) {
        if (!"NOTPAYED".equals(order.get("status"))) {
            return problem(CONFLICT, "NOT_PAYABLE");
        }
        change(order, "PAYING", null);
        return json(change(order, "PREPARING", null));
    }

    private Mono<ServerResponse> cancel(ServerRequest request) {
        var order = orders.get(request.pathVariable("id"));
        return request.bodyToMono(OBJECT)
                .defaultIfEmpty(Map.of())
                .flatMap(body -> {
                    boolean byStaff = body.containsKey("message");
                    if (byStaff) {
                        order.put("cancellationMessage", body.get("message"));
                        order.put("cancellationNote", body.get("reason"));
                    }
                    return ServerResponse.accepted()
                            .bodyValue(
                                    change(
                                            order,
                                            "CANCELLED",
                                            byStaff ? "OPERATOR" : "CUSTOMER_REQUEST"));
                });
    }

    private Mono<ServerResponse> makeReady(ServerRequest request) {
        return json(change(orders.get(request.pathVariable("id")), "READY", null));
    }

    private Mono<ServerResponse> ordersUnderCode(ServerRequest request) {
        var code = request.queryParam("code").orElse("");
        return json(
                orders.values().stream()
                        .filter(order ->
                                "READY".equals(order.get("status"))
                                        || order.containsKey("directPayment"))
                        .filter(order -> code.equals(order.get("pickupCode")))
                        .toList());
    }

    private Mono<ServerResponse> handOver(ServerRequest request) {
        var order = orders.get(request.pathVariable("id"));
        var expected = Map.of("code", order.get("pickupCode"), "identityChecked", true);
        return request.bodyToMono(OBJECT)
                .flatMap(body ->
                        body.containsKey("payment")
                                ? directPayments.handOver(order, body)
                                : body.equals(expected)
                                        ? json(change(order, "COLLECTED", null))
                                        : problem(BAD_REQUEST, "INVALID_REQUEST"));
    }

    // Coupons and notices

    private Mono<ServerResponse> claim(ServerRequest request) {
        if (refreshes.get() < confirmedAtRefresh.get()) {
            return problem(FORBIDDEN, "EMAIL_NOT_CONFIRMED");
        }
        var claim = Map.<String, Object>of("outcome", "WAITING", "position", 42);
        claims.put(request.pathVariable("id"), claim);
        return ServerResponse.accepted().bodyValue(claim);
    }

    private Mono<ServerResponse> giveBack(ServerRequest request) {
        coupons.removeIf(it -> it.get("code").equals(request.pathVariable("code")));
        return ServerResponse.noContent().build();
    }

    private Mono<ServerResponse> leaveQueue(ServerRequest request) {
        claims.remove(request.pathVariable("id"));
        return ServerResponse.noContent().build();
    }

    private List<Map<String, String>> subscriptions() {
        return subscribed.stream().map(id -> Map.of("productId", id)).toList();
    }

    private Mono<ServerResponse> subscription(ServerRequest request) {
        return json(Map.of("subscribed", subscribed.contains(request.pathVariable("id"))));
    }

    private Mono<ServerResponse> subscribe(ServerRequest request) {
        subscribed.add(request.pathVariable("id"));
        return ServerResponse.noContent().build();
    }

    private Mono<ServerResponse> unsubscribe(ServerRequest request) {
        subscribed.remove(request.pathVariable("id"));
        return ServerResponse.noContent().build();
    }

    // JSON

    static Map<String, Object> pageOf(List<?> all, int page, int size) {
        var content = all.stream().skip((long) page * size).limit(size).toList();
        return Map.of(
                "content",
                content,
                "page",
                Map.of(
                        "number",
                        page,
                        "size",
                        size,
                        "totalElements",
                        all.size(),
                        "totalPages",
                        Math.ceilDiv(all.size(), size)));
    }

    static Mono<ServerResponse> json(Object body) {
        return ServerResponse.ok().contentType(MediaType.APPLICATION_JSON).bodyValue(body);
    }

    static Mono<ServerResponse> found(Map<String, ?> things, ServerRequest request) {
        var thing = things.get(request.pathVariable("id"));
        return thing == null ? problem(NOT_FOUND, "NOT_FOUND") : json(thing);
    }

    static Mono<ServerResponse> problem(HttpStatus status, String code) {
        return ServerResponse.status(status)
                .contentType(MediaType.APPLICATION_PROBLEM_JSON)
                .bodyValue(Map.of("status", status.value(), "code", code));
    }

    static String text(Map<String, Object> object, String field) {
        return object.get(field).toString();
    }

    @SuppressWarnings("unchecked")
    static List<Map<String, Object>> list(Map<String, Object> object, String field) {
        return (List<Map<String, Object>>) object.get(field);
    }

    private static List<Map<String, Object>> read(String file) {
        try (var json = new ClassPathResource(file).getInputStream()) {
            return JSON.readValue(json, new TypeReference<>() {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
