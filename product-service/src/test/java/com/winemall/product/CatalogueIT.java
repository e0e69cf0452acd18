package com.winemall.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.json.JsonCompareMode;
import org.springframework.test.web.servlet.client.RestTestClient;

@ProductServiceTest
class CatalogueIT {

    private final int port;
    private final RestTestClient http;
    private final Wines wines;
    private final JdbcClient jdbc;
    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));

    /// A country of its own, so that tests do not see each other's wines. It has no digit 2,
    /// because a search for a year also looks inside words.
    private final String country = "Land " + UUID.randomUUID().toString().replace('2', 'g');

    CatalogueIT(@LocalServerPort int port, JdbcClient jdbc) {
        this.port = port;
        this.jdbc = jdbc;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.wines = new Wines(http, admin);
    }

    @Test
    void a_wine_is_added_and_can_be_read_without_a_token() {
        var wine =
                wines.add(
                        Map.of(
                                "name",
                                "Château Test",
                                "country",
                                country,
                                "vintage",
                                2019,
                                "description",
                                "<b>bold</b>"));

        http.get()
                .uri("/api/products/{id}", wine)
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody()
                .json(
                        """
                        {"id":"%s","name":"Château Test","producer":"Domaine Test","type":"RED",
                         "country":"%s","region":"Bourgogne","grapes":["Pinot Noir"],"vintage":2019,
                         "abv":13.5,"price":45000,"available":10,"advertised":false,"waiting":0,
                         "description":"<b>bold</b>"}
                        """
                                .formatted(wine, country));
    }

    @Test
    void goods_have_no_bottles_and_no_wine_facts() {
        var box = wines.add(Map.of("name", "Gift box", "country", country, "type", "GOODS"));

        var stored = wines.get(box);

        assertThat(stored.get("title").asString()).isEqualTo("Domaine Test Gift box");
        assertThat(stored.get("packSize").asInt()).isZero();
        assertThat(stored.get("grapes").isEmpty()).isTrue();
        assertThat(stored.get("abv").isNull()).isTrue();
    }

    @Test
    void only_goods_have_a_pack_size_of_zero() {
        var wine = wines.add(Map.of("country", country));
        var box = wines.add(Map.of("country", country, "type", "GOODS"));

        wines.change(wine, Map.of("packSize", 0)).expectStatus().isBadRequest();
        wines.change(box, Map.of("type", "RED")).expectStatus().isBadRequest();
        wines.change(box, Map.of("type", "RED", "packSize", 1)).expectStatus().isOk();
    }

    @Test
    void a_page_of_wines_is_compressed_for_clients_that_accept_it() throws Exception {
        wines.add(Map.of("country", country));
        var request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/products"))
                        .header("Accept-Encoding", "gzip")
                        .build();

        try (var client = HttpClient.newHttpClient()) {
            var headers = client.send(request, BodyHandlers.discarding()).headers();

            assertThat(headers.firstValue("Content-Encoding")).contains("gzip");
        }
    }

    @Test
    void wines_are_found_by_words_without_accents_and_by_filters() {
        var chateau =
                wines.add(
                        Map.of("name", "Château Margaux", "country", country, "price", 1_200_000));
        var cava =
                wines.add(
                        Map.of(
                                "name",
                                "Cava Brut",
                                "country",
                                country,
                                "type",
                                "SPARKLING",
                                "grapes",
                                List.of("Xarel·lo", "Macabeo"),
                                "price",
                                25_000,
                                "initialStock",
                                0));

        assertThat(found("q", "chateau")).containsExactly(chateau);
        assertThat(found("q", "MACABEO brut")).containsExactly(cava);
        assertThat(found("q", "chateau macabeo")).isEmpty();
        assertThat(found("type", "SPARKLING")).containsExactly(cava);
        assertThat(found("minPrice", "30000")).containsExactly(chateau);
        assertThat(found("maxPrice", "30000")).containsExactly(cava);
        assertThat(found("available", "true")).containsExactly(chateau);
        assertThat(found("available", "false")).containsExactly(cava);
        assertThat(found("sort", "price")).containsExactly(cava, chateau);
        assertThat(found("sort", "-price")).containsExactly(chateau, cava);
        assertThat(found("sort", "price,asc")).containsExactly(cava, chateau);
        assertThat(found("sort", "price,desc")).containsExactly(chateau, cava);
        assertThat(found("sort", "newest")).containsExactly(cava, chateau);
        assertThat(found("sort", "available")).containsExactly(cava, chateau);
        assertThat(found("sort", "-available")).containsExactly(chateau, cava);
        assertThat(found("sort", "name", "size", "1", "page", "1")).containsExactly(chateau);
    }

    @Test
    void empty_search_parameters_are_ignored() {
        var wine = wines.add(Map.of("name", "Anything " + country));

        var all =
                http.get()
                        .uri(
                                "/api/products?q={q}&country=&type=&minPrice=&maxPrice=&available="
                                        + "&sort=&page=&size=",
                                country)
                        .exchange();

        all.expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.content[0].id")
                .isEqualTo(wine.toString());
    }

    @Test
    void every_wine_has_the_same_fields() {
        var wine =
                wines.add(
                        Map.of("name", "Test", "country", country, "grapes", "Merlot", "abv", 20));

        var found = http.get().uri("/api/products/{id}", wine).exchange();

        found.expectBody()
                .json(
                        """
                        {"id":"%s","name":"Test","producer":"Domaine Test","type":"RED",
                         "title":"Domaine Test","titleKo":"Domaine Test",
                         "country":"%s","region":"Bourgogne","grapes":["Merlot"],"vintage":null,
                         "nonVintage":false,"bottleMl":750,"packSize":1,"lwin":null,"sku":null,"barcode":null,
                         "barcodeOnCase":null,"facts":[],"responsibleBusiness":null,"missingFoodInformation":[],
                         "abv":20,"price":45000,"status":"PUBLISHED","featured":false,"priceBefore":null,"available":10,"forSale":true,"advertised":false,"waiting":0,
                         "description":null,"photo":null,"photos":[],
                         "allergens":null,"allergensKo":null,"ingredients":null,"ingredientsKo":null,
                         "energyKj":null,"energyKcal":null,"carbohydrate":null,"sugars":null,
                         "tastingNote":null,"tastingNoteKo":null,"pairings":[],"scores":[],
                         "nameKo":null,"producerKo":null,"descriptionKo":null,
                         "titleFr":"Domaine Test","tastingNoteFr":null,"allergensFr":null,"ingredientsFr":null,
                         "nameFr":null,"producerFr":null,"descriptionFr":null,
                         "titleDe":"Domaine Test","tastingNoteDe":null,"allergensDe":null,"ingredientsDe":null,
                         "nameDe":null,"producerDe":null,"descriptionDe":null,
                         "localized":{
                           "de":{"country":"%2$s","region":"Burgund","grapes":["Merlot"],
                                 "pairings":[],"critics":[]},
                           "fr":{"country":"%2$s","region":"Bourgogne","grapes":["Merlot"],
                                 "pairings":[],"critics":[]},
                           "en":{"country":"%2$s","region":"Burgundy","grapes":["Merlot"],
                                 "pairings":[],"critics":[]},
                           "ko":{"country":"%2$s","region":"부르고뉴","grapes":["메를로"],
                                 "pairings":[],"critics":[]}}}
                        """
                                .formatted(wine, country),
                        JsonCompareMode.STRICT);
    }

    @Test
    void a_photo_has_an_address_of_its_own_until_it_is_replaced() {
        var wine = wines.add(Map.of("country", country));
        wines.photograph(wine, Wines.photo("png", 8)).expectStatus().isNoContent();
        var first = photoOf(wine);

        http.get()
                .uri(first)
                .exchange()
                .expectStatus()
                .isOk()
                .expectHeader()
                .contentType(MediaType.IMAGE_PNG)
                .expectHeader()
                .valueEquals("Cache-Control", "max-age=31536000, private, immutable");
        wines.photograph(wine, Wines.photo("jpg", 8)).expectStatus().isNoContent();
        http.get().uri(photoOf(wine)).exchange().expectHeader().contentType(MediaType.IMAGE_JPEG);
        http.get().uri(first).exchange().expectStatus().isNotFound();

        http.delete()
                .uri("/api/products/{id}/photo", wine)
                .header("Authorization", "Bearer " + admin)
                .exchange()
                .expectStatus()
                .isNoContent();
        assertThat(photoOf(wine)).isNull();
    }

    @Test
    void a_photo_gets_smaller_sizes_even_behind_an_unreadable_one() throws IOException {
        var wine = wines.add(Map.of("country", country));
        jdbc.sql(
                        """
                        insert into product_photo (id, product_id, position, type, content)
                        values (gen_random_uuid(), :wine, 0, 'image/jpeg', 'no photo'),
                               (gen_random_uuid(), :wine, 1, 'image/jpeg', :photo)
                        """)
                .param("wine", wine.value())
                .param("photo", Wines.photo("jpg", 700))
                .update();
        var photo = wines.get(wine).at("/photos/1").asString();

        await().until(() -> widthOf(photo + "?size=SMALL") == 240);

        assertThat(widthOf(photo + "?size=MEDIUM")).isEqualTo(560);
        assertThat(widthOf(photo + "?size=LARGE")).isEqualTo(700);
        assertThat(widthOf(photo)).isEqualTo(700);
        http.get().uri(photo + "?size=HUGE").exchange().expectStatus().isBadRequest();
    }

    private int widthOf(String photo) throws IOException {
        var response =
                http.get().uri(photo).exchange().expectStatus().isOk().returnResult(byte[].class);
        return ImageIO.read(new ByteArrayInputStream(response.getResponseBody())).getWidth();
    }

    @Test
    void the_lookup_of_sizes_has_the_bottle_of_a_case_and_leaves_unknown_wines_out() {
        var magnums = wines.add(Map.of("country", country, "bottleMl", 1_500, "packSize", 3));

        http.post()
                .uri("/lookups/bottle-sizes")
                .header(ServiceKeys.HEADER, TestTokens.SERVICE_KEY)
                .body(Map.of("ids", List.of(magnums.toString(), UUID.randomUUID().toString())))
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody()
                .json("[{\"id\":\"%s\",\"bottleMl\":1500}]".formatted(magnums));
    }

    @Test
    void the_lookup_for_emails_has_the_title_and_the_price_of_a_wine() {
        var wine = wines.add(Map.of("country", country, "price", 52_000));

        http.get()
                .uri("/lookups/wines/" + wine)
                .header(ServiceKeys.HEADER, TestTokens.SERVICE_KEY)
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody()
                .json(
                        "{\"id\":\"%s\",\"price\":52000,\"packSize\":1,\"forSale\":true,\"available\":10}"
                                .formatted(wine))
                .jsonPath("$.title.ko")
                .isNotEmpty();
        http.get()
                .uri("/lookups/wines/" + UUID.randomUUID())
                .header(ServiceKeys.HEADER, TestTokens.SERVICE_KEY)
                .exchange()
                .expectStatus()
                .isNotFound();
    }

    @Test
    void the_lookup_for_replacements_counts_the_bottles_of_a_wine_that_is_off_sale() {
        var wine = wines.add(Map.of("country", country, "forSale", false));

        http.post()
                .uri("/lookups/stock")
                .header(ServiceKeys.HEADER, TestTokens.SERVICE_KEY)
                .contentType(MediaType.APPLICATION_JSON)
                .body("[\"%s\",\"%s\"]".formatted(wine, UUID.randomUUID()))
                .exchange()
                .expectBody(String.class)
                .isEqualTo("{\"%s\":{\"units\":10,\"available\":0}}".formatted(wine));
    }

    @Test
    void the_lookup_for_webhooks_has_the_stock_of_a_wine() {
        var wine = wines.add(Map.of("country", country, "forSale", false));

        http.get()
                .uri("/lookups/stock")
                .header(ServiceKeys.HEADER, TestTokens.SERVICE_KEY)
                .exchange()
                .expectBody()
                .jsonPath(
                        "$[?(@.productId == '" + wine + "' && @.onHand == 10 && @.available == 0)]")
                .isNotEmpty();
    }

    @Test
    void a_file_that_is_no_photo_changes_nothing() {
        var wine = wines.add(Map.of("country", country));
        wines.photograph(wine, Wines.photo("png", 8)).expectStatus().isNoContent();
        var photo = photoOf(wine);

        wines.photograph(wine, Wines.photo("gif", 8))
                .expectStatus()
                .isEqualTo(422)
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("UNREADABLE_PHOTO");
        wines.photograph(wine, new byte[256 * 1024 + 1]).expectStatus().isEqualTo(422);
        wines.photograph(new ProductId(UUID.randomUUID()), Wines.photo("png", 8))
                .expectStatus()
                .isNotFound();

        assertThat(photoOf(wine)).isEqualTo(photo);
    }

    private String photoOf(ProductId wine) {
        return http.get()
                .uri("/api/products/{id}", wine)
                .exchange()
                .returnResult(Photographed.class)
                .getResponseBody()
                .photo();
    }

    private record Photographed(String photo) {}

    @Test
    void an_empty_wine_is_rejected_with_all_missing_fields() {
        var problem =
                wines.post(Map.of())
                        .expectStatus()
                        .isBadRequest()
                        .returnResult(ValidationProblem.class)
                        .getResponseBody();

        assertThat(problem.errors())
                .extracting(ValidationProblem.FieldError::field)
                .containsExactlyInAnyOrder(
                        "name", "producer", "type", "country", "price", "initialStock");
    }

    @Test
    void alcohol_region_and_grapes_are_optional_and_can_be_removed() {
        var unknown =
                """
                {"abv":null,"region":"","grapes":[],"localized":{"ko":{"region":"","grapes":[]}}}
                """;
        var plain =
                Map.of(
                        "name",
                        "N",
                        "producer",
                        "P",
                        "type",
                        "RED",
                        "country",
                        country,
                        "price",
                        1000,
                        "initialStock",
                        1);
        var described = wines.add(Map.of("country", country));
        Map<String, Object> removal = new HashMap<>(Map.of("grapes", List.of()));
        removal.put("abv", null);
        removal.put("region", null);

        wines.post(plain).expectStatus().isCreated().expectBody().json(unknown);
        wines.change(described, removal).expectBody().json(unknown);
        wines.change(described, Map.of("abv", 0)).expectBody().json("{\"abv\":0}");
    }

    @Test
    void a_body_must_be_json() {
        http.post()
                .uri("/api/products")
                .header("Authorization", "Bearer " + admin)
                .header("Content-Type", "application/yaml")
                .body("name: N")
                .exchange()
                .expectStatus()
                .isEqualTo(415)
                .expectHeader()
                .value("Accept", accepted -> assertThat(accepted).doesNotContain("yaml"));
    }

    @Test
    void search_text_is_never_run_as_sql_or_as_a_pattern() {
        wines.add(Map.of("name", "100% Merlot", "country", country));

        assertThat(found("q", "100%")).hasSize(1);
        assertThat(found("q", "%")).hasSize(1);
        assertThat(found("q", "_")).isEmpty();
        assertThat(found("q", "' or 1=1 --")).isEmpty();
        assertThat(found("q", "'; drop table product; --")).isEmpty();
        assertThat(found("q", "<script>alert(1)</script>")).isEmpty();
        assertThat(found()).hasSize(1);
    }

    @Test
    void invalid_searches_are_rejected() {
        for (var query :
                List.of(
                        "size=101",
                        "size=0",
                        "page=-1",
                        "page=two",
                        "sort=colour",
                        "type=PURPLE",
                        "minPrice=-1",
                        "available=maybe")) {
            http.get()
                    .uri("/api/products?" + query)
                    .exchange()
                    .expectStatus()
                    .isBadRequest()
                    .expectBody()
                    .jsonPath("$.code")
                    .isEqualTo("INVALID_REQUEST")
                    .jsonPath("$.errors[0].field")
                    .isNotEmpty();
        }
    }

    @Test
    void a_change_affects_only_the_given_fields() {
        var wine = wines.add(Map.of("country", country, "vintage", 2019));

        wines.change(wine, Map.of("name", "Neuer Name", "price", 50_000))
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.name")
                .isEqualTo("Neuer Name")
                .jsonPath("$.price")
                .isEqualTo(50_000)
                .jsonPath("$.vintage")
                .isEqualTo(2019);
        assertThat(found("q", "neuer")).containsExactly(wine);
    }

    @Test
    void a_magnum_is_a_wine_of_its_own_and_found_by_its_name() {
        wines.add(Map.of("name", "Talbot", "country", country, "vintage", 2018));
        var magnum =
                wines.add(
                        Map.of(
                                "name",
                                "Talbot",
                                "country",
                                country,
                                "vintage",
                                2018,
                                "bottleMl",
                                1500,
                                "lwin",
                                "1011872201801500"));

        assertThat(found("q", "talbot magnum")).containsExactly(magnum);
        assertThat(found("q", "1011872")).containsExactly(magnum);
        for (var invalid :
                List.of(
                        "{\"vintage\":2019}",
                        "{\"bottleMl\":750}",
                        "{\"nonVintage\":true}",
                        "{\"lwin\":\"123\"}",
                        "{\"vintage\":2018,\"nonVintage\":true}")) {
            wines.change(magnum, invalid).expectStatus().isBadRequest();
        }
        wines.change(magnum, Map.of("vintage", 2019, "lwin", "10118722019")).expectStatus().isOk();
    }

    @Test
    void a_year_ends_non_vintage_and_non_vintage_empties_the_year() {
        var wine = wines.add(Map.of("country", country, "nonVintage", true));

        wines.change(wine, Map.of("vintage", 2019))
                .expectBody()
                .json("{\"vintage\":2019,\"nonVintage\":false}");
        wines.change(wine, Map.of("nonVintage", true))
                .expectBody()
                .json("{\"vintage\":null,\"nonVintage\":true}");
    }

    @Test
    void a_price_that_was_cut_is_compared_with_the_lowest_of_the_weeks_before() {
        var wine = wines.add(Map.of("country", country, "price", 60_000));
        daysPass(2);

        assertThat(priceBefore(wine, 70_000)).isNull();
        assertThat(priceBefore(wine, 65_000)).isNull();
        assertThat(priceBefore(wine, 50_000)).isEqualTo(60_000);
        assertThat(priceBefore(wine, 55_000)).isNull();

        daysPass(15);
        assertThat(priceBefore(wine, 40_000)).isEqualTo(50_000);
        daysPass(15);
        assertThat(priceBefore(wine, 39_000)).isEqualTo(40_000);
        daysPass(21);
        assertThat(priceBefore(wine, 39_000)).isNull();
    }

    @Test
    void a_price_that_was_mistyped_for_a_minute_is_not_advertised_as_a_cut() {
        var wine = wines.add(Map.of("price", 450_000));
        assertThat(priceBefore(wine, 45_000)).isNull();

        daysPass(30);
        assertThat(priceBefore(wine, 400_000)).isNull();
        assertThat(priceBefore(wine, 40_000)).as("the real cut").isEqualTo(45_000);
    }

    @Test
    void a_price_that_was_never_offered_is_not_advertised_as_a_cut() {
        var wine = wines.add(Map.of("price", 90_000, "forSale", false));
        daysPass(5);
        wines.change(wine, Map.of("forSale", true)).expectStatus().isOk();

        assertThat(priceBefore(wine, 45_000)).isNull();
    }

    @Test
    void the_merchant_can_end_a_cut_from_a_mistake_that_was_noticed_late() {
        var wine = wines.add(Map.of("price", 450_000));
        daysPass(3);
        assertThat(priceBefore(wine, 45_000)).isEqualTo(450_000);

        wines.change(wine, Map.of("priceBefore", 99_000)).expectStatus().isBadRequest();
        wines.change(wine, "{\"priceBefore\":null}").expectStatus().isOk();

        assertThat(wines.get(wine).get("priceBefore").isNull()).isTrue();
    }

    private Integer priceBefore(ProductId wine, int price) {
        return wines.change(wine, Map.of("price", price))
                .expectStatus()
                .isOk()
                .returnResult(Priced.class)
                .getResponseBody()
                .priceBefore();
    }

    private static void daysPass(int days) {
        TestClock.RUNNING.advance(Duration.ofDays(days));
    }

    @Test
    void null_clears_optional_fields() {
        var wine =
                wines.add(
                        Map.of(
                                "name",
                                "Cleared",
                                "country",
                                country,
                                "vintage",
                                2019,
                                "description",
                                "Dry",
                                "reorderQuantity",
                                500,
                                "stockManagerEmail",
                                "kim@example.com"));

        wines.change(
                        wine,
                        """
                        {"vintage":null,"description":null,"reorderPoint":null,
                         "reorderQuantity":null,"adManagerEmail":null,"stockManagerEmail":null}
                        """)
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.vintage")
                .isEmpty()
                .jsonPath("$.description")
                .isEmpty();

        assertThat(
                        jdbc.sql(
                                        """
                                        select num_nulls(reorder_quantity, stock_manager_email)
                                        from product
                                        where id = :id
                                        """)
                                .param("id", wine.value())
                                .query(Integer.class)
                                .single())
                .isEqualTo(2);
        assertThat(found("q", "2019")).isEmpty();
    }

    @Test
    void unknown_fixed_and_missing_values_are_rejected_in_a_change() {
        var wine = wines.add(Map.of("name", "Before", "country", country, "vintage", 2019));

        for (var invalid :
                List.of(
                        "{\"name\":null,\"vintage\":2020}",
                        "{\"price\":null}",
                        "{\"forSale\":null}",
                        "{\"grapes\":[null]}",
                        "{\"colour\":\"red\",\"vintage\":2020}",
                        "{\"initialStock\":5}",
                        "{\"available\":5}",
                        "{\"id\":\"" + wine + "\"}",
                        "{\"vintage\":99}",
                        "{\"reorderQuantity\":0}",
                        "{\"adManagerEmail\":\"not-an-address\"}")) {
            wines.change(wine, invalid)
                    .expectStatus()
                    .isBadRequest()
                    .expectBody()
                    .jsonPath("$.code")
                    .isEqualTo("INVALID_REQUEST")
                    .jsonPath("$.errors[0].field")
                    .isNotEmpty();
        }
        http.get()
                .uri("/api/products/{id}", wine)
                .exchange()
                .expectBody()
                .jsonPath("$.vintage")
                .isEqualTo(2019);
    }

    @Test
    void text_is_normalized_before_its_length_is_checked() {
        var decomposed = "e\u0301".repeat(200);

        var wine = wines.add(Map.of("name", " " + decomposed + "\n", "country", country));

        http.get()
                .uri("/api/products/{id}", wine)
                .exchange()
                .expectBody()
                .jsonPath("$.name")
                .isEqualTo("é".repeat(200));
    }

    @Test
    void invalid_wines_are_rejected() {
        for (var invalid :
                List.<Map<String, Object>>of(
                        Map.of("name", " "),
                        Map.of("price", 0),
                        Map.of("price", -1),
                        Map.of("price", "cheap"),
                        Map.of("abv", 101),
                        Map.of("type", "PURPLE"),
                        Map.of("grapes", List.of(" ")),
                        Map.of("barcode", "12345"),
                        Map.of("barcode", "4006381333932"),
                        Map.of("initialStock", -1),
                        Map.of("initialStock", 1e9),
                        Map.of("reorderQuantity", 0),
                        Map.of("adManagerEmail", "not-an-address"),
                        Map.of("stockManagerEmail", "hélène@example.com"),
                        Map.of("vintage", 99),
                        Map.of("name", "x".repeat(201)))) {
            var body = new HashMap<String, Object>();
            body.putAll(
                    Map.of(
                            "name",
                            "N",
                            "producer",
                            "P",
                            "type",
                            "RED",
                            "country",
                            country,
                            "region",
                            "R",
                            "grapes",
                            List.of("G"),
                            "abv",
                            12,
                            "price",
                            1000,
                            "initialStock",
                            1));
            body.putAll(invalid);

            wines.post(body)
                    .expectStatus()
                    .isBadRequest()
                    .expectBody()
                    .jsonPath("$.code")
                    .isEqualTo("INVALID_REQUEST");
        }
        assertThat(found()).isEmpty();
    }

    @Test
    void a_manager_without_an_address_is_rejected() {
        var wine = wines.add(1);
        for (var field : List.of("adManagerEmail", "stockManagerEmail")) {
            var body = Map.of(field, "");

            for (var response : List.of(wines.post(body), wines.change(wine, body))) {
                var problem =
                        response.expectStatus()
                                .isBadRequest()
                                .returnResult(ValidationProblem.class)
                                .getResponseBody();

                assertThat(problem.errors())
                        .extracting(ValidationProblem.FieldError::field)
                        .contains(field);
            }
        }
    }

    @Test
    void the_same_request_sent_twice_adds_one_wine() {
        var body =
                Map.of(
                        "name",
                        "Once",
                        "producer",
                        "P",
                        "type",
                        "RED",
                        "country",
                        country,
                        "region",
                        "R",
                        "grapes",
                        List.of("G"),
                        "abv",
                        12,
                        "price",
                        1000,
                        "initialStock",
                        1);
        var key = UUID.randomUUID().toString();

        for (int i = 0; i < 2; i++) {
            http.post()
                    .uri("/api/products")
                    .header("Authorization", "Bearer " + admin)
                    .header("Idempotency-Key", key)
                    .contentType(MediaType.APPLICATION_JSON)
                    .body(body)
                    .exchange()
                    .expectStatus()
                    .isCreated();
        }

        assertThat(found()).hasSize(1);
    }

    @Test
    void an_unknown_wine_is_not_found() {
        http.get()
                .uri("/api/products/{id}", UUID.randomUUID())
                .exchange()
                .expectStatus()
                .isNotFound()
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("PRODUCT_NOT_FOUND");
        http.get().uri("/api/products/not-an-id").exchange().expectStatus().isBadRequest();
    }

    @Test
    void only_administrators_add_and_change_wines() {
        var customer = TestTokens.customer(new CustomerId(UUID.randomUUID()));

        http.post()
                .uri("/api/products")
                .header("Authorization", "Bearer " + customer)
                .contentType(MediaType.APPLICATION_JSON)
                .body("{}")
                .exchange()
                .expectStatus()
                .isForbidden();
        http.post().uri("/api/products").exchange().expectStatus().isUnauthorized();
    }

    /// @param query names and values, as a person would type them
    private List<ProductId> found(String... query) {
        return http
                .get()
                .uri(builder -> {
                    builder.path("/api/products").queryParam("country", "{country}");
                    Map<String, Object> values = new HashMap<>();
                    values.put("country", country);
                    for (int i = 0; i < query.length; i += 2) {
                        builder.queryParam(query[i], "{" + query[i] + "}");
                        values.put(query[i], query[i + 1]);
                    }
                    return builder.build(values);
                })
                .exchange()
                .expectStatus()
                .isOk()
                .returnResult(Page.class)
                .getResponseBody()
                .content()
                .stream()
                .map(Found::id)
                .toList();
    }

    private record Page(List<Found> content) {}

    private record Found(ProductId id) {}

    private record Priced(Integer priceBefore) {}

    record ValidationProblem(List<FieldError> errors) {

        record FieldError(String field) {}
    }
}
