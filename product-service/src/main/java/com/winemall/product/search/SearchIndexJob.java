package com.winemall.product.search;

import static com.winemall.starter.database.jdbc.SqlArrays.ints;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.ProductId;
import com.winemall.product.catalogue.ProductRowRepository;
import com.winemall.product.catalogue.ProductsStored;
import com.winemall.product.catalogue.ProductsStored.Indexing;
import com.winemall.product.catalogue.SortNames;
import com.winemall.product.vocabulary.TermCache;
import com.winemall.product.vocabulary.TermFiles;
import com.winemall.product.vocabulary.TermKind;
import com.winemall.product.vocabulary.TermList;
import com.winemall.product.vocabulary.TermLists;
import com.winemall.product.vocabulary.TermsChanged;
import com.winemall.product.wine.Bottling;
import com.winemall.product.wine.NewProduct;
import com.winemall.settings.language.Languages;
import com.winemall.settings.language.Messages;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.starter.search.SearchText;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Writes the texts and terms by which products are searched and sorted. A polling job catches up
/// on products that a migration, a large import or a changed term has left without them.
@Component
class SearchIndexJob implements PollingJob {

    private static final Messages WORDS = Messages.named("wine-search");

    /// The grapes of the blend that the trade calls GSM.
    private static final List<String> GSM = List.of("Grenache", "Syrah", "Mourvèdre");

    private final ProductRowRepository rows;
    private final JdbcClient jdbc;
    private final TermCache currentTerms;

    SearchIndexJob(ProductRowRepository rows, JdbcClient jdbc, TermCache currentTerms) {
        this.rows = rows;
        this.jdbc = jdbc;
        this.currentTerms = currentTerms;
    }

