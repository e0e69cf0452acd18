package com.winemall.product.catalogue;

import static com.winemall.starter.jdbc.Rows.utc;
import static com.winemall.starter.jdbc.SqlArrays.texts;

import com.winemall.contracts.ProductId;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds products, and reads them together with the available stock.
@Repository
class ProductQueries {

    /// An expired hold does not count, even before the sweeper has ended it, unless its units
    /// belong to an open sale. While orders are queued for a product, new orders can have what was
    /// free when the queue began.
    ///
    /// After a price cut, the former price that is shown is the lowest at which the product was
    /// sold in the period before the cut, including prices in sales. The law forbids showing a
    /// higher one. There is no cut unless one of these prices was established: see [FormerPrices].
    private static final String PRODUCTS =
            """
            select p.id, p.name, p.producer, p.type, p.country, p.region, p.grapes, p.vintage,
                   p.non_vintage and p.vintage is null as non_vintage,
                   p.bottle_ml, p.pack_size, p.lwin, p.sku, p.barcode, p.price, p.description, s.waiting,
                   s.for_sale, p.name_ko, p.producer_ko, p.description_ko, p.title, p.title_ko,
                   case when p.abv > 0 or not p.abv_unknown then p.abv end as abv,
                   p.tasting_note, p.tasting_note_ko, p.pairings, p.scores,
                   array(select '/api/products/' || p.id || '/photo/' || photo.hash
                         from every_photo photo
                         where photo.product_id = p.id
                         order by photo.position) as photos,
                   case when former.lowest > p.price then former.lowest end as price_before,
                   p.advertised
                       and not exists (select 1
                                       from ad_suspension a
                                       where a.product_id = p.id) as advertised_now,
                   case
                       when not s.for_sale then 0
                       when s.waiting > 0 then least(s.open_units, s.on_hand - s.held)
                       else s.on_hand - s.held + overdue.units
                   end as available
            from product p
            join stock s on s.product_id = p.id
            cross join lateral (
                select coalesce(sum(h.quantity), 0)::integer as units
                from stock_hold h
                where h.product_id = p.id and h.state = 'HELD' and h.expires_at <= :now
                  and not exists (select 1
                                  from stock_allotment a
                                  where a.event_id = h.event_id and a.state = 'OPEN')) overdue
            cross join lateral (
                select min(sold.price) as lowest
                from (select max(f.ended_at) as at
                      from former_price f
                      where f.product_id = p.id) cut
                cross join lateral (
                    select f.price
                    from former_price f
                    where f.product_id = p.id and f.ended_at > cut.at - :comparedWith::interval
                    union all
                    select a.price
                    from stock_allotment a
                    where a.product_id = p.id and a.created_at < cut.at
                      and (a.state = 'OPEN' or a.updated_at > cut.at - :comparedWith::interval)
                ) sold
                where cut.at > :now - :comparedWith::interval
                  and exists (select 1
                              from former_price f
                              where f.product_id = p.id and f.established
                                and f.ended_at > cut.at - :comparedWith::interval)) former
            """;

    private static final String FREE_UNITS =
            "(select free.on_hand - free.held from stock free where free.product_id = p.id)";

    private static final Map<String, Sorting> SORTINGS =
            Stream.of(
                            Sorting.bothWays("name", "p.sort_name"),
                            Sorting.bothWays("nameKo", "p.sort_name_ko"),
                            Sorting.bothWays("price", "p.price"),
                            Sorting.bothWays("available", FREE_UNITS),
                            Map.of(
                                    // Products without a vintage come last.
                                    "vintage", new Sorting("coalesce(p.vintage, 10000)", false),
                                    "-vintage", new Sorting("coalesce(p.vintage, 0)", true),
                                    "newest", new Sorting("p.created_at", true),
                                    "-newest", new Sorting("p.created_at", false)))
                    .flatMap(sortings -> sortings.entrySet().stream())
                    .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private final JdbcClient jdbc;
    private final ProductFilters filters;
    private final CurrentTerms terms;
    private final String comparedWith;

    ProductQueries(
            JdbcClient jdbc, ProductFilters filters, CurrentTerms terms, PriceSettings prices) {
        this.jdbc = jdbc;
        this.filters = filters;
        this.terms = terms;
        this.comparedWith = prices.comparedWith().toString();
    }

    static boolean canSortBy(@Nullable String sort) {
        return sort == null || SORTINGS.containsKey(sort);
    }

