package com.winemall.product;

import static com.winemall.product.stock.core.StockCommands.allot;
import static com.winemall.product.stock.core.StockCommands.reserve;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.product.stock.StockCommandHandler;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.JsonNode;

/// Previewing, applying and undoing a change of many prices.
@ProductServiceTest
class PriceChangeIT {

    private static final Map<String, Object> TEN_PERCENT_MORE = Map.of("percent", 10);

    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));
    private final RestTestClient http;
    private final Wines wines;
    private final StockCommandHandler stock;
    private final JdbcClient jdbc;
    private final TransactionOperations transaction;

    PriceChangeIT(
            StockCommandHandler stock,
            JdbcClient jdbc,
            TransactionOperations transaction,
            @LocalServerPort int port) {
        this.stock = stock;
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.wines = new Wines(http, admin);
    }

    @Test
    void a_preview_changes_nothing_and_begins_with_what_needs_review() {
        var draft = wines.add(Map.of("price", 50_000, "status", "DRAFT"));
        var pack = wines.add(Map.of("price", 120_000, "packSize", 6, "status", "ARCHIVED"));
        var cheap = add(5_000);

        var change = preview(Map.of("amount", -5_000), draft, pack, cheap, draft);

        assertThat(lines(change))
                .containsExactly("TOO_LOW 5000 -", "PLANNED 120000 90000", "PLANNED 50000 45000");
        assertThat(counts(read("/" + change))).isEqualTo("PREVIEW 2 1 0 0");
        assertThat(prices(draft, pack, cheap)).containsExactly(50_000L, 120_000L, 5_000L);
        assertThat(read("").findValuesAsString("id")).doesNotContain(change);
        post("/" + change + "/reversal").expectStatus().isEqualTo(409);

        var applied = take(change, "application");

        assertThat(prices(draft, pack, cheap)).containsExactly(45_000L, 90_000L, 5_000L);
        assertThat(applied.get("appliedBy").asString()).isNotBlank();
        assertThat(read("").at("/content/0")).isEqualTo(applied);
    }

    @Test
    void a_wine_that_has_changed_since_the_preview_is_left_out() {
        var same = add(10_000);
        var repriced = add(20_000);
        var resized = add(30_000);
        var deleted = add(40_000);
        var change = preview(TEN_PERCENT_MORE, same, repriced, resized, deleted);
        wines.change(same, Map.of("name", "Another name")).expectStatus().isOk();
        wines.change(repriced, Map.of("price", 25_000)).expectStatus().isOk();
        wines.change(resized, Map.of("packSize", 3)).expectStatus().isOk();
        http.delete()
                .uri("/api/products/" + deleted)
                .header("Authorization", "Bearer " + admin)
                .exchange()
                .expectStatus()
                .isNoContent();

        assertThat(counts(take(change, "application"))).isEqualTo("APPLIED 1 3 0 0");

        assertThat(prices(same, repriced, resized)).containsExactly(11_000L, 25_000L, 30_000L);
        assertThat(lines(change))
                .containsExactlyInAnyOrder(
                        "CHANGED_MEANWHILE 20000 22000",
                        "CHANGED_MEANWHILE 30000 33000",
                        "CHANGED_MEANWHILE 40000 44000",
                        "APPLIED 10000 11000");
    }

    @Test
    void a_price_that_is_being_changed_at_that_moment_is_not_overwritten() {
        var wine = add(10_000);
        var change = preview(TEN_PERCENT_MORE, wine);

        var applying =
                transaction.execute(_ -> {
                    jdbc.sql("update product set price = 15000 where id = ?")
                            .param(wine.value())
                            .update();
                    var request = CompletableFuture.supplyAsync(() -> take(change, "application"));
                    await().pollInSameThread().until(this::blocksAnother);
                    return request;
                });

        assertThat(counts(applying.join())).isEqualTo("APPLIED 0 1 0 0");
        assertThat(prices(wine)).containsExactly(15_000L);
    }

    private boolean blocksAnother() {
        return jdbc.sql(
                        "select exists (select from pg_locks where not granted and pg_backend_pid() = any(pg_blocking_pids(pid)))")
                .query(Boolean.class)
                .single();
    }

    @Test
    void a_duplicate_request_changes_nothing_even_after_the_undo() {
        var wine = add(10_000);
        var change = preview(TEN_PERCENT_MORE, wine);

        var applied = take(change, "application");
        assertThat(take(change, "application")).isEqualTo(applied);
        assertThat(prices(wine)).containsExactly(11_000L);

        var undone = take(change, "reversal");
        assertThat(take(change, "application")).isEqualTo(undone);
        assertThat(prices(wine)).containsExactly(10_000L);

        wines.change(wine, Map.of("price", 11_000)).expectStatus().isOk();
        assertThat(take(change, "reversal")).isEqualTo(undone);
        assertThat(prices(wine)).containsExactly(11_000L);
    }

    @Test
    void the_undo_keeps_a_later_price_until_that_is_undone_too() {
        var once = add(10_000);
        var twice = add(20_000);
        var first = preview(TEN_PERCENT_MORE, once, twice);
        take(first, "application");
        var second = preview(Map.of("amount", 500), twice);
        take(second, "application");

        assertThat(counts(take(first, "reversal"))).isEqualTo("UNDONE 2 0 1 1");
        assertThat(lines(first)).containsExactly("KEPT 20000 22000", "UNDONE 10000 11000");
        assertThat(prices(once, twice)).containsExactly(10_000L, 22_500L);

        take(second, "reversal");

        assertThat(counts(take(first, "reversal"))).isEqualTo("UNDONE 2 0 2 0");
        assertThat(prices(once, twice)).containsExactly(10_000L, 20_000L);
    }

    @Test
    void a_cut_is_shown_and_still_counts_as_the_lowest_price_after_its_undo() {
        var wine = add(50_000);
        TestClock.RUNNING.advance(Duration.ofDays(2));
        var cut = preview(Map.of("percent", -10), wine);

        take(cut, "application");
        assertThat(wines.get(wine).get("priceBefore").asLong()).isEqualTo(50_000);

        take(cut, "reversal");
        assertThat(wines.get(wine).get("priceBefore").isNull()).isTrue();

        take(preview(Map.of("percent", -20), wine), "application");
        assertThat(wines.get(wine).get("priceBefore").asLong()).isEqualTo(45_000);
    }

    @Test
    void an_undone_increase_is_not_advertised_as_a_cut() {
        var wine = add(50_000);
        TestClock.RUNNING.advance(Duration.ofDays(2));
        var increase = preview(TEN_PERCENT_MORE, wine);
        take(increase, "application");
        TestClock.RUNNING.advance(Duration.ofDays(2));

        take(increase, "reversal");

        assertThat(wines.get(wine).get("priceBefore").isNull()).isTrue();
    }

    @Test
    void an_unpaid_order_and_an_open_sale_keep_their_price() {
        var wine = add(10_000);
        var sale = new SaleId(UUID.randomUUID());
        var line = new OrderLine(wine, 1);
        var orders = Stream.generate(() -> new OrderId(UUID.randomUUID())).limit(3).toList();
        stock.handle(List.of(allot(sale, wine, 2, null, 1), reserve(orders.get(0), null, line)));
        var change = preview(TEN_PERCENT_MORE, wine);

        take(change, "application");
        stock.handle(
                List.of(reserve(orders.get(1), sale, line), reserve(orders.get(2), null, line)));

        assertThat(read("/" + change + "/lines").at("/content/0/inSale").asBoolean()).isTrue();
        assertThat(orders)
                .map(order ->
                        jdbc.sql("select unit_price from stock_hold where order_id = ?")
                                .param(order.value())
                                .query(Long.class)
                                .single())
                .containsExactly(10_000L, 10_000L, 11_000L);
    }

    @Test
    void an_invalid_rule_an_unknown_wine_and_other_staff_are_rejected() {
        var wine = add(10_000);
        List<Map<String, Object>> invalid =
                List.of(
                        Map.of(),
                        Map.of("percent", 0),
                        Map.of("percent", -100),
                        Map.of("percent", 5, "amount", 100),
                        Map.of("percent", 5, "roundTo", 100, "ending", 100),
                        Map.of("percent", 5, "round", 100));

        invalid.forEach(rule -> post(admin, rule, List.of(wine)).expectStatus().isBadRequest());
        post(admin, TEN_PERCENT_MORE, List.of(wine, new ProductId(UUID.randomUUID())))
                .expectStatus()
                .isNotFound();
        post("/" + UUID.randomUUID() + "/application").expectStatus().isNotFound();
        var cellar = TestTokens.staff(new CustomerId(UUID.randomUUID()), "CELLAR");
        post(cellar, TEN_PERCENT_MORE, List.of(wine)).expectStatus().isForbidden();
    }

    private ProductId add(int price) {
        return wines.add(Map.of("price", price));
    }

    private List<Long> prices(ProductId... ids) {
        return Stream.of(ids)
                .map(id ->
                        jdbc.sql("select price from product where id = ?")
                                .param(id.value())
                                .query(Long.class)
                                .single())
                .toList();
    }

    private String preview(Map<String, Object> rule, ProductId... ids) {
        return body(post(admin, rule, List.of(ids)).expectStatus().isCreated())
                .get("id")
                .asString();
    }

    private JsonNode take(String change, String step) {
        return body(post("/" + change + "/" + step).expectStatus().isOk());
    }

    /// Returns the status, and the numbers of changed, left out, undone and kept prices.
    private static String counts(JsonNode change) {
        return fields(change, "status", "changed", "skipped", "undone", "kept");
    }

    private List<String> lines(String change) {
        return read("/" + change + "/lines")
                .get("content")
                .valueStream()
                .map(line -> fields(line, "outcome", "oldPrice", "newPrice"))
                .toList();
    }

    private static String fields(JsonNode of, String... names) {
        return String.join(" ", Stream.of(names).map(it -> of.path(it).asString("-")).toList());
    }

    private RestTestClient.ResponseSpec post(
            String token, Map<String, Object> rule, List<ProductId> ids) {
        return http.post()
                .uri("/api/price-changes")
                .header("Authorization", "Bearer " + token)
                .contentType(MediaType.APPLICATION_JSON)
                .body(Map.of("ids", ids, "rule", rule))
                .exchange();
    }

    private RestTestClient.ResponseSpec post(String path) {
        return http.post()
                .uri("/api/price-changes" + path)
                .header("Authorization", "Bearer " + admin)
                .exchange();
    }

    private JsonNode read(String path) {
        return body(
                http.get()
                        .uri("/api/price-changes" + path)
                        .header("Authorization", "Bearer " + admin)
                        .exchange()
                        .expectStatus()
                        .isOk());
    }

    private static JsonNode body(RestTestClient.ResponseSpec response) {
        return response.returnResult(JsonNode.class).getResponseBody();
    }
}
