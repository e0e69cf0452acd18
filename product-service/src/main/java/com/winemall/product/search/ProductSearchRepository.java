package com.winemall.product.search;

import com.winemall.product.catalogue.ProductQueryRepository;
import com.winemall.product.wine.Product;
import com.winemall.product.wine.Translations;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds a page of the products that a search selects, in its order.
@Repository
class ProductSearchRepository {

    private static final String FREE_UNITS =
            "(select free.on_hand - free.held from stock free where free.product_id = p.id)";

    private static final Map<String, Sorting> SORTINGS =
            Stream.of(
                            Sorting.bothDirections("name", "p.sort_name"),
                            Sorting.byTranslatedNames(),
                            Sorting.bothDirections("price", "p.price"),
                            Sorting.bothDirections("available", FREE_UNITS),
                            Map.of(
                                    // Products without a vintage come last.
                                    "vintage",
                                    new Sorting("coalesce(p.vintage, 10000)", false),
                                    "-vintage",
                                    new Sorting("coalesce(p.vintage, 0)", true),
                                    // Ids rise with time, so the newest products come first in both
                                    // parts.
                                    "featured",
                                    new Sorting("p.featured", true),
                                    "-featured",
                                    new Sorting("p.featured", false),
                                    "newest",
                                    new Sorting("p.created_at", true),
                                    "-newest",
                                    new Sorting("p.created_at", false)))
                    .flatMap(sortings -> sortings.entrySet().stream())
                    .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private final JdbcClient jdbc;
    private final ProductFilterBuilder filters;
    private final ProductQueryRepository queries;

    ProductSearchRepository(
            JdbcClient jdbc, ProductFilterBuilder filters, ProductQueryRepository queries) {
        this.jdbc = jdbc;
        this.filters = filters;
        this.queries = queries;
    }

    static boolean canSortBy(@Nullable String sort) {
        return sort == null || SORTINGS.containsKey(sort);
    }

    /// The details are read only for the products of the page.
    ///
    /// @param forStaff whether the caller is staff; see [ProductFilterBuilder#select]
    FoundProducts find(ProductSearch search, boolean forStaff, Paging paging, Instant now) {
        var selection = filters.select(search, forStaff, null);
        Map<String, @Nullable Object> parameters = new HashMap<>(selection.parameters());

        var matches = selection.matches();
        return new FoundProducts(
                matches != null && search.sort() == null
                        ? ranked(matches, selection.sql(), parameters, paging, now)
                        : sorted(search, selection.sql(), parameters, paging, now),
                matches == null ? null : matches.kind());
    }

    private PageOf<Product> ranked(
            Matches matches,
            String matching,
            Map<String, @Nullable Object> parameters,
            Paging paging,
            Instant now) {
        var filtered =
                jdbc.sql("select p.id " + matching).params(parameters).query(UUID.class).set();
        // If `after` no longer matches, the list starts from the top, so that no product is
        // skipped.
        int start = paging.after() == null ? 0 : matches.ids().indexOf(paging.after()) + 1;
        var page =
                matches.ids().stream()
                        .skip(start)
                        .filter(filtered::contains)
                        .skip(paging.offset())
                        .limit(paging.size())
                        .toList();
        return PageOf.of(queries.find(page, now), paging, filtered.size());
    }

    private PageOf<Product> sorted(
            ProductSearch search,
            String matching,
            Map<String, @Nullable Object> parameters,
            Paging paging,
            Instant now) {
        long total =
                jdbc.sql("select count(*) " + matching)
                        .params(parameters)
                        .query(Long.class)
                        .single();
        var sorting =
                Objects.requireNonNull(
                        SORTINGS.get(search.sort() == null ? "name" : search.sort()));
        parameters.put("after", paging.after());
        parameters.put("offset", paging.offset());
        parameters.put("size", paging.size());
        var page =
                jdbc.sql(
                                "select p.id %s %s order by %s offset :offset limit :size"
                                        .formatted(
                                                matching,
                                                paging.after() == null ? "" : sorting.after(),
                                                sorting.order()))
                        .params(parameters)
                        .query(RecordMapper.column(UUID.class))
                        .list();
        return PageOf.of(queries.find(page, now), paging, total);
    }

    boolean exists(UUID id) {
        return jdbc.sql("select exists (select 1 from product where id = :id)")
                .param("id", id)
                .query(Boolean.class)
                .single();
    }

    /// The id decides between equal products, so that the order is the same on each page.
    private record Sorting(String key, boolean descending) {

        static Map<String, Sorting> bothDirections(String name, String key) {
            return Map.of(name, new Sorting(key, false), "-" + name, new Sorting(key, true));
        }

        static Map<String, Sorting> byTranslatedNames() {
            Map<String, Sorting> sortings = new HashMap<>();
            for (var language : Translations.LANGUAGES) {
                var key =
                        "coalesce(p.sort_names ->> '%s', p.sort_name) collate \"C\""
                                .formatted(language.code());
                sortings.putAll(bothDirections(language.field("name"), key));
            }
            return sortings;
        }

        String order() {
            var direction = descending ? " desc" : "";
            return key + direction + ", p.id" + direction;
        }

        String after() {
            return " and (%1$s, p.id) %2$s (select %1$s, p.id from product p where p.id = :after)"
                    .formatted(key, descending ? "<" : ">");
        }
    }
}
