package com.winemall.product.catalogue;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.PriceTerms;
import com.winemall.contracts.ProductId;
import com.winemall.product.TitleColumns;
import com.winemall.product.vocabulary.TermCache;
import com.winemall.product.vocabulary.TermLists;
import com.winemall.settings.ConsumerLaw;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.clients.api.StockLookupApi;
import com.winemall.starter.clients.api.StockLookupApi.WineStock;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads products together with the available stock.
@Repository
public class ProductQueryRepository {

    /// An expired hold does not count, even before the sweeper has ended it, unless its units
    /// belong to an open sale. While there are backorders for a product, new orders can have what
    /// was free when the backorder queue began.
    private static final String UNCLAIMED_FROM_STOCK =
            """
            case
                when s.waiting > 0 then least(s.open_units, s.on_hand - s.held)
                else s.on_hand - s.held + overdue.units
            end as unclaimed
            from product p
            join stock s on s.product_id = p.id
            cross join lateral (
                select coalesce(sum(h.quantity), 0)::integer as units
                from stock_hold h
                where h.product_id = p.id and h.state = 'HELD' and h.expires_at <= :now
                  and not exists (select 1
                                  from stock_allotment a
                                  where a.sale_id = h.sale_id and a.state = 'OPEN')) overdue
            """;

    /// After a price cut, the former price that is shown is the lowest at which the product was
    /// sold in the period before the cut, including prices in sales. The law forbids showing a
    /// higher one. There is no cut unless one of these prices was established: see
    /// [FormerPriceRepository].
    private static final String PRODUCTS =
            """
            select p.id, p.title, %s, s.waiting, s.for_sale,
                   array(select '/api/products/' || p.id || '/photo/' || photo.hash
                         from product_photo photo
                         where photo.product_id = p.id
                         order by photo.position) as photos,
                   case when former.lowest > p.price then former.lowest end as price_before,
                   p.advertised
                       and not exists (select 1
                                       from ad_suspension a
                                       where a.product_id = p.id) as advertised_now,
                   %s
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
            """
                    .formatted(ProductRowRepository.WINE, UNCLAIMED_FROM_STOCK);

    private final JdbcClient jdbc;

    private final TermCache terms;
    private final PriceSettings prices;
    private final CurrentSettings settings;

    ProductQueryRepository(
            JdbcClient jdbc, TermCache terms, PriceSettings prices, CurrentSettings settings) {
        this.jdbc = jdbc;

        this.terms = terms;
        this.prices = prices;
        this.settings = settings;
    }

    /// Returns the products in the order of these ids. Unknown ids are left out.
    public List<Product> find(List<UUID> ids, Instant now) {
        return select(ids, now).query(products()).list();
    }

    /// Returns what price terms need to know about these products. Unknown ids are left out.
    public List<PriceTerms.Wine> priceFacts(Collection<ProductId> ids, Instant now) {
        return jdbc.sql(
                        "select id, product.type, found.price_before from ("
                                + PRODUCTS
                                + "where p.id = any(:ids::uuid[])) found join product using (id)")
                .param("now", utc(now))
                .param("comparedWith", comparedWith())
                .param("ids", texts(ids, ProductId::value))
                .query((row, _) ->
                        new PriceTerms.Wine(
                                new ProductId(row.getObject("id", UUID.class)),
                                row.getString("type"),
                                row.getObject("price_before") != null))
                .list();
    }

    Optional<Product> find(ProductId id, Instant now) {
        return select(id, now).query(products()).optional();
    }

    StockLookupApi.UnclaimedUnits unclaimed(ProductId id, Instant now) {
        return select(id, now)
                .query((row, _) ->
                        new StockLookupApi.UnclaimedUnits(row.getInt("unclaimed"), available(row)))
                .optional()
                .orElse(new StockLookupApi.UnclaimedUnits(0, 0));
    }

    /// Unknown ids are left out.
    List<UnclaimedUnits> unclaimed(List<UUID> ids, Instant now) {
        return select(ids, now)
                .query((row, _) ->
                        new UnclaimedUnits(
                                new ProductId(row.getObject("id", UUID.class)),
                                row.getInt("unclaimed")))
                .list();
    }

    List<WineStock> levels(Instant now) {
        return jdbc.sql("select p.id, p.sku, s.on_hand, s.for_sale, " + UNCLAIMED_FROM_STOCK)
                .param("now", utc(now))
                .query((row, _) ->
                        new WineStock(
                                row.getObject("id", UUID.class),
                                row.getString("sku"),
                                row.getInt("on_hand"),
                                available(row)))
                .list();
    }

    private JdbcClient.StatementSpec select(List<UUID> ids, Instant now) {
        return jdbc.sql(
                        PRODUCTS
                                + "where p.id = any(:ids::uuid[]) order by array_position(:ids::uuid[], p.id)")
                .param("now", utc(now))
                .param("comparedWith", comparedWith())
                .param("ids", texts(ids, id -> id));
    }

    private JdbcClient.StatementSpec select(ProductId id, Instant now) {
        return jdbc.sql(PRODUCTS + "where p.id = :id")
                .param("now", utc(now))
                .param("comparedWith", comparedWith())
                .param("id", id.value());
    }

    private String comparedWith() {
        return prices.periodUnder(settings.get().law()).toString();
    }

    private RowMapper<Product> products() {
        var lists = terms.get();
        return (row, _) -> product(row, lists);
    }

    private static int available(ResultSet row) throws SQLException {
        return row.getBoolean("for_sale") ? row.getInt("unclaimed") : 0;
    }

    private static Product product(ResultSet row, TermLists lists) throws SQLException {
        var wine = ProductRowRepository.wine(row);
        var photos = List.of((String[]) row.getArray("photos").getArray());
        return new Product(
                new ProductId(row.getObject("id", UUID.class)),
                TitleColumns.ofJson(row.getString("title")),
                wine,
                ProductRowRepository.translations(row),
                row.getObject("price_before", Long.class),
                available(row),
                row.getBoolean("for_sale"),
                row.getBoolean("advertised_now"),
                row.getInt("waiting"),
                photos.isEmpty() ? null : photos.getFirst(),
                photos,
                Localized.of(lists, wine));
    }

    /// A product's unreserved stock.
    ///
    /// @param productId the product ID
    /// @param units the number of units that could be ordered if the product were for sale
    record UnclaimedUnits(ProductId productId, int units) {}

    /// @param comparedWith the period before a price cut whose lowest price is shown as the former
    ///   price, and also how long after the cut it is shown. If absent, it is 20 days in Korea, and
    ///   elsewhere the 30 that the EU demands
    @ConfigurationProperties("winemall.prices")
    record PriceSettings(@Nullable Duration comparedWith) {

        Duration periodUnder(ConsumerLaw law) {
            return comparedWith != null ? comparedWith : Duration.ofDays(law.isKorean() ? 20 : 30);
        }
    }
}
