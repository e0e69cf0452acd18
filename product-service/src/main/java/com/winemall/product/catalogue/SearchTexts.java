package com.winemall.product.catalogue;

import static com.winemall.starter.jdbc.SqlArrays.ints;
import static com.winemall.starter.jdbc.SqlArrays.texts;

import com.winemall.contracts.ProductId;
import com.winemall.starter.timer.DueRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Writes the texts and terms by which products are searched and sorted. A timer catches up on
/// products that a migration, a large import or an earlier version has changed.
@Component
class SearchTexts implements DueRows {

    /// Says when the rows of `search_term` are written, which takes a few milliseconds for each
    /// product. Until then, a search finds the product only by its exact spelling.
    enum Terms {
        NOW,
        BY_TIMER
    }

    private static final String SELECT =
            """
            select id, name, name_ko, producer, producer_ko, type, country, region, grapes, vintage,
                   bottle_ml, lwin, description, description_ko
            from product
            """;

    private final JdbcClient jdbc;

    SearchTexts(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public String timerName() {
        return "search-texts";
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(5);
    }

    /// The batch is small, because its products stay locked while their terms are written, and each
    /// has about a hundred terms.
    @Override
    public int batchMax() {
        return 100;
    }

    @Override
    public int handleDue(int max) {
        var due =
                jdbc.sql(
                                SELECT
                                        + """
                                        where terms_at is distinct from updated_at
                                        order by id
                                        limit :max
                                        for update skip locked
                                        """)
                        .param("max", max)
                        .query(SearchTexts::indexed)
                        .list();
        write(due, Terms.NOW);
        return due.size();
    }

    void refresh(ProductId id, Terms terms) {
        write(
                jdbc.sql(SELECT + "where id = :id")
                        .param("id", id.value())
                        .query(SearchTexts::indexed)
                        .list(),
                terms);
    }

    private void write(List<Indexed> products, Terms terms) {
        if (products.isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        update product
                        set search_text = written.search_text,
                            search_description = written.description,
                            sort_name = written.sort_name,
                            sort_name_ko = written.sort_name_ko,
                            indexed_at = updated_at,
                            terms_at = case when :withTerms then updated_at end
                        from unnest(:ids::uuid[], :searchTexts::text[], :descriptions::text[],
                                    :sortNames::text[], :sortNamesKo::text[])
                             as written (product_id, search_text, description, sort_name,
                                         sort_name_ko)
                        where id = product_id
                        """)
                .param("withTerms", terms == Terms.NOW)
                .param("ids", texts(products, Indexed::id))
                .param("searchTexts", texts(products, Indexed::searchText))
                .param("descriptions", texts(products, Indexed::description))
                .param("sortNames", texts(products, Indexed::sortName))
                .param("sortNamesKo", texts(products, Indexed::sortNameKo))
                .update();
        if (terms == Terms.NOW) {
            products.forEach(this::writeTerms);
        }
    }

    /// Writes only the terms that have changed. Usually none have, because most changes only affect
    /// the price.
    private void writeTerms(Indexed product) {
        var collected = new SearchTerms();
        product.parts().forEach(collected::add);
        var terms = List.copyOf(collected.weights().entrySet());
        jdbc.sql(
                        """
                        merge into search_term stored
                        using (select term, wanted.weight
                               from unnest(:terms::text[], :weights::integer[]) wanted (term, weight)
                               full join (select term from search_term where product_id = :id) old
                                   using (term)) next
                        on stored.product_id = :id and stored.term = next.term
                        when matched and next.weight is null then delete
                        when matched and next.weight <> stored.weight then
                            update set weight = next.weight
                        when not matched then
                            insert (product_id, term, weight) values (:id, next.term, next.weight)
                        """)
                .param("id", product.id())
                .param("terms", texts(terms, Map.Entry::getKey))
                .param("weights", ints(terms, Map.Entry::getValue))
                .update();
    }

    private static Indexed indexed(ResultSet row, int number) throws SQLException {
        var parts = new Parts();
        parts.addLabel(row.getString("name"), SearchTerms.NAME);
        parts.add(row.getString("name_ko"), SearchTerms.NAME);
        parts.addLabel(row.getString("producer"), SearchTerms.PRODUCER);
        parts.add(row.getString("producer_ko"), SearchTerms.PRODUCER);
        for (var region : row.getString("region").split(",", -1)) {
            parts.add(TermList.REGIONS, region, SearchTerms.MAIN_GRAPE_OR_REGION);
        }
        int weight = SearchTerms.MAIN_GRAPE_OR_REGION;
        for (var grape : ProductQueries.grapes(row)) {
            parts.add(TermList.GRAPES, grape, weight);
            weight = SearchTerms.OTHER;
        }
        parts.add(TermList.COUNTRIES, row.getString("country"), SearchTerms.OTHER);
        Stream.of(
                        WineType.valueOf(row.getString("type")).names(),
                        Bottling.sizeNames(row.getInt("bottle_ml")))
                .flatMap(List::stream)
                .forEach(name -> parts.add(name, SearchTerms.OTHER));
        parts.add(row.getString("vintage"), SearchTerms.OTHER);
        parts.add(row.getString("lwin"), SearchTerms.OTHER);

        return new Indexed(
                row.getObject("id", UUID.class),
                SearchText.of(parts.weights.keySet()),
                Stream.of(row.getString("description"), row.getString("description_ko"))
                        .filter(Objects::nonNull)
                        .map(description -> " " + SearchText.folded(description))
                        .collect(Collectors.joining()),
                SearchText.folded(row.getString("name")),
                SearchText.folded(
                        Objects.toString(row.getString("name_ko"), row.getString("name"))),
                parts.weights);
    }

    private record Indexed(
            UUID id,
            String searchText,
            String description,
            String sortName,
            String sortNameKo,
            Map<String, Integer> parts) {}

    /// The texts that a product is found by, each with its weight.
    private static final class Parts {

        private final Map<String, Integer> weights = new HashMap<>();

        void add(@Nullable String text, int weight) {
            if (text != null) {
                weights.merge(text, weight, Math::max);
            }
        }

        void add(TermList list, String entered, int weight) {
            add(entered, weight);
            list.names(list.of(entered)).forEach(name -> add(name, weight));
        }

        /// Adds a text from the label, and the other spellings of common label words in it, such as
        /// Château and Brut.
        void addLabel(String text, int weight) {
            add(text, weight);
            for (var word : SearchText.words(text)) {
                var listed = TermList.LABEL_WORDS.find(word);
                if (listed != null) {
                    TermList.LABEL_WORDS
                            .names(listed)
                            .forEach(name -> add(name, SearchTerms.OTHER));
                }
            }
        }
    }
}
