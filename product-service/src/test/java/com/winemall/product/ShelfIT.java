package com.winemall.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.test.TestTokens;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.JsonNode;

/// Filters with their counts, what a search understands, and the merchant's own terms.
@ProductServiceTest
class ShelfIT {

    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));
    private final RestTestClient http;
    private final Wines wines;
    private final JdbcClient jdbc;
    private final TransactionOperations transaction;
    private final PollingJob searchTexts;

    /// A word of its own, so that tests do not see each other's wines.
    private final String cellar = "cellar" + UUID.randomUUID().toString().replaceAll("\\D", "");

    ShelfIT(
            @LocalServerPort int port,
            JdbcClient jdbc,
            TransactionOperations transaction,
            @Qualifier("searchIndexJob") PollingJob searchTexts) {
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.searchTexts = searchTexts;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.wines = new Wines(http, admin);
    }

    @Test
    void each_choice_counts_the_wines_that_it_then_shows_in_either_language() {
        add(
                "A",
                Map.of(
                        "region",
                        "Bordeaux, Pauillac",
                        "grapes",
                        List.of("Merlot", "Syrah"),
                        "vintage",
                        2019,
                        "producerKo",
                        "라피트"));
        add(
                "B",
                Map.of(
                        "region",
                        "St-Emilion Grand Cru",
                        "grapes",
                        List.of("Shiraz", "시라"),
                        "vintage",
                        2020,
                        "bottleMl",
                        1500));
        add(
                "C",
                Map.of(
                        "region",
                        "Atlantis",
                        "grapes",
                        List.of(),
                        "nonVintage",
                        true,
                        "producer",
                        "Other",
                        "country",
                        "칠레"));

        assertThat(choices("REGION"))
                .containsExactly(
                        "Bordeaux 2", "Atlantis 1", "Médoc 1", "Pauillac 1", "Saint-Émilion 1");
        assertThat(choices("GRAPE")).containsExactly("Syrah/Shiraz 2", "Merlot 1");
        assertThat(choices("PRODUCER")).containsExactly("Domaine Test 2", "Other 1");
        assertThat(choices("VINTAGE")).containsExactly("NV 1", "2020 1", "2019 1");
        assertThat(choices("BOTTLE_ML")).containsExactly("750 2", "1500 1");
        Map.of(
                        "COUNTRY",
                        "country",
                        "REGION",
                        "region",
                        "GRAPE",
                        "grape",
                        "PRODUCER",
                        "producer",
                        "VINTAGE",
                        "vintage",
                        "BOTTLE_ML",
                        "bottleMl")
                .forEach((facet, filter) ->
                        assertThat(get("/facets", "", "of", facet).get("content"))
                                .isNotEmpty()
                                .allSatisfy(choice -> {
                                    for (var language : List.of("en", "ko")) {
                                        assertThat(
                                                        found(
                                                                "",
                                                                filter,
                                                                choice.get(language).asString()))
                                                .hasSize(choice.get("wines").asInt());
                                    }
                                }));
    }

    @Test
    void the_choices_follow_the_other_filters_but_not_their_own() {
        add("A", Map.of("region", "Barolo", "vintage", 2019));
        add("B", Map.of("region", "Rioja", "vintage", 2019, "forSale", false));
        add("C", Map.of("region", "Mosel", "vintage", 2020));

        assertThat(choices("REGION", "vintage", "2019", "region", "Rioja"))
                .containsExactly("Barolo 1", "Piedmont 1", "Rioja 1");
        assertThat(choices("VINTAGE", "available", "true")).containsExactly("2020 1", "2019 1");
        assertThat(choices("REGION", "find", "삐에")).containsExactly("Piedmont 1");
        assertThat(get("/facets", "", "of", "REGION", "size", "1").get("total").asInt())
                .isEqualTo(4);
        assertThat(found("", "forSale", "false")).containsExactly("B");
    }

    @Test
    void a_search_understands_abbreviations_conditions_foods_and_critics() {
        add(
                "Kiwi",
                Map.of(
                        "country",
                        "New Zealand",
                        "region",
                        "Marlborough",
                        "grapes",
                        "Sauvignon Blanc",
                        "price",
                        30_000,
                        "pairings",
                        List.of("굴")));
        add(
                "Franz",
                Map.of(
                        "region",
                        "St-Emilion",
                        "grapes",
                        "Cabernet Sauvignon",
                        "price",
                        90_000,
                        "bottleMl",
                        1500,
                        "pairings",
                        List.of("Beef"),
                        "scores",
                        List.of(Map.of("critic", "James Suckling", "points", 96)),
                        "tastingNote",
                        "Graphite."));
        add(
                "Pope",
                Map.of(
                        "region",
                        "Châteauneuf-du-Pape",
                        "grapes",
                        List.of("Garnacha", "Shiraz", "Mataro"),
                        "price",
                        90_000,
                        "nonVintage",
                        true,
                        "scores",
                        List.of(Map.of("critic", "RP", "points", 91))));

        Map.of(
                        "Kiwi",
                                List.of(
                                        "nz sb",
                                        "sav blanc",
                                        "oysters",
                                        "wines under 50,000",
                                        "5만원 이하 와인"),
                        "Franz",
                                List.of(
                                        "cab sauv",
                                        "st emilion",
                                        "bdx",
                                        "1.5L",
                                        "magnum",
                                        "steak",
                                        "wine for steak",
                                        "스테이크",
                                        "스테이크와 어울리는 와인",
                                        "95+",
                                        "js 96",
                                        "서클링",
                                        "graphite"),
                        "Pope", List.of("CdP", "rhone", "gsm", "syrah", "NV", "파커 90점 이상"))
                .forEach((name, searches) ->
                        searches.forEach(q -> assertThat(found(q)).as(q).containsExactly(name)));
    }

    @Test
    void only_staff_find_a_wine_by_the_merchants_own_number() {
        var number = UUID.randomUUID().toString();
        var wine = wines.add(Map.of("sku", "NV-" + number));

        for (var q : List.of("nv-" + number, number.substring(9))) {
            http.get()
                    .uri("/api/products?q={q}", q)
                    .header("Authorization", "Bearer " + admin)
                    .exchange()
                    .expectBody()
                    .jsonPath("$.content[*].id")
                    .isEqualTo(List.of(wine.toString()));
            http.get()
                    .uri("/api/products?q={q}", q)
                    .exchange()
                    .expectBody()
                    .jsonPath("$.content")
                    .isEmpty();
        }
    }

    @Test
    void a_term_of_the_merchant_is_shown_filtered_and_found_until_it_is_deleted() {
        var village = "Village " + UUID.randomUUID();
        var wine = add("A", Map.of("region", village));
        assertThat(missing()).contains(village);

        var term =
                save(Map.of("kind", "REGION", "en", village, "ko", "포도마을", "under", "모젤"))
                        .expectStatus()
                        .isOk()
                        .returnResult(JsonNode.class)
                        .getResponseBody();

        assertThat(wines.get(wine).at("/localized/ko/region").asString()).isEqualTo("포도마을");
        assertThat(found("", "region", "Mosel")).containsExactly("A");
        assertThat(missing()).doesNotContain(village);
        writeSearchTexts();
        assertThat(found("포도마을 mosel")).containsExactly("A");

        http.delete()
                .uri("/api/products/terms/own/{id}", term.get("id").asString())
                .header("Authorization", "Bearer " + admin)
                .exchange()
                .expectStatus()
                .isNoContent();

        assertThat(wines.get(wine).at("/localized/ko/region").asString()).isEqualTo(village);
        writeSearchTexts();
        assertThat(found("포도마을")).isEmpty();
    }

    @Test
    void a_term_cannot_take_the_name_of_another_or_lie_in_itself() {
        save(Map.of("kind", "REGION", "en", "Bordeaux", "ko", "부르고뉴", "under", "Pauillac"))
                .expectStatus()
                .isBadRequest()
                .expectBody()
                .jsonPath("$.errors[*].field")
                .isEqualTo(List.of("ko", "under"));
    }

    @Test
    void the_ledger_of_a_wine_can_be_written_while_the_job_writes_its_search_texts() {
        var wine = add("A", Map.of());

        transaction.executeWithoutResult(_ -> {
            jdbc.sql("update product set searchable_at = null where id = ?")
                    .param(wine.value())
                    .update();
            assertThat(searchTexts.handleDue(Integer.MAX_VALUE)).isPositive();

            // Another connection takes the lock that the ledger's foreign key needs.
            var referred =
                    CompletableFuture.supplyAsync(
                            () ->
                                    jdbc.sql(
                                                    "select id from product where id = ? for key share nowait")
                                            .param(wine.value())
                                            .query(UUID.class)
                                            .single(),
                            Thread::startVirtualThread);
            assertThat(referred.join()).isEqualTo(wine.value());
        });
    }

    /// Does the work of the polling job at once. The polling job may hold some of the rows
    /// meanwhile.
    private void writeSearchTexts() {
        await().until(() -> {
            transaction.executeWithoutResult(_ -> searchTexts.handleDue(searchTexts.batchMax()));
            return jdbc.sql(
                                    "select count(*) from product where searchable_at is distinct from updated_at and translations #>> '{ko,name}' = :cellar")
                            .param("cellar", cellar)
                            .query(Long.class)
                            .single()
                    == 0;
        });
    }

    private RestTestClient.ResponseSpec save(Map<String, String> term) {
        return http.put()
                .uri("/api/products/terms/own")
                .header("Authorization", "Bearer " + admin)
                .contentType(MediaType.APPLICATION_JSON)
                .body(term)
                .exchange();
    }

    private List<String> missing() {
        return http.get()
                .uri("/api/products/terms/missing?size=100")
                .header("Authorization", "Bearer " + admin)
                .exchange()
                .returnResult(JsonNode.class)
                .getResponseBody()
                .findValuesAsString("name");
    }

    private ProductId add(String name, Map<String, Object> special) {
        Map<String, Object> wine = new HashMap<>(Map.of("name", name, "nameKo", cellar));
        wine.putAll(special);
        return wines.add(wine);
    }

    private List<String> choices(String facet, String... query) {
        var all = Stream.concat(Stream.of("of", facet), Stream.of(query)).toArray(String[]::new);
        return get("/facets", "", all)
                .get("content")
                .valueStream()
                .map(choice -> choice.get("en").asString() + " " + choice.get("wines"))
                .toList();
    }

    private List<String> found(String words, String... query) {
        return get("", words, query)
                .get("content")
                .valueStream()
                .map(wine -> wine.get("name").asString())
                .toList();
    }

    /// @param query names and values in turn
    private JsonNode get(String path, String words, String... query) {
        var uri = new StringBuilder("/api/products" + path + "?q={q}");
        Map<String, String> values = new HashMap<>(Map.of("q", words + " " + cellar));
        for (int i = 0; i < query.length; i += 2) {
            uri.append("&%1$s={%1$s}".formatted(query[i]));
            values.put(query[i], query[i + 1]);
        }
        return http.get()
                .uri(uri.toString(), values)
                .exchange()
                .expectStatus()
                .isOk()
                .returnResult(JsonNode.class)
                .getResponseBody();
    }
}
