package com.winemall.product.catalogue;

import static com.winemall.starter.database.jdbc.SqlArrays.booleans;
import static com.winemall.starter.database.jdbc.SqlArrays.ints;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.ProductId;
import com.winemall.product.wine.NewProduct;
import com.winemall.product.wine.StockPolicy;
import com.winemall.product.wine.Translations;
import com.winemall.product.wine.Wine;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import com.winemall.starter.search.SearchText;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// The bulk SQL writes of the catalogue. [ProductWriter] adds and changes whole products.
@Repository
public class ProductRepository {

    /// Each changed row also writes the search indexes. On a busy server, one statement for
    /// thousands of rows could take longer than the connection's timeout.
    private static final int PRICES_PER_STATEMENT = 200;

    private static final SqlTable<NewRow> NEW_ROWS =
            SqlTable.of(
                            "product",
                            "id",
                            RecordMapper.of(NewRow.class)
                                    .flatten(Wine.class, StockPolicy.class, SortNames.class))
                    .derive("updated_at", "timestamptz", NewRow::createdAt)
                    .derive("search_text", "text", NewRow::enteredWords);

    private final JdbcClient jdbc;
    private final FormerPriceRepository formerPrices;

    ProductRepository(JdbcClient jdbc, FormerPriceRepository formerPrices) {
        this.jdbc = jdbc;
        this.formerPrices = formerPrices;
    }

    /// Inserts products with their stock and its first movement.
    void add(Map<ProductId, NewProduct> products, Instant now) {
        NEW_ROWS.insert(
                jdbc,
                products.entrySet().stream()
                        .map(it -> NewRow.of(it.getKey(), it.getValue(), now))
                        .toList());
        var added = products.entrySet();

        jdbc.sql(
                        """
                        with added as (
                            insert into stock (product_id, on_hand, for_sale)
                            select * from unnest(:ids::uuid[], :units::integer[], :forSale::boolean[])
                            returning product_id, on_hand)
                        insert into stock_movement (product_id, kind, quantity, reference, at)
                        select product_id, 'INITIAL', on_hand, 'initial', :now from added
                        """)
                .param("ids", texts(added, Map.Entry::getKey))
                .param("units", ints(added, it -> it.getValue().availability().initialStock()))
                .param("forSale", booleans(added, it -> it.getValue().takesOrders()))
                .param("now", utc(now))
                .update();
    }

    /// Updates the prices of products that the caller has locked. It loads no entities, so that one
    /// transaction can change thousands.
    @Transactional(propagation = Propagation.MANDATORY)
    public void changePrices(Map<ProductId, Long> prices, Instant now) {
        prices.entrySet().stream()
                .gather(Gatherers.windowFixed(PRICES_PER_STATEMENT))
                .forEach(batch -> storePrices(batch, now));
    }

    private void storePrices(List<Map.Entry<ProductId, Long>> prices, Instant now) {
        var ended =
                jdbc.sql(
                                """
                                update product p set price = next.price, updated_at = :now
                                from unnest(:ids::uuid[], :prices::bigint[]) next (id, price)
                                join product ended on ended.id = next.id
                                where p.id = next.id
                                returning p.id, ended.price
                                """)
                        .param("ids", texts(prices, Map.Entry::getKey))
                        .param("prices", texts(prices, Map.Entry::getValue))
                        .param("now", utc(now))
                        .query(RecordMapper.of(Price.class))
                        .list();
        formerPrices.add(ended.stream().collect(Collectors.toMap(Price::id, Price::price)), now);
    }

    private record Price(ProductId id, long price) {}

    /// It has provisional texts for searching and sorting, because an update right after the insert
    /// would write each index twice.
    private record NewRow(
            ProductId id,
            Wine wine,
            StockPolicy policy,
            boolean forSale,
            Map<String, Map<String, String>> translations,
            SortNames names,
            Instant createdAt) {

        static NewRow of(ProductId id, NewProduct product, Instant now) {
            return new NewRow(
                    id,
                    product.wine(),
                    product.policy(),
                    product.availability().forSale(),
                    product.translations().byLanguage(),
                    SortNames.of(product),
                    now);
        }

        String enteredWords() {
            var translated = new Translations(translations);
            return SearchText.folded(
                    Stream.of(
                                    List.of(
                                            wine.name(),
                                            wine.producer(),
                                            wine.country(),
                                            wine.region(),
                                            Objects.toString(wine.vintage(), "")),
                                    translated.of("name").values(),
                                    translated.of("producer").values(),
                                    wine.grapes())
                            .flatMap(Collection::stream)
                            .collect(Collectors.joining(" ")));
        }
    }
}