    @Override
    public String jobName() {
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
    public String dueCondition() {
        return """
        (select true from product where searchable_at is distinct from updated_at order by id limit 1)
        """;
    }

    /// The polling job pauses while a list of wines is imported, because it would take most of the
    /// processor from the import and the shop.
    ///
    /// The lock is not `for update`, which would make the foreign key of a stock movement wait, and
    /// with it every payment for these products.
    @Override
    public int handleDue(int max) {
        var due =
                jdbc.sql(
                                """
                                select id as value from product
                                where searchable_at is distinct from updated_at
                                  and not exists (select from product_import where ended_at is null)
                                order by id
                                limit :max
                                for no key update skip locked
                                """)
                        .param("max", max)
                        .query(RecordMapper.of(ProductId.class))
                        .list();
        if (!due.isEmpty()) {
            write(indexedAll(rows.lock(due)));
        }
        return due.size();
    }

    /// Makes the polling job write the texts of the products that have one of these names.
    @EventListener
    public void invalidate(TermsChanged changed) {
        jdbc.sql(
                        """
                        update product set searchable_at = null
                        where id in (select id from product p where %s && :names::text[]
                                     order by id for no key update)
                        """
                                .formatted(changed.kind().enteredSql()))
                .param("names", changed.names().toArray(String[]::new))
                .update();
    }

    @EventListener
    public void refresh(ProductsStored stored) {
        if (stored.indexing() == Indexing.NOW) {
            write(indexedAll(stored.products()));
        }
    }

    /// The lists are read while the products are locked. A change of the lists that this call does
    /// not see therefore waits for the products, and outdates their texts afterwards.
    private List<Indexed> indexedAll(Map<ProductId, NewProduct> products) {
        var lists = currentTerms.reload();
        return products.entrySet().stream()
                .map(it -> indexed(it.getKey(), it.getValue(), lists))
                .toList();
    }

    private void write(List<Indexed> products) {
        jdbc.sql(
                        """
                        update product
                        set search_text = written.search_text,
                            search_description = written.description,
                            sort_name = written.sort_name,
                            sort_names = written.sort_names,
                            searchable_at = updated_at
                        from unnest(:ids::uuid[], :searchTexts::text[], :descriptions::text[],
                                    :sortNames::text[], :translatedNames::jsonb[])
                             as written (product_id, search_text, description, sort_name,
                                         sort_names)
                        where id = product_id
                        """)
                .param("ids", texts(products, Indexed::id))
                .param("searchTexts", texts(products, Indexed::searchText))
                .param("descriptions", texts(products, Indexed::description))
                .param("sortNames", texts(products, it -> it.names().sortName()))
                .param("translatedNames", texts(products, Indexed::translatedNames))
                .update();
        products.forEach(this::writeTerms);
        extendDictionary(products);
    }

    private void extendDictionary(List<Indexed> products) {
        jdbc.sql(
                        """
                        insert into search_dictionary (term)
                        select term
                        from (select distinct term from search_term where product_id = any(:ids::uuid[])) used
                        where not exists (select from search_dictionary known
                                          where length(known.term) = length(used.term) and known.term = used.term)
                        """)
                .param("ids", texts(products, Indexed::id))
                .update();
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

    private static Indexed indexed(ProductId id, NewProduct product, TermLists lists) {
        var wine = product.wine();
        var translations = product.translations();
        var parts = new Parts();
        parts.addLabel(wine.name(), SearchTerms.NAME);
        translations.of("name").values().forEach(text -> parts.add(text, SearchTerms.NAME));
        parts.addLabel(wine.producer(), SearchTerms.PRODUCER);
        translations.of("producer").values().forEach(text -> parts.add(text, SearchTerms.PRODUCER));
        for (var region : TermFiles.commaSeparated(wine.region())) {
            parts.add(lists.of(TermKind.REGION), region, SearchTerms.MAIN_GRAPE_OR_REGION);
        }
        int weight = SearchTerms.MAIN_GRAPE_OR_REGION;
        for (var grape : wine.grapes()) {
            parts.add(lists.of(TermKind.GRAPE), grape, weight);
            weight = SearchTerms.OTHER;
        }
        if (parts.weights.keySet().containsAll(GSM)) {
            parts.add("GSM", SearchTerms.OTHER);
        }
        parts.add(lists.of(TermKind.COUNTRY), wine.country(), SearchTerms.OTHER);
        for (var food : wine.pairings()) {
            parts.add(lists.of(TermKind.FOOD), food, SearchTerms.OTHER);
        }
        for (var score : wine.scores()) {
            parts.add(lists.of(TermKind.CRITIC), score.critic(), SearchTerms.OTHER);
            parts.add(score.points().stripTrailingZeros().toPlainString(), SearchTerms.OTHER);
        }
        parts.addWords("type." + wine.type());
        if (wine.packSize() > 0) {
            parts.addWords("size." + wine.bottleMl());
        }
        if (wine.bottleMl() != Bottling.BOTTLE_ML_DEFAULT) {
            parts.add(wine.bottleMl().toString(), SearchTerms.OTHER);
        }
        if (wine.vintage() != null) {
            parts.add(wine.vintage().toString(), SearchTerms.OTHER);
        }
        parts.add(wine.lwin(), SearchTerms.OTHER);

        return new Indexed(
                id.value(),
                SortNames.of(product),
                SearchText.of(parts.weights.keySet()),
                descriptions(product),
                parts.weights);
    }

    private static String descriptions(NewProduct product) {
        var translated =
                Stream.of("description", "tastingNote")
                        .flatMap(field -> product.translations().of(field).values().stream());
        return Stream.concat(
                        Stream.of(product.wine().description(), product.wine().tastingNote()),
                        translated)
                .filter(Objects::nonNull)
                .map(description -> " " + SearchText.folded(description))
                .collect(Collectors.joining());
    }

    private record Indexed(
            UUID id,
            SortNames names,
            String searchText,
            String description,
            Map<String, Integer> parts) {

        /// Returns the JSON for `sort_names`.
        String translatedNames() {
            return JsonMapper.shared().writeValueAsString(names.sortNames());
        }
    }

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

        /// Adds the words of all languages for this key, if it has any.
        void addWords(String key) {
            if (WORDS.has(key)) {
                for (var language : Languages.all()) {
                    TermFiles.commaSeparated(WORDS.get(language, key))
                            .forEach(name -> add(name, SearchTerms.OTHER));
                }
            }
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
