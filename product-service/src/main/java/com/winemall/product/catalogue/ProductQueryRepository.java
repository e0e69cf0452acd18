package com.winemall.product.catalogue;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.product.TitleColumns;
import com.winemall.product.vocabulary.TermCache;
import com.winemall.product.vocabulary.TermLists;
import com.winemall.product.wine.FoodInformation;
import com.winemall.product.wine.Localized;
import com.winemall.product.wine.Product;
import com.winemall.product.wine.Translations;
import com.winemall.product.wine.Wine;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.law.ConsumerLaw;
import com.winemall.starter.clients.api.product.StockLookupApi;
import com.winemall.starter.clients.api.product.StockLookupApi.WineStock;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads products together with the available stock.
@Repository
public class ProductQueryRepository {

    /// While there are backorders for a product, new orders can have what was free when the
    /// backorder queue began.
    private static final String UNCLAIMED_FROM_STOCK =
            """
            case
                when s.waiting > 0 then least(s.open_units, s.on_hand - s.held)
                else s.on_hand - s.held
            end as unclaimed
            from product p
            join stock s on s.product_id = p.id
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

    private static final String LEVELS =
            """
            select product_id, sku, on_hand, case when for_sale then unclaimed else 0 end as available
            from (select s.product_id, p.sku, s.on_hand, s.for_sale, %s) levels
            """
                    .formatted(UNCLAIMED_FROM_STOCK);

    private static final RecordMapper<Row> ROW = RecordMapper.of(Row.class).flatten(Units.class);
    private static final RecordMapper<UnclaimedUnits> UNCLAIMED_UNITS =
            RecordMapper.of(UnclaimedUnits.class)
                    .rename("productId", "id")
                    .rename("units", "unclaimed");

    private final JdbcClient jdbc;
    private final TermCache terms;
    private final PriceSettings prices;
    private final CurrentSettings settings;
    private final Clock clock;

    ProductQueryRepository(
            JdbcClient jdbc,
            TermCache terms,
            PriceSettings prices,
            CurrentSettings settings,
            Clock clock) {
        this.jdbc = jdbc;
        this.terms = terms;
        this.prices = prices;
        this.settings = settings;
        this.clock = clock;
    }

    /// Returns the products in the order of these ids. Unknown ids are left out.
    public List<Product> find(List<UUID> ids, Instant now) {
        return select(ids, now).query(products()).list();
    }

    /// Returns what price terms need to know about these products. Unknown ids are left out.
    public List<PriceTerms.Wine> priceFacts(Collection<ProductId> ids, Instant now) {
        return jdbc.sql(
                        "select id as product_id, product.type, found.price_before is not null as reduced from ("
                                + PRODUCTS
                                + "where p.id = any(:ids::uuid[])) found join product using (id)")
                .param("now", utc(now))
                .param("comparedWith", comparedWith())
                .param("ids", texts(ids, ProductId::value))
                .query(RecordMapper.of(PriceTerms.Wine.class))
                .list();
    }

    Optional<Product> find(ProductId id) {
        return select(id).query(products()).optional();
    }

    Map<UUID, StockLookupApi.UnclaimedUnits> unclaimedById(Set<UUID> ids) {
        return select(List.copyOf(ids), clock.instant())
                .query(RecordMapper.of(Units.class))
                .list()
                .stream()
                .collect(
                        Collectors.toMap(
                                it -> it.id().value(),
                                it ->
                                        new StockLookupApi.UnclaimedUnits(
                                                it.unclaimed(), it.available())));
    }

    /// Unknown ids are left out.
    List<UnclaimedUnits> unclaimed(List<UUID> ids) {
        return select(ids, clock.instant()).query(UNCLAIMED_UNITS).list();
    }

    List<WineStock> levels() {
        return jdbc.sql(LEVELS).query(RecordMapper.of(WineStock.class)).list();
    }

    private JdbcClient.StatementSpec select(List<UUID> ids, Instant now) {
        return jdbc.sql(
                        PRODUCTS
                                + "where p.id = any(:ids::uuid[]) order by array_position(:ids::uuid[], p.id)")
                .param("now", utc(now))
                .param("comparedWith", comparedWith())
                .param("ids", texts(ids, id -> id));
    }

    private JdbcClient.StatementSpec select(ProductId id) {
        return jdbc.sql(PRODUCTS + "where p.id = :id")
                .param("now", utc(clock.instant()))
                .param("comparedWith", comparedWith())
                .param("id", id.value());
    }

    private String comparedWith() {
        return prices.periodUnder(settings.get().law()).toString();
    }

    private RowMapper<Product> products() {
        var lists = terms.get();
        var law = settings.get().law();
        return (row, number) -> ROW.mapRow(row, number).toProduct(lists, law);
    }

    private record Units(ProductId id, int unclaimed, boolean forSale) {

        int available() {
            return forSale ? unclaimed : 0;
        }
    }

    private record Row(
            Units units,
            LocalizedText title,
            Wine wine,
            Map<String, Map<String, String>> translations,
            @Nullable Long priceBefore,
            boolean advertisedNow,
            int waiting,
            List<String> photos) {

        Product toProduct(TermLists lists, ConsumerLaw law) {
            var translated = new Translations(translations);
            return new Product(
                    units.id,
                    TitleColumns.withKorean(title),
                    wine,
                    translated,
                    priceBefore,
                    units.available(),
                    units.forSale,
                    advertisedNow,
                    waiting,
                    photos.isEmpty() ? null : photos.getFirst(),
                    photos,
                    Localized.of(lists, wine),
                    law.demandsFoodInformation()
                            ? FoodInformation.missing(wine, translated)
                            : List.of());
        }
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
