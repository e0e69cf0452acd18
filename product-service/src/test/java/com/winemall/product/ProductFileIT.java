package com.winemall.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.product.stock.StockCommandHandler;
import com.winemall.product.stock.core.StockCommands;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.test.web.servlet.client.RestTestClient.ResponseSpec;
import tools.jackson.databind.JsonNode;

/// Wines as a CSV file, there and back.
@ProductServiceTest
class ProductFileIT {

    private static final MediaType CSV = MediaType.parseMediaType("text/csv");
    private static final String NEW_WINES =
            "name,producer,type,country,region,grapes,vintage,abv,price,initialStock\r\n";

    private final RestTestClient http;
    private final Wines wines;
    private final StockCommandHandler handler;
    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));

    /// A producer of its own, so that tests do not see each other's wines.
    private final String producer = "Domaine " + UUID.randomUUID();

    ProductFileIT(StockCommandHandler handler, @LocalServerPort int port) {
        this.handler = handler;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.wines = new Wines(http, admin);
    }

    @Test
    void the_file_comes_back_without_changing_anything() {
        wines.add(
                Map.of(
                        "name",
                        "=HYPERLINK(\"http://evil.example\")",
                        "producer",
                        producer,
                        "vintage",
                        2012,
                        "lwin",
                        "123456720121200750",
                        "packSize",
                        12,
                        "grapes",
                        List.of("Merlot", "Cabernet Franc"),
                        "description",
                        "Two\nlines, \"quoted\""));
        wines.add(Map.of("name", "'t Nieuwe", "producer", producer, "abv", 20));

        var file = download(admin);
        var mine = rowsOfThisTest(file);

        assertThat(mine)
                .contains(
                        "\"'=HYPERLINK(", "\"1234567 20121200750\"", "\"Merlot; Cabernet Franc\"");
        upload(mine, "")
                .expectStatus()
                .isOk()
                .expectBody()
                .json("{\"created\":0,\"changed\":0,\"unchanged\":2,\"rows\":[]}");
    }

    @Test
    void allergens_ingredients_and_nutrition_go_through_the_file_and_can_be_removed() {
        var wine = wines.add(Map.of("producer", producer));
        var facts =
                """
                {"allergens":"Contains sulphites","allergensKo":"아황산류 함유","ingredients":"Grapes, sulphites",
                 "energyKj":318,"energyKcal":76,"carbohydrate":1.25,"sugars":0,
                 "responsibleBusiness":"Cave Léon, 1 rue Haute, 69002 Lyon"}
                """;
        var none =
                """
                {"allergens":null,"allergensKo":null,"ingredients":null,
                 "energyKj":null,"energyKcal":null,"carbohydrate":null,"sugars":null,
                 "responsibleBusiness":null}
                """;
        wines.change(wine, facts).expectBody().json(facts);
        var file = rowsOfThisTest(download(admin));
        wines.change(wine, none).expectBody().json(none);

        upload(file, "").expectStatus().isOk();

        http.get().uri("/api/products/{id}", wine).exchange().expectBody().json(facts);
    }

    @Test
    void other_facts_come_back_from_the_file_and_a_ninth_is_rejected() {
        var wine = wines.add(Map.of("producer", producer));
        var facts =
                """
                {"facts":[{"label":"=Abfüller","value":"Adler; \\"Hof\\": Mosel"},
                          {"label":"Geschmack","value":"trocken"}]}
                """;
        wines.change(wine, facts).expectBody().json(facts);
        var file = download(admin).replaceAll("\r(?!\n\"" + wine + ")[^\r]*", "");
        wines.change(wine, "{\"facts\":[]}").expectBody().json("{\"facts\":[]}");

        upload(file, "").expectStatus().isOk();
        upload("id,facts\n%s,\"%s\"".formatted(wine, "A: b\n".repeat(9)), "")
                .expectStatus()
                .isBadRequest();

        http.get().uri("/api/products/{id}", wine).exchange().expectBody().json(facts);
    }

    @Test
    void the_file_confirms_that_a_barcode_is_on_its_case_and_takes_that_back() {
        var wine = wines.add(Map.of("producer", producer, "packSize", 6));

        for (var confirmed : List.of(true, false)) {
            upload("id,barcodeOnCase\n%s,%s".formatted(wine, confirmed), "").expectStatus().isOk();

            http.get()
                    .uri("/api/products/{id}", wine)
                    .exchange()
                    .expectBody()
                    .json("{\"barcodeOnCase\":%s}".formatted(confirmed ? "true" : "null"));
        }
    }

    @Test
    void rows_with_an_id_change_their_wine_and_others_create_one_after_a_preview() {
        var wine = wines.add(Map.of("producer", producer, "vintage", 2019, "price", 45_000));
        var file =
                """
                id,name,producer,type,country,region,grapes,vintage,bottleMl,abv,price,initialStock
                %s,Renamed,%2$s,RED,France,Bourgogne,Pinot Noir,,750,13.50,50000,
                ,,,,,,,,,,,
                ,Magnum,%2$s,RED,France,Bourgogne,Pinot Noir; Gamay,2020,1500,13.5,90000,6
                """
                        .formatted(wine, producer);

        var preview = upload(file, "?dryRun=true").expectStatus().isOk();

        preview.expectBody()
                .jsonPath("$.created")
                .isEqualTo(1)
                .jsonPath("$.changed")
                .isEqualTo(1)
                .jsonPath("$.rows[0].changes[?(@.field == 'price')].to")
                .isEqualTo("50000")
                .jsonPath("$.rows[0].changes.length()")
                .isEqualTo(3)
                .jsonPath("$.rows[1].row")
                .isEqualTo(4)
                .jsonPath("$.rows[1].id")
                .doesNotExist();
        assertThat(found()).hasSize(1).extracting(Found::price).containsExactly(45_000L);

        upload(file, "").expectStatus().isOk();

        assertThat(found())
                .containsExactlyInAnyOrder(
                        new Found(wine, "Renamed", null, 750, 50_000, 10),
                        new Found(idOf("Magnum"), "Magnum", 2020, 1500, 90_000, 6));
        assertThat(wines.stock(idOf("Magnum")).movementsTotal()).isEqualTo(6);
    }

    @Test
    void wines_of_a_large_file_are_found_at_once_as_spelled_and_soon_by_their_sound() {
        var rows =
                IntStream.rangeClosed(1920, 2020)
                        .mapToObj(year ->
                                "샤또 코떼,%s,RED,France,Loire,Gamay,%d,13,9000,1\r\n"
                                        .formatted(producer, year))
                        .collect(Collectors.joining());

        upload(NEW_WINES + rows, "").expectStatus().isOk();

        assertThat(count("코떼")).isEqualTo(101);
        TestClock.RUNNING.advance(Duration.ofSeconds(5));
        await().until(() -> count("꼬테") == 101);
    }

    private long count(String words) {
        return http.get()
                .uri("/api/products?q={q}", words + " " + producer)
                .exchange()
                .returnResult(JsonNode.class)
                .getResponseBody()
                .at("/page/totalElements")
                .asLong();
    }

    @Test
    void an_imported_wine_keeps_its_photo() {
        var wine = wines.add(Map.of("producer", producer));
        wines.photograph(wine, Wines.photo("png", 8)).expectStatus().isNoContent();

        upload(rowsOfThisTest(download(admin)).replace("45000", "50000"), "").expectStatus().isOk();

        http.get()
                .uri("/api/products/{id}", wine)
                .exchange()
                .expectBody()
                .jsonPath("$.price")
                .isEqualTo(50_000)
                .jsonPath("$.photo")
                .isNotEmpty();
    }

    @Test
    void one_invalid_cell_keeps_all_rows_out_and_is_named() {
        var good = "Good," + producer + ",RED,France,R,G,2019,13,1000,1\r\n";
        var problem =
                upload(
                                NEW_WINES
                                        + good
                                        + "Bad,P,PURPLE,France,R,G,2019,13,1000,1\r\n"
                                        + "Worse,P,RED,France,R,G,2019,13,cheap,1\r\n"
                                        + "\"Bad\ntoo\",P,RED,,R,G,2019,13,0,1\r\n",
                                "")
                        .expectStatus()
                        .isBadRequest()
                        .returnResult(ValidationProblem.class)
                        .getResponseBody();

        assertThat(problem.code()).isEqualTo("INVALID_REQUEST");
        assertThat(problem.errors())
                .extracting(error -> error.row() + " " + error.field())
                .containsExactlyInAnyOrder("3 type", "4 price", "5 country", "5 price");
        assertThat(found()).isEmpty();
    }

    @Test
    void files_that_are_no_list_of_wines_are_rejected() {
        var wine = wines.add(Map.of("producer", producer));
        for (var file :
                List.of(
                        "shelf,height\r\nB4,2\r\n",
                        "id,price\r\n" + UUID.randomUUID() + ",1000\r\n",
                        "id,price\r\n1,1000\r\n",
                        "id,price\r\n" + wine + ",1000\r\n" + wine + ",2000\r\n",
                        "id,initialStock\r\n" + wine + ",5\r\n",
                        "id,price\r\n" + wine + ",1000,5\r\n")) {
            upload(file, "").expectStatus().isBadRequest();
        }

        assertThat(found()).extracting(Found::price).containsExactly(45_000L);
    }

    @Test
    void values_are_read_as_people_write_them_and_other_columns_are_named() {
        var file =
                "name;producer;type;country;vintage;abv;bottleMl;price;initialStock;shelf\r\n포도주;%s;레드;France;NV;0,135;75cl;39,000;2병;B4\r\n"
                        .formatted(producer);

        upload(file, "", Charset.forName("EUC-KR"))
                .expectStatus()
                .isOk()
                .expectBody()
                .json(
                        """
                        {"created":1,"columnsSkipped":["shelf"],"warnings":[{"row":2,"field":"abv"}]}
                        """);

        assertThat(found()).containsExactly(new Found(idOf("포도주"), "포도주", null, 750, 39_000, 2));
    }

    @Test
    void a_file_that_is_read_in_twice_changes_nothing_the_second_time() {
        var file = NEW_WINES + "Château Twice," + producer + ",RED,France,R,G,2019,13,1000,6\r\n";
        upload(file, "").expectStatus().isOk();

        upload(file, "").expectBody().json("{\"created\":0,\"changed\":0,\"unchanged\":1}");
        upload(file.replace("Twice", "TWICE").replace(",1000,", ",1200,"), "")
                .expectBody()
                .json("{\"created\":0,\"changed\":1}");

        assertThat(found())
                .extracting(Found::price, Found::available)
                .containsExactly(tuple(1_200L, 6));
        upload(file.replace(",2019,", ",2020,"), "").expectBody().json("{\"created\":1}");
    }

    @Test
    void a_file_does_not_turn_one_wine_into_another() {
        var sku = UUID.randomUUID().toString();
        var wine = wines.add(Map.of("producer", producer, "vintage", 2016, "sku", sku));
        var before = wines.get(wine).get("title");

        assertRejectedFor("vintage", "sku,vintage\r\n" + sku + ",2017\r\n");
        assertRejectedFor("name", "sku,name,producer\r\n" + sku + ",Morgon,Lapierre\r\n");
        handler.handle(List.of(StockCommands.earmark(new SaleId(UUID.randomUUID()), wine, 6, 1)));
        assertRejectedFor("packSize", "id,packSize\r\n" + wine + ",6\r\n");

        assertThat(wines.get(wine).get("title")).isEqualTo(before);
    }

    private void assertRejectedFor(String column, String file) {
        for (var query : List.of("?dryRun=true", "")) {
            upload(file, query)
                    .expectStatus()
                    .isBadRequest()
                    .expectBody()
                    .jsonPath("$.errors[0].field")
                    .isEqualTo(column);
        }
    }

    @Test
    void a_file_adds_a_wine_off_sale_and_an_empty_cell_leaves_it_so() {
        upload(
                        NEW_WINES.strip()
                                + ",forSale\r\nLater,"
                                + producer
                                + ",RED,France,R,G,2019,13,1000,6,false\r\n",
                        "")
                .expectStatus()
                .isOk();
        var wine = idOf("Later");

        upload("id,price,forSale\r\n" + wine + ",2000,\r\n", "").expectStatus().isOk();
        assertThat(found()).extracting(Found::available).containsExactly(0);

        upload("id,forSale\r\n" + wine + ",true\r\n", "").expectStatus().isOk();
        assertThat(found()).extracting(Found::available).containsExactly(6);
    }

    @Test
    void a_file_adds_a_draft_and_an_empty_cell_does_not_publish_it() {
        upload(
                        NEW_WINES.strip()
                                + ",status,sku\r\nLater,"
                                + producer
                                + ",RED,France,R,G,2019,13,1000,6,DRAFT,draft-1\r\n",
                        "")
                .expectStatus()
                .isOk();
        assertThat(found()).isEmpty();

        upload("sku,status\r\ndraft-1,PUBLISHED\r\n", "").expectStatus().isOk();
        assertThat(found()).extracting(Found::available).containsExactly(6);
        var wine = idOf("Later");

        upload("id,status\r\n" + wine + ",DRAFT\r\n", "").expectStatus().isOk();
        upload("id,price,status\r\n" + wine + ",2000,\r\n", "").expectStatus().isOk();
        assertThat(found()).isEmpty();
    }

    @Test
    void a_white_wine_is_not_taken_for_the_red_one_of_its_name() {
        var red = "Sancerre," + producer + ",RED,France,Loire,G,2019,13,1000,6\r\n";
        upload(NEW_WINES + red, "").expectStatus().isOk();

        upload(NEW_WINES + red + red.replace("RED", "WHITE"), "")
                .expectBody()
                .json("{\"created\":1,\"changed\":0,\"unchanged\":1}");
    }

    @Test
    void a_number_whose_zeros_a_spreadsheet_dropped_stays_as_it_was() {
        var wine = wines.add(Map.of("producer", producer, "sku", "00123"));

        for (var file : List.of("id,sku\r\n" + wine + ",123\r\n", "sku\r\n123\r\n")) {
            upload(file, "").expectBody().json("{\"created\":0,\"changed\":0,\"unchanged\":1}");
        }
    }

    @Test
    void a_row_is_recognised_by_the_merchants_number_or_its_lwin() {
        var sku = UUID.randomUUID().toString();
        wines.add(Map.of("name", "First", "producer", producer, "sku", sku));
        wines.add(
                Map.of("name", "Second", "producer", producer, "vintage", 2012, "lwin", "7654321"));

        upload("sku,lwin,vintage,price\r\n" + sku + ",,,111\r\n,76543212012,2012,222\r\n", "")
                .expectStatus()
                .isOk();

        assertThat(found())
                .extracting(Found::name, Found::price)
                .containsExactlyInAnyOrder(tuple("First", 111L), tuple("Second", 222L));
    }

    @Test
    void a_wine_that_is_in_the_file_twice_or_a_number_that_is_taken_is_rejected() {
        var sku = UUID.randomUUID().toString();
        wines.add(Map.of("name", "First", "producer", producer, "sku", sku));
        var second = wines.add(Map.of("name", "Second", "producer", producer));
        var row = "Third," + producer + ",RED,France,R,G,2019,13,1000,6\r\n";

        upload(NEW_WINES + row + row, "")
                .expectBody()
                .jsonPath("$.errors[0].message")
                .isEqualTo("is the same wine as in row 2");
        upload("id,sku\r\n" + second + "," + sku + "\r\n", "?dryRun=true")
                .expectBody()
                .jsonPath("$.errors[0].field")
                .isEqualTo("sku");
        upload(NEW_WINES + row, "?dryrun=true")
                .expectBody()
                .jsonPath("$.errors[0].field")
                .isEqualTo("dryrun");

        assertThat(found()).hasSize(2);
    }

    @Test
    void a_file_sent_twice_under_one_key_creates_its_wines_once() {
        var file = NEW_WINES + "Once," + producer + ",RED,France,R,G,2019,13,1000,1\r\n";
        var key = UUID.randomUUID().toString();

        for (int i = 0; i < 2; i++) {
            http.post()
                    .uri("/api/products/imports")
                    .header("Authorization", "Bearer " + admin)
                    .header("Idempotency-Key", key)
                    .contentType(CSV)
                    .body(file.getBytes(StandardCharsets.UTF_8))
                    .exchange()
                    .expectStatus()
                    .isOk();
        }

        assertThat(found()).hasSize(1);
    }

    @Test
    void the_file_is_for_staff_and_only_administrators_import() {
        var cellar = TestTokens.staff(new CustomerId(UUID.randomUUID()), "CELLAR");
        var customer = TestTokens.customer(new CustomerId(UUID.randomUUID()));

        assertThat(download(cellar)).startsWith("\uFEFFid,name,producer");
        http.get()
                .uri("/api/products")
                .header("Authorization", "Bearer " + customer)
                .accept(CSV)
                .exchange()
                .expectStatus()
                .isForbidden();
        http.get().uri("/api/products").accept(CSV).exchange().expectStatus().isUnauthorized();
        http.post()
                .uri("/api/products/imports")
                .header("Authorization", "Bearer " + cellar)
                .contentType(CSV)
                .body(NEW_WINES.getBytes(StandardCharsets.UTF_8))
                .exchange()
                .expectStatus()
                .isForbidden();
    }

    private String download(String token) {
        return http.get()
                .uri("/api/products")
                .header("Authorization", "Bearer " + token)
                .accept(CSV)
                .exchange()
                .expectStatus()
                .isOk()
                .expectHeader()
                .valueEquals("Content-Disposition", "attachment; filename=\"wines.csv\"")
                .returnResult(String.class)
                .getResponseBody();
    }

    /// The header and the rows of this test's wines.
    private String rowsOfThisTest(String file) {
        var rows = List.of(file.split("\r\n"));
        return rows.stream()
                .filter(row -> row.equals(rows.getFirst()) || row.contains(producer))
                .reduce("", (all, row) -> all + row + "\r\n");
    }

    private ResponseSpec upload(String file, String query) {
        return upload(file, query, StandardCharsets.UTF_8);
    }

    private ResponseSpec upload(String file, String query, Charset charset) {
        return http.post()
                .uri("/api/products/imports" + query)
                .header("Authorization", "Bearer " + admin)
                .contentType(CSV)
                .body(file.getBytes(charset))
                .exchange();
    }

    private List<Found> found() {
        return http.get()
                .uri("/api/products?q={producer}", producer)
                .exchange()
                .expectStatus()
                .isOk()
                .returnResult(Page.class)
                .getResponseBody()
                .content();
    }

    private ProductId idOf(String name) {
        return found().stream()
                .filter(wine -> wine.name().equals(name))
                .findFirst()
                .orElseThrow()
                .id();
    }

    private record Page(List<Found> content) {}

    private record Found(
            ProductId id, String name, Integer vintage, int bottleMl, long price, int available) {}

    record ValidationProblem(String code, List<CellError> errors) {

        record CellError(int row, String field) {}
    }
}
