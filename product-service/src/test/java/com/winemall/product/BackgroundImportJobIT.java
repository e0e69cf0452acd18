package com.winemall.product;

import static com.winemall.product.WineImports.counts;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.test.LockWaits;
import com.winemall.test.TestTokens;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;

/// The console's import of wines, which runs in the background.
@ProductServiceTest
class BackgroundImportJobIT {

    private static final int TWO_BATCHES = 201;

    private final String producer = "Domaine " + UUID.randomUUID();
    private final WineImports imports;
    private final Wines wines;
    private final JdbcClient jdbc;
    private final DataSource database;

    BackgroundImportJobIT(JdbcClient jdbc, DataSource database, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.database = database;
        this.imports = new WineImports(port);
        this.wines =
                new Wines(
                        RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build(),
                        TestTokens.admin(new CustomerId(UUID.randomUUID())));
    }

    @Test
    void a_named_import_leaves_out_a_skipped_product_with_all_its_variants() {
        var file =
                """
                Handle,Title,Vendor,Type,Country,Option1 Value,Variant Price,Channel
                a,Amsel,%1$s,Red,Germany,750ml,30000,Web
                b,Drossel,%1$s,Red,Germany,750ml,30000,Trade
                b,,,,,1500ml,70000,
                """
                        .formatted(producer)
                        .getBytes(UTF_8);

        var job = imports.awaitEnd(imports.start("?skipRows=8:trade&fileName=spring.csv", file));

        assertThat(WineImports.counts(job)).isEqualTo("1 0 0 0");
        assertThat(job.path("fileName").asString()).isEqualTo("spring.csv");
    }

    @Test
    void the_next_vintage_gets_its_own_bottles_and_invalid_rows_are_explained() {
        var sku = UUID.randomUUID().toString();
        var old =
                wines.add(
                        Map.of(
                                "name",
                                "Merle",
                                "producer",
                                producer,
                                "vintage",
                                2019,
                                "sku",
                                sku,
                                "initialStock",
                                4));
        var file =
                "Item number,Wine,Year,Price,Qty\n%s,Merle,2020,\"39,000\",60\nX,Second,soon,1000,1"
                        .formatted(sku)
                        .getBytes(UTF_8);

        assertThat(counts(imports.postForBody("/preview", file))).isEqualTo("1 0 0 1");
        assertThat(stocks()).containsExactly("2019 4");
        var id = imports.start("", file);

        assertThat(counts(imports.awaitEnd(id))).isEqualTo("1 0 0 1");
        assertThat(stocks()).containsExactly("2019 4", "2020 60");
        assertThat(wines.get(old).path("price").asLong()).isEqualTo(45_000);
        assertThat(imports.get("/jobs/" + id + "/remarks").findValuesAsString("code"))
                .containsExactly("NEW_NUMBER", "OPEN_QUESTION", "MISSING", "MISSING");
        assertThat(counts(imports.awaitEnd(imports.start("", file)))).isEqualTo("0 0 1 1");
    }

    @Test
    void any_column_adds_or_replaces_the_fact_of_its_title_until_the_import_is_undone() {
        var sku = UUID.randomUUID().toString();
        var facts =
                List.of(
                        Map.of("label", "Geschmack", "value", "trocken"),
                        Map.of("label", "Boden", "value", "Schiefer"));
        var wine = wines.add(Map.of("sku", sku, "facts", facts));
        var file = "SKU,Abfüller:,Geschmack,Boden\n%s,\"Adler,\nMosel\",feinherb,".formatted(sku);

        var id = imports.start("?columns=sku:1,fact1:2,fact2:3,fact3:4", file.getBytes(UTF_8));
        imports.awaitEnd(id);

        assertThat(wines.get(wine).get("facts").valueStream())
                .map(it -> it.get("label").asString() + "=" + it.get("value").asString())
                .containsExactly("Geschmack=feinherb", "Boden=Schiefer", "Abfüller=Adler, Mosel");
        imports.complete(id, "reversal");
        assertThat(wines.get(wine).get("facts").findValuesAsString("value"))
                .containsExactly("trocken", "Schiefer");
    }

