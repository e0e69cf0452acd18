package com.winemall.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;

@ProductServiceTest
class SearchIT {

    private final RestTestClient http;
    private final JdbcClient jdbc;
    private final Wines wines;

    /// A word of its own, so that tests do not see each other's wines. It has no digit 2, because a
    /// search for a year also looks inside words.
    private final String cellar =
            "cellar" + UUID.randomUUID().toString().replace("-", "").replace('2', 'g');

    SearchIT(@LocalServerPort int port, JdbcClient jdbc) {
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.jdbc = jdbc;
        this.wines = new Wines(http, TestTokens.admin(new CustomerId(UUID.randomUUID())));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "almaviva 2020",
                "almaviva chile",
                "chile",
                "almaviva red",
                "레드",
                "레드 와인 칠레",
                "maipo carmenere",
                "알마비바",
                "ㅇㅁㅂㅂ",
            })
    void year_country_region_type_grapes_and_producer_are_searched_together(String words) {
        var almaviva =
                add(
                        Map.of(
                                "name", "Almaviva 알마비바",
                                "country", "Chile",
                                "region", "Maipo Valley",
                                "vintage", 2020,
                                "grapes", List.of("Cabernet Sauvignon", "Carménère")));
        add(Map.of("name", "Opus", "country", "Italy", "type", "WHITE", "vintage", 2019));

        assertThat(found(words)).containsExactly(almaviva);
    }

    @ParameterizedTest
    @ValueSource(strings = {"d'yquem", "d’yquem", "D´YQUEM", "dyquem", "ㅅㄸ", "샤또"})
    void a_name_is_found_as_customers_type_it(String words) {
        var yquem = add(Map.of("name", "Château d’Yquem 샤또 디켐"));
        add(Map.of("name", "Großes Gewächs Œuvre"));

        assertThat(found(words)).containsExactly(yquem);
    }

    @ParameterizedTest
    @CsvSource({
        "돔 페리뇽, EXACT",
        "돔페리뇽, EXACT",
        "돔 패리농, NEAR",
        "돔 뻬리, EXACT",
        "모엣샹동돔페리뇽, EXACT",
        "프랑스산 샴페인, EXACT",
        "피노누아, EXACT",
        "브리오슈, EXACT",
        "toasty, EXACT",
        "perignom, NEAR",
        "preignon, NEAR",
        "domperignon, EXACT",
        "돔 페리뇽 가격, PARTIAL"
    })
    void a_wine_is_found_in_either_language_however_it_is_written(String words, String match) {
        var wine =
                add(
                        Map.of(
                                "name", "Dom Pérignon",
                                "nameKo", "돔 페리뇽",
                                "producerKo", "모엣 샹동",
                                "region", "Champagne",
                                "description", "Toasty and taut.",
                                "descriptionKo", "브리오슈와 레몬 향이 납니다."));
        add(Map.of("name", "Opus", "country", "Italy", "grapes", "Merlot"));

        var page = page(words, "partial", "true");

        assertThat(page.content()).first().isEqualTo(new Found(wine));
        assertThat(page.match()).isEqualTo(match);
    }

    @Test
    void a_wine_without_a_korean_name_is_found_by_its_sound() {
        var wine = add(Map.of("name", "Château Tignanello"));

        assertThat(found("샤토 티냐넬로")).containsExactly(wine);
    }

    @Test
    void the_exact_ranks_above_the_near_and_the_name_above_the_region() {
        var inside = add(Map.of("name", "A 르딸보"));
        var alike = add(Map.of("name", "B 탈보"));
        var region = add(Map.of("name", "C", "region", "딸보"));
        var name = add(Map.of("name", "D 딸보"));
        var typo = add(Map.of("name", "E 딸바"));

        assertThat(found("딸보")).containsExactly(name, region, alike, inside);
        assertThat(found("딸보", "size", "2", "page", "1")).containsExactly(alike, inside);
        assertThat(found("딸보", "size", "2", "after", name.toString()))
                .containsExactly(region, alike);
        assertThat(found("딸보", "sort", "name")).containsExactly(inside, alike, region, name);
        assertThat(found("딸바")).containsExactly(typo);
    }

    @Test
    void every_word_has_to_match_unless_a_part_is_requested_and_numbers_have_no_typos() {
        var wine = add(Map.of("name", "Almaviva", "vintage", 2020));

        assertThat(found("almaviva 2021")).isEmpty();
        assertThat(found("almaviva 2021", "partial", "true")).startsWith(wine);
    }

    @Test
    void a_filter_does_not_make_a_search_less_strict() {
        add(Map.of("name", "Barolo", "type", "RED"));
        add(Map.of("name", "Barola", "type", "WHITE"));

        assertThat(found("barolo", "type", "WHITE")).isEmpty();
    }

    @Test
    void the_longest_searches_and_names_are_handled() {
        var wine = add(Map.of("name", "x".repeat(200), "nameKo", "뷁".repeat(200)));

        assertThat(found("뷁".repeat(150))).containsExactly(wine);
        assertThat(found("x ".repeat(75))).containsExactly(wine);
        assertThat(found("qz".repeat(75), "partial", "true")).containsExactly(wine);
    }

    @Test
    void a_country_is_the_same_in_either_language() {
        var english = add(Map.of("name", "A", "country", "Argentina"));
        var korean = add(Map.of("name", "B", "country", "아르헨티나", "grapes", "카베르네 쇼비뇽"));
        add(Map.of("country", "Chile"));

        for (var country : List.of("argentina", "아르헨티나", "AR")) {
            assertThat(found("", "country", country)).containsExactly(english, korean);
        }
        assertThat(found("cabernet")).containsExactly(korean);
        get("/api/products/countries")
                .jsonPath("$[?(@.ko == '아르헨티나')].en")
                .isEqualTo(List.of("Argentina"));
        get("/api/products/terms")
                .jsonPath("$.grapes[?(@.en == 'Malbec')].ko")
                .isEqualTo(List.of("말벡"));
    }

    @Test
    void wines_and_the_terms_that_wines_have_are_suggested_while_a_word_is_typed() {
        var wine = add(Map.of("name", "Kakheti Red", "grapes", "Saperavi"));

        // On the way to 사페, a keyboard shows 샆. Savagnin and Savoie are listed, but not sold.
        for (var query : List.of("샆", "사페", "sape")) {
            get("/api/products/suggestions?q={q}", query)
                    .jsonPath("$.terms[?(@.en == 'Saperavi')].ko")
                    .isEqualTo(List.of("사페라비"));
        }
        get("/api/products/suggestions?q=sav").json("{\"terms\":[]}");
        get("/api/products/suggestions?q={q}", "샆 " + cellar)
                .jsonPath("$.wines[*].id")
                .isEqualTo(List.of(wine.toString()));
        http.get().uri("/api/products/suggestions").exchange().expectStatus().isBadRequest();
    }

    @Test
    void a_korean_name_can_be_changed_and_removed_but_not_be_blank() {
        var wine = add(Map.of("name", "Zeta", "nameKo", "가을"));
        var other = add(Map.of("name", "Alpha", "nameKo", "나무"));
        assertThat(found("", "sort", "nameKo")).containsExactly(wine, other);

        wines.change(wine, Map.of("nameKo", " ")).expectStatus().isBadRequest();
        assertThat(found("가을")).containsExactly(wine);
        wines.change(wine, "{\"nameKo\":null}").expectStatus().isOk();

        assertThat(found("가을")).isEmpty();
    }

    private RestTestClient.BodyContentSpec get(String uri, Object... values) {
        return http.get().uri(uri, values).exchange().expectStatus().isOk().expectBody();
    }

    @Test
    void a_changed_wine_is_found_by_its_new_words_only() {
        var wine = add(Map.of("name", "Almaviva", "country", "Chile"));

        wines.change(wine, Map.of("country", "Georgia", "vintage", 1999)).expectStatus().isOk();

        assertThat(found("조지아 1999")).containsExactly(wine);
        assertThat(found("chile")).isEmpty();
    }

    @Test
    void names_are_sorted_without_regard_to_accents_and_capitals() {
        var z = add(Map.of("name", "Zeta"));
        var e2 = add(Map.of("name", "Émile"));
        var e1 = add(Map.of("name", "Eden"));
        var e3 = add(Map.of("name", "epsilon"));

        assertThat(found("", "sort", "name")).containsExactly(e1, e2, e3, z);
        assertThat(found("", "sort", "-name")).containsExactly(z, e3, e2, e1);
    }

    @Test
    void wines_that_a_migration_has_changed_are_found_soon() {
        var wine = add(Map.of("name", "Almaviva"));
        jdbc.sql(
                        """
                        update product
                        set name = 'Épilogue', search_text = '', updated_at = now()
                        where id = :id
                        """)
                .param("id", wine.value())
                .update();

        TestClock.RUNNING.advance(Duration.ofSeconds(5));

        await().until(() -> found("epilogue").equals(List.of(wine)));
    }

    @Test
    void paging_after_a_wine_repeats_and_skips_none() {
        for (int vintage : List.of(2001, 2002, 2003, 2004)) {
            add(Map.of("name", "Wine", "vintage", vintage, "price", 10_000));
        }
        for (var sort : List.of("newest", "-newest", "price", "-price", "name", "vintage")) {
            var all = found("", "sort", sort);
            var read = new ArrayList<>(found("", "sort", sort, "size", "2"));
            var newcomer = add(Map.of("name", "Aaa", "vintage", 1900, "price", 1));

            read.addAll(found("", "sort", sort, "size", "50", "after", read.getLast().toString()));

            read.remove(newcomer);
            assertThat(read).as(sort).isEqualTo(all);
        }
    }

    @Test
    void wines_without_a_vintage_come_last_and_paging_continues_after_them() {
        var none = new HashMap<String, Object>();
        none.put("vintage", null);
        var blend = add(none);
        var old = add(Map.of("vintage", 1990));
        var young = add(Map.of("vintage", 2020));

        assertThat(found("", "sort", "vintage")).containsExactly(old, young, blend);
        assertThat(found("", "sort", "-vintage")).containsExactly(young, old, blend);
        assertThat(found("", "sort", "-vintage", "after", old.toString())).containsExactly(blend);
    }

    @Test
    void a_list_cannot_continue_after_an_unknown_wine() {
        http.get()
                .uri("/api/products?after={id}", UUID.randomUUID())
                .exchange()
                .expectStatus()
                .isBadRequest()
                .expectBody()
                .jsonPath("$.errors[0].field")
                .isEqualTo("after");
    }

    private ProductId add(Map<String, Object> special) {
        Map<String, Object> wine = new HashMap<>(Map.of("producer", cellar));
        wine.putAll(special);
        return wines.add(wine);
    }

    private List<ProductId> found(String words, String... query) {
        return page(words, query).content().stream().map(Found::id).toList();
    }

    private Page page(String words, String... query) {
        return http.get()
                .uri(builder -> {
                    builder.path("/api/products").queryParam("q", "{q}");
                    Map<String, Object> values = new HashMap<>();
                    values.put("q", words + " " + cellar);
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
                .getResponseBody();
    }

    private record Page(List<Found> content, String match) {}

    private record Found(ProductId id) {}
}
