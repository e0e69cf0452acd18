package com.winemall.shop;

import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The shop's administrator, who does through the API what the console does. After each test, the
/// wines and sales of that test leave the shelf, and the settings get their former values.
public final class Merchant {

    private static final Duration SALE_LENGTH = Duration.ofHours(1);
    private static final Duration CAMPAIGN_LENGTH = Duration.ofHours(1);

    private final Shop shop;
    private final Login login;
    private final AtomicInteger names = new AtomicInteger();
    private final Deque<Runnable> cleanups = new ArrayDeque<>();

    Merchant(Shop shop, Login login) {
        this.shop = shop;
        this.login = login;
    }

    public Login login() {
        return login;
    }

    public JsonNode read(String path) {
        return login.get(path).expect(200).body();
    }

    /// Sends a request that the shop has to accept, and returns the response.
    public JsonNode post(String path, Map<String, ?> body) {
        return login.post(path, body).expect(200, 201, 202).body();
    }

    public Wine addWine(int bottles) {
        return addWine(bottles, Map.of());
    }

    /// @param more further fields of `POST /api/products`, or other values for the usual ones
    public Wine addWine(int bottles, Map<String, ?> more) {
        var defaults =
                Map.of(
                        "name",
                        "Cuvée " + names.incrementAndGet(),
                        "producer",
                        "Domaine Exemple",
                        "type",
                        "RED",
                        "country",
                        "France",
                        "price",
                        Wine.PRICE,
                        "initialStock",
                        bottles);
        var wine = new Wine(create("/api/products", defaults, more));
        afterTest(() -> login.patch(wine.path(), Map.of("status", "ARCHIVED")).expect(200, 404));
        return wine;
    }

    /// Records bottles that have come into the cellar.
    public void receive(Wine wine, int bottles) {
        post(
                wine.path() + "/receipts",
                Map.of("quantity", bottles, "reference", UUID.randomUUID()));
    }

    public Stock stockOf(Wine wine) {
        var stock = read(wine.path() + "/stock");
        return new Stock(stock.get("available").asInt(), stock.get("held").asInt());
    }

    public void awaitStock(Wine wine, Stock expected) {
        eventually().untilAsserted(() -> assertThat(stockOf(wine)).isEqualTo(expected));
    }

    /// Plans a sale that lasts an hour. It is a release unless `more` names another `kind`.
    ///
    /// @param more further fields of `POST /api/sales`, or other values for the usual ones
    public Sale planSale(Wine wine, int bottles, Instant start, Map<String, ?> more) {
        return plan(start, with(wine.line(bottles), more));
    }

    /// Like [#planSale(Wine, int, Instant, Map)], for a sale of several wines.
    ///
    /// @param items the items, each with at least the fields of [Wine#line]
    public Sale planSale(List<? extends Map<String, ?>> items, Instant start, Map<String, ?> more) {
        return plan(start, with(Map.of("items", items), more));
    }

    private Sale plan(Instant start, Map<String, ?> more) {
        var startsAt = start.truncatedTo(ChronoUnit.SECONDS);
        var defaults =
                Map.of(
                        "name",
                        "Sale " + names.incrementAndGet(),
                        "startsAt",
                        startsAt,
                        "endsAt",
                        startsAt.plus(SALE_LENGTH));
        var sale = saleOf(post("/api/sales", with(defaults, more)));
        afterTest(() -> end(sale));
        return sale;
    }

    /// Ends the releases and ballots that earlier tests have planned in the console, because they
    /// would conflict with a holiday.
    public void endCurrentSales() {
        for (var sale : read("/api/sales?current=true&size=100").get("content")) {
            end(saleOf(sale));
        }
    }

    private static Sale saleOf(JsonNode view) {
        return new Sale(
                view.get("id").asString(),
                Instant.parse(view.get("startsAt").asString()),
                Instant.parse(view.get("endsAt").asString()));
    }

    /// A sale in which lots are waiting can only be cancelled. This waits for its refunds, which
    /// the next test would otherwise count as its own.
    private void end(Sale sale) {
        if (login.post(sale.path() + "/close", Map.of()).expect(200, 404, 409).status() == 409) {
            var paid = read("/api/orders?scope=all&status=PREPARING&q=" + sale.id());
            post(sale.path() + "/cancellation", Map.of("message", "The test is over."));
            for (var order : paid.get("content")) {
                if (!order.has("offlinePayment") && order.get("total").asLong() > 0) {
                    awaitRefunds(order.get("id").asString());
                }
            }
        }
    }

    private void awaitRefunds(String orderId) {
        var path = "/api/orders/%s/refunds?all=true".formatted(orderId);
        eventually()
                .untilAsserted(() ->
                        assertThat(read(path).findValuesAsString("status"))
                                .containsOnly("REFUNDED"));
    }

