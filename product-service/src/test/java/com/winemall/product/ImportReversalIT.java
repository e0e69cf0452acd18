package com.winemall.product;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.product.stock.StockCommandHandler;
import com.winemall.product.stock.core.StockCommands;
import com.winemall.test.LockWaits;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.JsonNode;

/// What the merchant does after an import: publishing its drafts, and undoing it.
@ProductServiceTest
class ImportReversalIT {

    private static final byte[] NO_BODY = {};

    private final String producer = "Domaine " + UUID.randomUUID();
    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));
    private final RestTestClient http;
    private final WineImports imports;
    private final Wines wines;
    private final StockCommandHandler commands;
    private final JdbcClient jdbc;
    private final TransactionOperations transaction;

    ImportReversalIT(
            StockCommandHandler commands,
            JdbcClient jdbc,
            TransactionOperations transaction,
            @LocalServerPort int port) {
        this.commands = commands;
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.imports = new WineImports(port);
        this.wines = new Wines(http, admin);
    }

    @AfterEach
    void all_invariants_hold() {
        wines.assertInvariantsHold();
    }

    @Test
    void a_changed_wine_gets_its_values_back_and_the_wrong_price_is_recorded_but_makes_no_cut() {
        var wine = wines.add(Map.of("producer", producer));
        TestClock.RUNNING.advance(Duration.ofDays(30));
        order(wine);
        var before = wines.get(wine);
        var id =
                imported(
                        "",
                        "id,price,sku,region,pairings,scores,tastingNoteKo,forSale\n%s,450000,%s,,Lamb,Decanter 95,자두,false"
                                .formatted(wine, wine));

        assertThat(undo(id)).isEqualTo("1 undone, 0 kept");
        assertThat(undo(id)).isEqualTo("1 undone, 0 kept");

        assertThat(wines.get(wine)).isEqualTo(before);
        assertThat(
                        jdbc.sql(
                                        "select price from former_price where product_id = ? order by ended_at")
                                .param(wine.value())
                                .query(Long.class)
                                .list())
                .containsExactly(45_000L, 450_000L);
    }

    @Test
    void a_wrong_price_is_undone_although_the_wine_was_described_ordered_or_put_in_a_sale() {
        var all = Stream.generate(() -> wines.add(Map.of("price", 390_000))).limit(3).toList();
        var id = imported("", "id,price\n%s,39000\n%s,39000\n%s,39000".formatted(all.toArray()));
        wines.change(all.get(0), Map.of("description", "Plums")).expectStatus().isOk();
        order(all.get(1));
        commands.handle(
                List.of(StockCommands.earmark(new SaleId(UUID.randomUUID()), all.get(2), 2, 1)));

        assertThat(undo(id)).isEqualTo("3 undone, 0 kept");

        assertThat(all).map(this::price).containsOnly(390_000L);
        assertThat(wines.get(all.get(0)).path("description").asString()).isEqualTo("Plums");
    }

    @Test
    void a_field_that_was_edited_stays_and_is_named_while_the_others_are_undone() {
        var wine = wines.add(10);
        var id = imported("", "id,price,description\n%s,4500,Plums".formatted(wine));
        wines.change(wine, Map.of("description", "Cherries")).expectStatus().isOk();

        assertThat(undo(id)).isEqualTo("0 undone, 1 kept");

        assertThat(price(wine)).isEqualTo(45_000);
        assertThat(wines.get(wine).path("description").asString()).isEqualTo("Cherries");
        assertThat(keptFields(id)).containsExactly("description");
        wines.change(wine, Map.of("price", 4_500)).expectStatus().isOk();
        assertThat(undo(id)).isEqualTo("0 undone, 1 kept");
        assertThat(price(wine)).isEqualTo(4_500);
    }

    @ParameterizedTest
    @CsvSource({"vintage, 2020, 45000, vintage", "packSize, 6, 270000, packSize price"})
    void an_ordered_wine_stays_the_same_wine_and_keeps_the_price_of_its_size(
            String field, int value, long price, String kept) {
        var wine = wines.add(Map.of("vintage", 2019));
        var id =
                imported(
                        "",
                        "id,price,description,%s\n%s,270000,Plums,%d"
                                .formatted(field, wine, value));
        order(wine);

        assertThat(undo(id)).isEqualTo("0 undone, 1 kept");

        assertThat(reasons(id)).containsExactly("ORDERED");
        assertThat(keptFields(id)).containsExactly(kept.split(" "));
        assertThat(price(wine)).isEqualTo(price);
    }

    @Test
    void a_wine_that_staff_have_made_a_case_does_not_get_the_former_price_of_a_bottle() {
        var wine = wines.add(10);
        var id = imported("", "id,price\n%s,270000".formatted(wine));
        wines.change(wine, Map.of("packSize", 6)).expectStatus().isOk();

        assertThat(undo(id)).isEqualTo("0 undone, 1 kept");
        assertThat(price(wine)).isEqualTo(270_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {45_000, 270_000})
    void a_bottle_whose_price_staff_have_changed_does_not_become_a_case_again(long importedPrice) {
        var wine = wines.add(Map.of("packSize", 6, "price", 270_000));
        var id = imported("", "id,packSize,price\n%s,1,%d".formatted(wine, importedPrice));
        wines.change(wine, Map.of("price", 47_000)).expectStatus().isOk();

        assertThat(undo(id)).isEqualTo("0 undone, 1 kept");

        assertThat(keptFields(id)).contains("packSize");
        assertThat(wines.get(wine).get("packSize").asInt()).isEqualTo(1);
        assertThat(price(wine)).isEqualTo(47_000);
    }

    @Test
    void wines_that_were_used_or_edited_stay_and_are_listed_with_the_reason() {
        var id = imported("", list(7, 9_000));
        var added = added();
        order(added.get(0));
        commands.handle(
                List.of(StockCommands.earmark(new SaleId(UUID.randomUUID()), added.get(1), 2, 1)));
        wines.change(added.get(2), Map.of("description", "Plums")).expectStatus().isOk();
        wines.photograph(added.get(3), Wines.photo("png", 8)).expectStatus().isNoContent();
        wines.receive(added.get(4), 6, "pallet").expectStatus().isOk();
        http.delete()
                .uri("/api/products/{id}", added.get(5))
                .header("Authorization", "Bearer " + admin)
                .exchange()
                .expectStatus()
                .isNoContent();

        assertThat(undo(id)).isEqualTo("2 undone, 5 kept");

        assertThat(reasons(id))
                .containsExactly("ORDERED", "IN_SALE", "EDITED", "EDITED", "STOCK_CHANGED");
        assertThat(added()).isEqualTo(added.subList(0, 5));
    }

    @Test
    void a_new_wine_in_a_mixed_case_stays_and_is_listed() {
        var id = imported("", list(2, 9_000));
        var wine = added().getFirst();
        var parts = List.of(Map.of("productId", wine.value(), "quantity", 2));
        http.post()
                .uri("/api/mixed-cases")
                .header("Authorization", "Bearer " + admin)
                .body(
                        Map.of(
                                "name",
                                Map.of("en", "Pair", "ko", "세트"),
                                "price",
                                15_000,
                                "parts",
                                parts))
                .exchange()
                .expectStatus()
                .isCreated();

        assertThat(undo(id)).isEqualTo("1 undone, 1 kept");

        assertThat(reasons(id)).containsExactly("IN_MIXED_CASE");
        assertThat(added()).containsExactly(wine);
    }

    @Test
    void a_wine_does_not_get_back_a_number_that_another_one_has_now() {
        var sku = UUID.randomUUID().toString();
        var id = imported("", "id,sku\n%s,%s-2".formatted(wines.add(Map.of("sku", sku)), sku));
        wines.add(Map.of("sku", sku));

        assertThat(undo(id)).isEqualTo("0 undone, 1 kept");
        assertThat(reasons(id)).containsExactly("SKU_TAKEN");
    }

    @Test
    void an_earlier_import_can_be_undone_once_the_later_one_is() {
        var first = imported("", list(2, 9_000));
        var second = imported("", list(2, 12_000));
        var ordered = added().getFirst();
        order(ordered);

        assertThat(undo(first)).isEqualTo("0 undone, 2 kept");
        assertThat(undo(second)).isEqualTo("2 undone, 0 kept");
        assertThat(undo(first)).isEqualTo("1 undone, 1 kept");

        assertThat(added()).containsExactly(ordered);
        assertThat(wines.get(ordered).path("price").asLong()).isEqualTo(9_000);
    }

    @Test
    void only_the_wines_that_were_held_back_are_published_and_that_is_no_edit() {
        var id =
                imported(
                        "?asDrafts=true&type=RED&country=Chile&price=9000&initialStock=3",
                        "name,producer,status\nA,%1$s,\nB,%1$s,PUBLISHED\nC,%1$s,DRAFT\nD,%1$s,ARCHIVED\nE,%1$s,"
                                .formatted(producer));
        assertThat(statuses()).containsExactly("DRAFT", "DRAFT", "DRAFT", "ARCHIVED", "DRAFT");
        wines.change(added().getLast(), Map.of("status", "ARCHIVED")).expectStatus().isOk();
        assertThat(imports.get("/jobs/" + id).path("drafts").asInt()).isEqualTo(2);

        assertThat(imports.complete(id, "publication").path("drafts").asInt()).isZero();

        assertThat(statuses())
                .containsExactly("PUBLISHED", "PUBLISHED", "DRAFT", "ARCHIVED", "ARCHIVED");
        order(added().getFirst());
        assertThat(undo(id)).isEqualTo("4 undone, 1 kept");
    }

    @Test
    void a_reversal_waits_for_an_order_in_the_same_moment_and_goes_on_after_a_lost_connection() {
        var id = imported("", list(201, 9_000));
        var last = Collections.max(added());

        transaction.executeWithoutResult(_ -> {
            order(last);
            imports.postForBody("/jobs/" + id + "/reversal", NO_BODY);
            int waiting = await().until(this::blockedAtStock, Optional::isPresent).orElseThrow();
            assertThat(
                            imports.postForBody("/jobs/" + id + "/reversal", NO_BODY)
                                    .path("undone")
                                    .asInt())
                    .isEqualTo(200);
            imports.post("/jobs/" + id + "/publication", NO_BODY).expectStatus().isEqualTo(409);
            imports.post("/jobs", list(1, 9_000).getBytes(UTF_8)).expectStatus().isEqualTo(409);
            jdbc.sql("select pg_terminate_backend(?)").param(waiting).query().listOfRows();
            await().until(() -> blockedAtStock().filter(it -> it != waiting).isPresent());
        });

        assertThat(imports.awaitEnd(id).path("undone").asInt()).isEqualTo(200);
        assertThat(reasons(id)).containsExactly("ORDERED");
        assertThat(added()).containsExactly(last);
    }

    private Optional<Integer> blockedAtStock() {
        return LockWaits.sessionOf(jdbc, "select from stock %");
    }

    private String imported(String query, String file) {
        return imports.awaitEnd(imports.start(query, file.getBytes(UTF_8))).path("id").asString();
    }

    private String undo(String id) {
        var job = imports.complete(id, "reversal");
        assertThat(job.path("status").asString()).isEqualTo("UNDONE");
        return "%s undone, %s kept".formatted(job.path("undone"), job.path("kept"));
    }

    private List<String> reasons(String id) {
        return imports.get("/jobs/" + id + "/kept-wines").findValuesAsString("reason");
    }

    private List<String> keptFields(String id) {
        return imports.get("/jobs/" + id + "/kept-wines")
                .at("/0/fields")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    private long price(ProductId wine) {
        return wines.get(wine).path("price").asLong();
    }

    private void order(ProductId wine) {
        var command =
                StockCommands.reserve(new OrderId(UUID.randomUUID()), null, new OrderLine(wine, 1));
        assertThat(commands.handle(List.of(command)).getFirst().message())
                .isInstanceOf(StockReserved.class);
    }

    private String list(int rows, int price) {
        return IntStream.range(0, rows)
                .mapToObj(row -> "Cuvée %d,%s,Red,France,%d,3".formatted(row, producer, price))
                .collect(Collectors.joining("\n", "name,producer,type,country,price,stock\n", ""));
    }

    private List<ProductId> added() {
        return jdbc.sql("select id from product where producer = ? order by name")
                .param(producer)
                .query((row, _) -> new ProductId(row.getObject("id", UUID.class)))
                .list();
    }

    private List<String> statuses() {
        return jdbc.sql("select status from product where producer = ? order by name")
                .param(producer)
                .query(String.class)
                .list();
    }
}