    @Test
    void chosen_columns_are_saved_and_values_for_the_whole_file_complete_the_rows() {
        var file =
                "%s,Was,Wieviel\nMerle,%s,12000"
                        .formatted(UUID.randomUUID() + "x", producer)
                        .getBytes(UTF_8);

        imports.post("/preview", file).expectStatus().isBadRequest();
        imports.post("/jobs?columns=name:1,price:3&pricefactor=2", file)
                .expectStatus()
                .isBadRequest();
        imports.awaitEnd(
                imports.start(
                        "?titleRow=1&columns=name:1,producer:2,price:3&type=RED&country=Chile&initialStock=6",
                        file));

        assertThat(stocks()).containsExactly("6");
        assertThat(imports.postForBody("/columns", file).path("remembered").asBoolean()).isTrue();
    }

    @Test
    void an_ambiguous_column_of_prices_is_rejected_unless_the_request_names_or_confirms_it() {
        var file =
                "Name,Producer,Type,Country,Price (shipping),%s\nMerle,%s,Red,France,9000"
                        .formatted(UUID.randomUUID(), producer)
                        .getBytes(UTF_8);

        imports.post("/jobs", file)
                .expectStatus()
                .isBadRequest()
                .expectBody(String.class)
                .value(it -> assertThat(it).contains("must name the column of the selling price"));

        assertThat(stocks()).isEmpty();
        imports.post("/preview?guided=true", file).expectStatus().isOk();
        assertThat(
                        imports.postForBody(
                                        "/preview?columns=name:1,type:3,country:4,price:5", file)
                                .at("/examples/0/wine/price")
                                .asString())
                .isEqualTo("9000");
    }

    @Test
    void an_open_question_stores_nothing_and_its_answer_is_saved() {
        var list =
                "Name,Producer,Type,Country,Price,Stock,%s\nMerle 2019,%s,Clairet,France,9000,6"
                        .formatted(UUID.randomUUID(), producer);
        var file = list.getBytes(UTF_8);
        var question =
                imports.postForBody("/preview", file).findParent("word").path("id").asString();

        assertThat(counts(imports.awaitEnd(imports.start("", file)))).isEqualTo("0 0 0 1");
        imports.post("/jobs?answers=" + question + ":PURPLE", file).expectStatus().isBadRequest();
        imports.awaitEnd(imports.start("?answers=" + question + ":ROSE,other:RED", file));

        assertThat(stocks()).containsExactly("2019 6");
        var next = imports.postForBody("/preview", list.replace("2019", "2020").getBytes(UTF_8));
        assertThat(next.at("/examples/0/wine/type").asString()).isEqualTo("ROSE");
    }

    @Test
    void rows_that_lack_something_are_completed_together_and_undone_with_their_import() {
        var file =
                "Name,Producer,Type,Vintage,Price,Stock,Images,%s\nMerle,%2$s,,2019,9000,6,label.png\nGrive,%2$s,White,2020,9000,4\nPie,%2$s,,2021,,2"
                        .formatted(UUID.randomUUID(), producer)
                        .getBytes(UTF_8);
        imports.awaitEnd(imports.start(guidedAnswers(file), file));

        var id = imports.start("?guided=true", file);

        assertThat(imports.awaitEnd(id).path("incomplete").asInt()).isEqualTo(3);
        assertThat(drafts()).hasSize(3);
        assertThat(stocks()).isEmpty();
        var ids = drafts();
        var values = Map.of("ids", ids, "type", "RED", "country", "France", "publish", true);

        assertThat(imports.send("/drafts/completion", values).toString())
                .isEqualTo("{\"created\":2,\"incomplete\":1,\"duplicates\":0}");
        assertThat(imports.send("/drafts/completion", values).path("created").asInt()).isZero();
        imports.send("/drafts/completion", Map.of("ids", ids, "price", 7000));

        assertThat(
                        jdbc.sql(
                                        "select concat_ws(' ', type, price, status) from product where producer = ? order by vintage")
                                .param(producer)
                                .query(String.class)
                                .list())
                .containsExactly("RED 9000 PUBLISHED", "WHITE 9000 PUBLISHED", "RED 7000 DRAFT");
        assertThat(stocks()).containsExactly("2019 6", "2020 4", "2021 2");
        assertThat(imports.get("/jobs/" + id).path("photos").asInt()).isOne();
        assertThat(imports.complete(id, "reversal").path("undone").asInt()).isEqualTo(3);
        assertThat(stocks()).isEmpty();
    }