    /// The details are read only for the products of the page.
    ///
    /// @param forStaff see [ProductFilters#select]
    FoundProducts find(ProductSearch search, boolean forStaff, Paging paging, Instant now) {
        var selection = filters.select(search, forStaff, null, now);
        Map<String, @Nullable Object> parameters = new HashMap<>(selection.parameters());
        parameters.put("comparedWith", comparedWith);
        var matches = selection.matches();
        return new FoundProducts(
                matches != null && search.sort() == null
                        ? ranked(matches, selection.sql(), parameters, paging)
                        : sorted(search, selection.sql(), parameters, paging),
                matches == null ? null : matches.kind());
    }

    private PageOf<Product> ranked(
            Matches matches,
            String matching,
            Map<String, @Nullable Object> parameters,
            Paging paging) {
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
        var products =
                jdbc.sql(
                                PRODUCTS
                                        + """
                                        where p.id = any(:page::uuid[])
                                        order by array_position(:page::uuid[], p.id)
                                        """)
                        .params(parameters)
                        .param("page", texts(page, id -> id))
                        .query(products())
                        .list();
        return PageOf.of(products, paging, filtered.size());
    }

    private PageOf<Product> sorted(
            ProductSearch search,
            String matching,
            Map<String, @Nullable Object> parameters,
            Paging paging) {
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
        var products =
                jdbc.sql(
                                """
                                %1$s
                                where p.id = any(array(
                                    select p.id %2$s %3$s
                                    order by %4$s
                                    offset :offset
                                    limit :size))
                                order by %4$s
                                """
                                        .formatted(
                                                PRODUCTS,
                                                matching,
                                                paging.after() == null ? "" : sorting.after(),
                                                sorting.order()))
                        .params(parameters)
                        .query(products())
                        .list();
        return PageOf.of(products, paging, total);
    }

    boolean exists(UUID id) {
        return jdbc.sql("select exists (select 1 from product where id = :id)")
                .param("id", id)
                .query(Boolean.class)
                .single();
    }

    Optional<Product> find(ProductId id, Instant now) {
        return jdbc.sql(PRODUCTS + "where p.id = :id")
                .param("now", utc(now))
                .param("comparedWith", comparedWith)
                .param("id", id.value())
                .query(products())
                .optional();
    }

    private RowMapper<Product> products() {
        var lists = terms.get();
        return (row, _) -> product(row, lists);
    }

    private static Product product(ResultSet row, TermLists lists) throws SQLException {
        var grapes = strings(row, "grapes");
        var pairings = strings(row, "pairings");
        var photos = strings(row, "photos");
        var scores = Scores.ofJson(row.getString("scores"));
        return new Product(
                new ProductId(row.getObject("id", UUID.class)),
                row.getString("title"),
                row.getString("title_ko"),
                row.getString("name"),
                row.getString("producer"),
                WineType.valueOf(row.getString("type")),
                row.getString("country"),
                row.getString("region"),
                grapes,
                row.getObject("vintage", Integer.class),
                row.getBoolean("non_vintage"),
                row.getInt("bottle_ml"),
                row.getInt("pack_size"),
                row.getString("lwin"),
                row.getString("sku"),
                row.getString("barcode"),
                abv(row),
                row.getLong("price"),
                row.getObject("price_before", Long.class),
                row.getInt("available"),
                row.getBoolean("for_sale"),
                row.getBoolean("advertised_now"),
                row.getInt("waiting"),
                row.getString("description"),
                photos.isEmpty() ? null : photos.getFirst(),
                photos,
                row.getString("name_ko"),
                row.getString("producer_ko"),
                row.getString("description_ko"),
                row.getString("tasting_note"),
                row.getString("tasting_note_ko"),
                pairings,
                scores,
                Localized.of(
                        lists,
                        row.getString("country"),
                        row.getString("region"),
                        grapes,
                        pairings,
                        scores));
    }

    /// Returns 12.5 and 20, not 12.50, 20.0 or 2E+1.
    private static @Nullable BigDecimal abv(ResultSet row) throws SQLException {
        var stored = row.getBigDecimal("abv");
        if (stored == null) {
            return null;
        }
        var abv = stored.stripTrailingZeros();
        return abv.scale() < 0 ? abv.setScale(0) : abv;
    }

    static List<String> strings(ResultSet row, String column) throws SQLException {
        return Arrays.stream((Object[]) row.getArray(column).getArray())
                .map(Object::toString)
                .toList();
    }

    /// @param comparedWith the period before a price cut whose lowest price is shown as the former
    ///   price, and also how long after the cut it is shown: 20 days in Korea, 30 in the EU
    @ConfigurationProperties("winemall.prices")
    record PriceSettings(@DefaultValue("20d") Duration comparedWith) {}

    /// The id decides between equal products, so that the order is the same on each page.
    private record Sorting(String key, boolean descending) {

        static Map<String, Sorting> bothWays(String name, String key) {
            return Map.of(name, new Sorting(key, false), "-" + name, new Sorting(key, true));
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