    /// Plans a sale that starts now, and returns when it is open.
    public Sale openSale(Wine wine, int bottles, Map<String, ?> more) {
        var sale = planSale(wine, bottles, shop.now(), more);
        awaitStatus(sale, "OPEN");
        return sale;
    }

    public void awaitStatus(Sale sale, String status) {
        eventually()
                .untilAsserted(() ->
                        assertThat(read(sale.path()).get("status").asString()).isEqualTo(status));
    }

    /// Creates a discount code with one use per customer, and returns the code.
    ///
    /// @param discount the discount, in minor units
    /// @param more further fields of `POST /api/discount-codes`
    public String addDiscountCode(long discount, Map<String, ?> more) {
        var code = "CODE-" + UUID.randomUUID().toString().substring(0, 8);
        create(
                "/api/discount-codes",
                Map.of(
                        "code",
                        code,
                        "discount",
                        Map.of("type", "AMOUNT", "value", discount),
                        "usesPerCustomer",
                        1),
                more);
        return code;
    }

    /// Starts a campaign that lasts an hour, and returns its id.
    ///
    /// @param discount the discount per coupon, in minor units
    /// @param more further fields of `POST /api/coupon-campaigns`
    public String startCampaign(int coupons, long discount, Map<String, ?> more) {
        var defaults =
                Map.of(
                        "name",
                        "Campaign " + names.incrementAndGet(),
                        "discount",
                        Map.of("type", "AMOUNT", "value", discount),
                        "quantity",
                        coupons,
                        "validUntil",
                        shop.now().plus(CAMPAIGN_LENGTH));
        var id = create("/api/coupon-campaigns", defaults, more);
        afterTest(() ->
                post(
                        "/api/coupon-campaigns/" + id + "/close",
                        Map.of("reason", "The test is over.")));
        return id;
    }

    /// Offers payment at pick-up and by transfer, besides cards.
    public void offerAllPaymentMethods() {
        var methods = List.of("PROVIDER", "AT_PICKUP", "TRANSFER");
        changeSettings(
                "paymentMethods",
                section -> {
                    var offered = section.putArray("offered");
                    methods.forEach(method -> offered.addObject().put("method", method));
                    section.putObject("account")
                            .put("bank", "Example Bank")
                            .put("number", "000-000-000000")
                            .put("holder", "WineMall");
                });
    }

    /// Turns invoices on until the test ends, and waits until the frontend knows it.
    public void issueInvoices() {
        changeAccess("invoices", it -> it.put("enabled", true));
    }

    /// Changes a section of the shop's settings until the test ends. order-service uses the change
    /// at once, and the other services within a second or two.
    ///
    /// @param section its name in the response of `GET /api/settings`
    public void changeSettings(String section, Consumer<ObjectNode> change) {
        var before = (ObjectNode) read("/api/settings").get("settings").get(section);
        if (section.equals("languages") && before.get("offered").isEmpty()) {
            // A new shop has chosen none, which cannot be saved again.
            before.set("offered", read("/api/shop").get("languages"));
        }
        var after = before.deepCopy();
        change.accept(after);
        save(section, after);
        afterTest(() -> save(section, before));
    }

    /// Like [#changeSettings], for settings that decide who may see or order wine. All services use
    /// the change before the test goes on, and the former values before the next test begins.
    public void changeAccess(String section, Consumer<ObjectNode> change) {
        afterTest(shop.caches()::awaitSettings);
        changeSettings(section, change);
        shop.caches().awaitSettings();
    }

    /// Registers a step that undoes a change of the test. The last one registered runs first.
    public void afterTest(Runnable step) {
        cleanups.push(step);
    }

    /// Runs all steps even if one of them fails, because the next test uses the same shop.
    void cleanUp() {
        var steps = Stream.generate(cleanups::poll).takeWhile(Objects::nonNull);
        assertAll(steps.<Executable>map(step -> step::run));
    }

    private void save(String section, JsonNode value) {
        var version = read("/api/settings").at("/settings/version");
        var path = "/api/settings/" + section.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
        login.put(path, Map.of("basedOn", version, "value", value)).expect(200);
    }

    private String create(String path, Map<String, ?> defaults, Map<String, ?> more) {
        return post(path, with(defaults, more)).get("id").asString();
    }

    /// Returns the usual fields of a request, with further ones added or put in their place.
    public static Map<String, Object> with(Map<String, ?> defaults, Map<String, ?> more) {
        Map<String, Object> all = new HashMap<>(defaults);
        all.putAll(more);
        return all;
    }
}