    @Test
    void a_file_of_skus_and_prices_completes_a_draft_which_keeps_its_stock_and_photos() {
        var sku = UUID.randomUUID();
        var file =
                "SKU,Name,Producer,Type,Country,Vintage,Stock,Images\n%s,Merle,%s,Red,France,2019,6,label.png"
                        .formatted(sku, producer);
        imports.awaitEnd(imports.start("?guided=true", file.getBytes(UTF_8)));
        var prices = "SKU,Price\n%s,9000\nnot-ours,7000".formatted(sku).getBytes(UTF_8);

        var job = imports.awaitEnd(imports.start(guidedAnswers(prices), prices));

        assertThat(counts(job)).isEqualTo("1 0 0 1");
        assertThat(job.path("photos").asInt()).isOne();
        assertThat(stocks()).containsExactly("2019 6");
        assertThat(drafts()).isEmpty();
        assertThat(imports.get("/jobs/" + job.path("id").asString() + "/remarks").toString())
                .contains("UNKNOWN_NUMBER", "not-ours");
    }

    @Test
    void a_draft_does_not_double_a_wine_and_ends_when_it_is_discarded_or_undone() {
        var file =
                "Name,Producer,Vintage\nMerle,%1$s,2019\nGrive,%1$s,2019"
                        .formatted(producer)
                        .getBytes(UTF_8);
        var id = imports.start("?guided=true", file);
        wines.add(Map.of("name", "Merle", "producer", producer, "vintage", 2019, "type", "RED"));
        var first = drafts().subList(0, 1);

        var response =
                imports.send(
                        "/drafts/completion",
                        Map.of("ids", first, "type", "RED", "country", "Chile", "price", 9000));

        assertThat(response.path("duplicates").asInt()).isOne();
        imports.send("/drafts/deletion", Map.of("ids", first));
        assertThat(drafts()).hasSize(1);
        imports.complete(id, "reversal");
        assertThat(drafts()).isEmpty();
        assertThat(stocks()).hasSize(1);
    }

    @Test
    void an_import_that_loses_its_connection_goes_on_and_a_second_one_has_to_wait()
            throws Exception {
        var file = list(TWO_BATCHES);
        String id;

        try (var _ = stockLedgerLocked()) {
            id = imports.start("", file);
            int writer = awaitBlockedWriter();
            imports.post("/jobs", file)
                    .expectStatus()
                    .isEqualTo(409)
                    .expectBody()
                    .jsonPath("$.code")
                    .isEqualTo("IMPORT_RUNNING");
            jdbc.sql("select pg_terminate_backend(?)").param(writer).query().listOfRows();
        }

        assertThat(counts(imports.awaitEnd(id))).isEqualTo("201 0 0 0");
        assertThat(stocks()).hasSize(201).containsOnly("3");
    }

    @Test
    void a_stopped_import_keeps_what_it_has_stored_and_the_same_file_completes_it()
            throws Exception {
        var file = list(TWO_BATCHES);
        CompletableFuture<JsonNode> stopped;

        try (var _ = stockLedgerLocked()) {
            var id = imports.start("", file);
            awaitBlockedWriter();
            stopped =
                    CompletableFuture.supplyAsync(
                            () -> imports.postForBody("/jobs/" + id + "/cancellation", new byte[0]),
                            Thread::startVirtualThread);
            await().until(() -> LockWaits.sessionOf(jdbc, "%batch of an import%").isPresent());
        }

        assertThat(stopped.get().path("status").asString()).isEqualTo("CANCELLED");
        assertThat(counts(stopped.get())).isEqualTo("200 0 0 0");
        assertThat(counts(imports.awaitEnd(imports.start("", file)))).isEqualTo("1 0 200 0");
    }

