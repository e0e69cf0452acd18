package com.winemall.product.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.ProductId;
import com.winemall.product.ProductServiceTest;
import com.winemall.product.catalogue.ProductWriter;
import com.winemall.product.catalogue.ProductsStored;
import com.winemall.product.wine.ProductFieldBinder;
import com.winemall.starter.web.Paging;
import com.winemall.test.TestClock;
import jakarta.validation.Validator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Searches the wines of `./mall up` as the storefront does. The transaction hides the wines of
/// other tests, and is rolled back.
@ProductServiceTest
@Transactional
class SampleShopSearchIT {

    private static final Path WINES = Path.of("../tools/local-mall/src/main/resources/wines.json");

    private final ProductWriter products;
    private final ProductSearchRepository productSearchRepository;
    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final ProductFieldBinder fields;
    private final Map<ProductId, String> keys = new HashMap<>();

    SampleShopSearchIT(
            ProductWriter products,
            ProductSearchRepository productSearchRepository,
            JdbcClient jdbc,
            JsonMapper json,
            Validator validator) {
        this.products = products;
        this.productSearchRepository = productSearchRepository;
        this.jdbc = jdbc;
        this.json = json;
        this.fields = new ProductFieldBinder(json, validator);
    }

    @BeforeEach
    void stock_the_shop() {
        jdbc.sql("update product set search_text = '', search_description = ''").update();
        jdbc.sql("delete from search_term").update();
        for (var wine : json.readTree(WINES)) {
            var id = new ProductId(UUID.randomUUID());
            products.addAll(
                    Map.of(id, fields.read((ObjectNode) wine)),
                    TestClock.now(),
                    ProductsStored.Indexing.NOW);
            keys.put(id, wine.get("key").asString());
        }
    }

    @Test
    void of_a_hundred_spellings_95_find_their_wine_among_the_first_three() throws IOException {
        var spellings =
                new ClassPathResource("spellings.txt")
                        .getContentAsString(UTF_8)
                        .lines()
                        .filter(line -> !line.startsWith("#"))
                        .map(line -> line.split(" \\| "))
                        .toList();

        var missed =
                spellings.stream()
                        .filter(cells -> !found(cells[0], 3).contains(cells[1]))
                        .map(cells -> cells[0])
                        .toList();

        assertThat(spellings).hasSize(100);
        assertThat(missed).hasSizeLessThanOrEqualTo(5);
    }

    @Test
    void grapes_regions_and_countries_find_their_wines_and_no_others() {
        assertThat(found("칠레와인", 100)).hasSize(5).isEqualTo(found("chile", 100));
        assertThat(found("보르도", 100)).hasSize(7).isEqualTo(found("bordeaux", 100));
        assertThat(found("샴페인", 100)).hasSize(5).isEqualTo(found("champagne", 100));
        assertThat(found("피노 누아", 2))
                .containsExactlyInAnyOrder(
                        "drouhin-oregon-dundee-hills-2021", "felton-road-bannockburn-2021");
        assertThat(found("margeaux", 100)).containsExactly("chateau-margaux-2015");
        assertThat(found("카베", 3)).allMatch(key -> key.matches(".*(cabernet|bin-389).*"));
        assertThat(found("위스키", 100)).isEmpty();
    }

    @Test
    void the_indexes_of_the_dictionary_find_a_term_wherever_its_typos_are() {
        assertThat(missing("barolo", withTypo("barolo"), 1)).isEmpty();
        assertThat(
                        missing(
                                "chardonnay",
                                withTypo("chardonnay").flatMap(SampleShopSearchIT::withTypo),
                                2))
                .isEmpty();
        assertThat(missing("barolo", Stream.of("barxxo"), 1)).containsExactly("barxxo");
    }

    /// Returns the word with a letter added, replaced or left out, at each place.
    private static Stream<String> withTypo(String word) {
        return IntStream.rangeClosed(0, word.length())
                .boxed()
                .flatMap(at -> {
                    var before = word.substring(0, at);
                    var after = word.substring(Math.min(at + 1, word.length()));
                    return Stream.of(
                            before + "x" + word.substring(at),
                            before + "x" + after,
                            before + after);
                });
    }

    private List<String> missing(String term, Stream<String> queries, int edits) {
        return jdbc.sql(
                        "select word from unnest(?::text[]) word where ? <> all(terms_near(word, ?))")
                .params(queries.distinct().toArray(String[]::new), term, edits)
                .query((row, _) -> row.getString("word"))
                .list();
    }

    private List<String> found(String words, int first) {
        var search = ProductSearch.of(words, true);
        return productSearchRepository
                .find(search, false, new Paging(0, first, null), TestClock.now())
                .content()
                .stream()
                .map(product -> keys.get(product.id()))
                .toList();
    }
}
