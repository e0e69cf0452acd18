package com.winemall.product.search;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.product.vocabulary.EnteredNameRepository;
import com.winemall.product.vocabulary.TermCache;
import com.winemall.product.vocabulary.TermKind;
import com.winemall.product.vocabulary.TermList;
import com.winemall.settings.CurrentSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Turns the words and filters of a search into SQL. Lists and [FacetRepository] both use it, so
/// that each facet count equals the number of results for that option.
@Component
class ProductFilterBuilder {

    /// Applies the availability rule of [ProductQueryRepository] without counting the units, which
    /// is faster for many products.
    private static final String IS_AVAILABLE =
            """
            case
                when not s.for_sale then false
                when s.waiting > 0 then least(s.open_units, s.on_hand - s.held) > 0
                else s.on_hand > s.held
            end
            """;

    private static final String IS_NON_VINTAGE = "p.non_vintage";

    /// Shorter parts are in too many SKUs.
    private static final int PART_OF_SKU_MIN = 3;

    private final SearchIndexRepository index;
    private final EnteredNameRepository entered;
    private final TermCache terms;
    private final CurrentSettings settings;

    ProductFilterBuilder(
            SearchIndexRepository index,
            EnteredNameRepository entered,
            TermCache terms,
            CurrentSettings settings) {
        this.index = index;
        this.entered = entered;
        this.terms = terms;
        this.settings = settings;
    }

    /// @param forStaff whether `q` can also be the merchant's own number or a barcode, and whether
    ///   wines that are not published can be found
    /// @param ignored a filter that is not applied, because its other choices are to be counted
    SearchSql select(ProductSearch search, boolean forStaff, @Nullable Facet ignored) {
        var where = new Where();
        var matches = addQuery(where, search, forStaff);
        if (matches != null) {
            where.and("p.id = any(%s::uuid[])", texts(matches.ids(), id -> id));
        }
        Stream.of(Facet.values())
                .filter(facet -> facet != ignored)
                .forEach(facet -> add(where, facet, search));
        where.and("p.status = any(%s::text[])", search.statuses(forStaff));
        where.and("p.featured = %s", search.featured());
        where.and(
                "p.id <> %s and p.family = (select family from product where id = %s)",
                search.variantsOf());
        where.and("p.type = %s", search.type() == null ? null : search.type().name());
        where.and("p.price >= %s", search.minPrice());
        where.and("p.price <= %s", search.maxPrice());
        where.and("s.for_sale = %s", search.forSale());
        where.and("%s = " + IS_AVAILABLE, search.available());

        var stock =
                search.available() == null && search.forSale() == null
                        ? ""
                        : " join stock s on s.product_id = p.id";
        return new SearchSql(
                "from product p" + stock + " where true" + where.sql, where.parameters, matches);
    }

    /// Adds the conditions in `q`, and returns the products that have its words.
    private @Nullable Matches addQuery(Where where, ProductSearch search, boolean forStaff) {
        var q = Objects.toString(search.q(), "").strip();
        var parsed = SearchQuery.of(q, settings.get().currency().digits());
        var matches =
                parsed.words().isEmpty()
                        ? null
                        : index.find(
                                parsed.words(),
                                Boolean.TRUE.equals(search.partial()),
                                search.statuses(forStaff));
        var numbered = forStaff && !q.isEmpty() ? numbered(q, parsed, matches) : List.<UUID>of();
        if (!numbered.isEmpty()) {
            return new Matches(numbered, Matches.Kind.EXACT);
        }
        parsed.conditions().forEach(condition -> add(where, condition));
        return matches;
    }

    /// Returns the products for `q` as a number; empty if it is none. A whole number comes before
    /// the wines that have it as a word, such as a vintage. A part of an SKU counts only if no wine
    /// has the words as they were typed.
    private List<UUID> numbered(String q, SearchQuery parsed, @Nullable Matches matches) {
        var exact =
                matches != null && matches.kind() == Matches.Kind.EXACT
                        ? matches.ids()
                        : List.<UUID>of();
        var numbered = index.withNumber(q);
        if (!numbered.isEmpty()) {
            return parsed.conditions().isEmpty()
                    ? Stream.concat(numbered.stream(), exact.stream()).distinct().toList()
                    : numbered;
        }
        return matches != null && exact.isEmpty() && q.length() >= PART_OF_SKU_MIN
                ? index.withPartOfSku(q)
                : List.of();
    }

    private static void add(Where where, SearchQuery.Condition condition) {
        switch (condition) {
            case SearchQuery.PriceRange(long min, long max) -> {
                where.and("p.price >= %s", min);
                where.and("p.price <= %s", max);
            }
            case SearchQuery.BottleSize size -> {
                where.and("p.bottle_ml = %s and p.pack_size > 0", size.ml());
                where.and("p.pack_size = %s", size.bottles());
            }
            case SearchQuery.NonVintage _ -> where.and(IS_NON_VINTAGE);
            case SearchQuery.ScoreFrom(int points) ->
                    where.and(
                            """
                            jsonb_path_exists(p.scores, '$[*] ? (@.outOf == 100 && @.points >= $min)',
                                              jsonb_build_object('min', %s))
                            """,
                            points);
        }
    }

    private void add(Where where, Facet facet, ProductSearch search) {
        switch (facet) {
            case COUNTRY -> add(where, TermKind.COUNTRY, search.country());
            case REGION -> add(where, TermKind.REGION, search.region());
            case GRAPE -> add(where, TermKind.GRAPE, search.grape());
            // A translation may have been entered for only some wines of a producer.
            case PRODUCER ->
                    where.and(
                            """
                            p.producer in (
                                select producer from product
                                where producer = %s
                                   or jsonb_path_query_array(translations, '$.*.producer') @> to_jsonb(%s::text))
                            """,
                            search.producer());
            case VINTAGE -> {
                if (ProductSearch.NON_VINTAGE.equals(search.vintage())) {
                    where.and(IS_NON_VINTAGE);
                } else {
                    where.and("p.vintage = %s::integer", search.vintage());
                }
            }
            case BOTTLE_ML -> where.and("p.bottle_ml = %s and p.pack_size > 0", search.bottleMl());
        }
    }

    /// The lists are applied to the names in the products at each search. A changed term therefore
    /// counts at once, and so does a wine whose search texts are not written yet.
    private void add(Where where, TermKind kind, @Nullable String choice) {
        if (choice == null) {
            return;
        }
        var list = terms.get().of(kind);
        var key = TermList.key(list.filedUnder(choice.strip()).getFirst().en());
        where.and(
                kind.enteredSql() + " && %s::text[]",
                entered.matching(
                        kind,
                        name ->
                                list.filedUnder(name).stream()
                                        .anyMatch(term -> TermList.key(term.en()).equals(key))));
    }

    private static final class Where {

        private final StringBuilder sql = new StringBuilder();
        private final Map<String, Object> parameters = new HashMap<>();

        void and(String condition) {
            sql.append(" and ").append(condition);
        }

        /// Adds a condition with `%s` in the place of the value, unless the value is null.
        void and(String condition, @Nullable Object value) {
            if (value != null) {
                var name = "value" + parameters.size();
                parameters.put(name, value);
                and(condition.replace("%s", ":" + name));
            }
        }
    }
}