    @Test
    void a_wine_that_is_deleted_during_the_import_is_named() throws Exception {
        var wine = wines.add(Map.of("producer", producer));
        String id;

        try (var connection = database.getConnection();
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            for (var table : List.of("search_term", "stock_movement", "stock")) {
                statement.execute("delete from %s where product_id = '%s'".formatted(table, wine));
            }
            statement.execute("delete from product where id = '%s'".formatted(wine));
            id = imports.start("", "id,price\n%s,1234".formatted(wine).getBytes(UTF_8));
            connection.commit();
        }

        assertThat(counts(imports.awaitEnd(id))).isEqualTo("0 0 0 1");
        assertThat(imports.get("/jobs/" + id + "/remarks").findValuesAsString("code"))
                .containsExactly("CHANGED_MEANWHILE");
    }

    @Test
    void the_shops_own_file_comes_back_unchanged_whatever_the_merchant_has_entered() {
        wines.add(
                Map.of(
                        "name",
                        "NA 2019",
                        "producer",
                        producer,
                        "country",
                        "Ranska",
                        "region",
                        "Unknown",
                        "grapes",
                        List.of("Syrah/Shiraz 80%"),
                        "barcode",
                        "036000291452",
                        "description",
                        "<b>Plum</b>",
                        "price",
                        39_000));
        var lines = new String(imports.export(), UTF_8).split("\r\n");
        var mine =
                lines[0]
                        + "\r\n"
                        + Stream.of(lines)
                                .filter(line -> line.contains(producer))
                                .findFirst()
                                .orElseThrow();

        var preview = imports.postForBody("/preview", mine.getBytes(UTF_8));

        assertThat(counts(preview)).isEqualTo("0 0 1 0");
        assertThat(preview.path("remarked")).isEmpty();
    }

    /// Returns the query that says that the prices are for what each row names, and include VAT.
    private String guidedAnswers(byte[] file) {
        var answers = Map.of("PRICE_PER", "CASE", "VAT", "INCLUDED");
        return imports.postForBody("/preview?guided=true", file).findParents("kind").stream()
                .filter(it -> answers.containsKey(it.path("kind").asString()))
                .map(it -> it.path("id").asString() + ":" + answers.get(it.path("kind").asString()))
                .collect(Collectors.joining(",", "?guided=true&answers=", ""));
    }

    /// Returns the ids of this test's incomplete drafts.
    private List<String> drafts() {
        return imports.get("/drafts")
                .path("drafts")
                .valueStream()
                .filter(it -> it.at("/wine/producer").asString("").equals(producer))
                .map(it -> it.path("id").asString())
                .toList();
    }

    private byte[] list(int rows) {
        return IntStream.range(0, rows)
                .mapToObj(row -> "Cuvée %d,%s,Red,France,9000,3".formatted(row, producer))
                .collect(Collectors.joining("\n", "name,producer,type,country,price,stock\n", ""))
                .getBytes(UTF_8);
    }

    /// Makes an import wait in the middle of a batch, after it has written the batch's products.
    private Connection stockLedgerLocked() throws SQLException {
        var connection = database.getConnection();
        connection.setAutoCommit(false);
        try (var statement = connection.createStatement()) {
            statement.execute("lock table stock_movement in share mode");
        }
        return connection;
    }

    private int awaitBlockedWriter() {
        return await().until(() -> LockWaits.sessionOf(jdbc, "%INITIAL%"), Optional::isPresent)
                .orElseThrow();
    }

    /// Returns the vintage and the bottles of each wine of this test.
    private List<String> stocks() {
        return jdbc.sql(
                        """
                        select concat_ws(' ', vintage, on_hand) from product join stock on product_id = id
                        where producer = ? order by vintage
                        """)
                .param(producer)
                .query(String.class)
                .list();
    }
}
