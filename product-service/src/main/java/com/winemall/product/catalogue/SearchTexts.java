package com.winemall.product.catalogue;

import static com.winemall.starter.jdbc.SqlArrays.ints;
import static com.winemall.starter.jdbc.SqlArrays.texts;

import com.winemall.contracts.ProductId;
import com.winemall.starter.timer.DueRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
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

    /// Says when the translations and the rows of `search_term` are written, which takes a few
    /// milliseconds for each product. Until then, a search finds a new product only by the words
    /// that were entered, and a changed one by its earlier words.
    enum Terms {
        NOW,
        BY_TIMER
    }

    private static final String SELECT =
            """
            select id, name, name_ko, producer, producer_ko, type, country, region, grapes, vintage,
                   bottle_ml, lwin, description, description_ko, tasting_note,
                   tasting_note_ko, pairings, scores
            from product
            """;

    /// The grapes of the blend that the trade calls GSM.
    private static final List<String> GSM = List.of("Grenache", "Syrah", "Mourvèdre");

    private final JdbcClient jdbc;
    private final CurrentTerms currentTerms;

    SearchTexts(JdbcClient jdbc, CurrentTerms currentTerms) {
        this.jdbc = jdbc;
        this.currentTerms = currentTerms;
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

    /// The timer pauses while a list of wines is imported, because it would take most of the
    /// processor from the import and the shop.
    @Override
    public int handleDue(int max) {
        var due =
                jdbc.sql(
                                """
                                select id from product
                                where searchable_at is distinct from updated_at
                                  and not exists (select from product_import where status = 'RUNNING')
                                order by id
                                limit :max
                                for update skip locked
                                """)
                        .param("max", max)
                        .query((row, _) -> row.getObject("id", UUID.class))
                        .list();
        if (!due.isEmpty()) {
            write(read(due), Terms.NOW);
        }
        return due.size();
    }

    /// Makes the timer write the texts of the products that have one of these names.
    ///
    /// @param names of [EnteredNames#matching]
    void outdate(TermKind kind, String[] names) {
        jdbc.sql(
                        """
                        update product set searchable_at = null
                        where id in (select id from product p where %s && :names::text[]
                                     order by id for no key update)
                        """
                                .formatted(kind.enteredSql()))
                .param("names", names)
                .update();
    }

    void addFor(Map<ProductId, NewProduct> added, Terms terms) {
        write(
                terms == Terms.NOW
                        ? read(added.keySet().stream().map(ProductId::value).toList())
                        : added.entrySet().stream()
                                .map(it -> asEntered(it.getKey(), it.getValue()))
                                .toList(),
                terms);
    }

    void refresh(Collection<ProductId> changed, Terms terms) {
        if (terms == Terms.NOW) {
            write(read(changed.stream().map(ProductId::value).toList()), terms);
        }
    }

    private static Indexed asEntered(ProductId id, NewProduct product) {
        var words =
                Stream.concat(
                                Stream.of(
                                        product.name(),
                                        product.nameKo(),
                                        product.producer(),
                                        product.producerKo(),
                                        product.country(),
                                        product.region(),
                                        product.vintage()),
                                Stream.ofNullable(product.grapes()).flatMap(List::stream))
                        .filter(Objects::nonNull)
                        .map(Object::toString)
                        .collect(Collectors.joining(" "));
        return new Indexed(
                id.value(),
                SearchText.folded(words),
                "",
                SearchText.folded(product.name()),
                SearchText.folded(Objects.toString(product.nameKo(), product.name())),
                Map.of());
    }

    /// The lists are read while the products are locked. A change of the lists that this call does
    /// not see therefore waits for the products, and outdates their texts afterwards.
    private List<Indexed> read(List<UUID> ids) {
        var lists = currentTerms.reload();
        return jdbc.sql(SELECT + "where id = any(:ids::uuid[])")
                .param("ids", texts(ids, id -> id))
                .query((row, _) -> indexed(row, lists))
                .list();
    }

    private void write(List<Indexed> products, Terms terms) {
        jdbc.sql(
                        """
                        update product
                        set search_text = written.search_text,
                            search_description = written.description,
                            sort_name = written.sort_name,
                            sort_name_ko = written.sort_name_ko,
                            indexed_at = updated_at,
                            terms_at = case when :withTerms then updated_at end,
                            searchable_at = case when :withTerms then updated_at end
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

    private static Indexed indexed(ResultSet row, TermLists lists) throws SQLException {
        var parts = new Parts();
        parts.addLabel(row.getString("name"), SearchTerms.NAME);
        parts.add(row.getString("name_ko"), SearchTerms.NAME);
        parts.addLabel(row.getString("producer"), SearchTerms.PRODUCER);
        parts.add(row.getString("producer_ko"), SearchTerms.PRODUCER);
        for (var region : TermFiles.commaSeparated(row.getString("region"))) {
            parts.add(lists.of(TermKind.REGION), region, SearchTerms.MAIN_GRAPE_OR_REGION);
        }
        int weight = SearchTerms.MAIN_GRAPE_OR_REGION;
        for (var grape : ProductQueries.strings(row, "grapes")) {
            parts.add(lists.of(TermKind.GRAPE), grape, weight);
            weight = SearchTerms.OTHER;
        }
        if (parts.weights.keySet().containsAll(GSM)) {
            parts.add("GSM", SearchTerms.OTHER);
        }
        parts.add(lists.of(TermKind.COUNTRY), row.getString("country"), SearchTerms.OTHER);
        for (var food : ProductQueries.strings(row, "pairings")) {
            parts.add(lists.of(TermKind.FOOD), food, SearchTerms.OTHER);
        }
        for (var score : Scores.ofJson(row.getString("scores"))) {
            parts.add(lists.of(TermKind.CRITIC), score.critic(), SearchTerms.OTHER);
            parts.add(score.points().stripTrailingZeros().toPlainString(), SearchTerms.OTHER);
        }
        Stream.of(
                        WineType.valueOf(row.getString("type")).names(),
                        Bottling.sizeNames(row.getInt("bottle_ml")))
                .flatMap(List::stream)
                .forEach(name -> parts.add(name, SearchTerms.OTHER));
        if (row.getInt("bottle_ml") != Bottling.BOTTLE_ML_DEFAULT) {
            parts.add(row.getString("bottle_ml"), SearchTerms.OTHER);
        }
        parts.add(row.getString("vintage"), SearchTerms.OTHER);
        parts.add(row.getString("lwin"), SearchTerms.OTHER);

        return new Indexed(
                row.getObject("id", UUID.class),
                SearchText.of(parts.weights.keySet()),
                Stream.of(
                                row.getString("description"),
                                row.getString("description_ko"),
                                row.getString("tasting_note"),
                                row.getString("tasting_note_ko"))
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
            list.names(entered).forEach(name -> add(name, weight));
            list.relatedNames(entered).forEach(name -> add(name, SearchTerms.OTHER));
        }

        /// Adds a text from the label, and the other spellings of common label words in it, such as
        /// Château and Brut.
        void addLabel(String text, int weight) {
            add(text, weight);
            for (var word : SearchText.words(text)) {
                if (TermList.LABEL_WORDS.find(word) != null) {
                    TermList.LABEL_WORDS.names(word).forEach(name -> add(name, SearchTerms.OTHER));
                }
            }
        }
    }
}
