package com.winemall.product.catalogue;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.ProductId;
import com.winemall.product.wine.NewProduct;
import com.winemall.product.wine.StockPolicy;
import com.winemall.product.wine.Translations;
import com.winemall.product.wine.Wine;
import com.winemall.starter.clients.api.product.BottleSizeLookupApi.BottleSize;
import com.winemall.starter.clients.api.product.SkuApi.WineSku;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Reads the merchant's data of products, without loading entities.
@Repository
public class ProductRowRepository {

    /// The columns of the product `p` for a [Wine] and its [Translations].
    static final String WINE = asJson(Wine.class) + " as wine, p.translations";

    private static final String SELECT =
            """
            select p.id, %s, %s as policy, p.for_sale
            from product p
            """
                    .formatted(WINE, asJson(StockPolicy.class));

    private final JdbcClient jdbc;

    ProductRowRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// @param after the id of the last one that was read; null to begin
    public SequencedMap<ProductId, NewProduct> next(@Nullable ProductId after, int max) {
        return read(
                jdbc.sql(
                                SELECT
                                        + "where :after::uuid is null or id > :after::uuid order by id limit :max")
                        .param("after", after == null ? null : after.toString())
                        .param("max", max));
    }

    List<BottleSize> bottleSizes(List<UUID> ids) {
        return jdbc.sql("select id, bottle_ml from product where id = any(:ids::uuid[])")
                .param("ids", texts(ids, id -> id))
                .query(RecordMapper.of(BottleSize.class))
                .list();
    }

    List<WineSku> skus(List<UUID> ids) {
        return jdbc.sql(
                        "select id, sku from product where id = any(:ids::uuid[]) and sku is not null")
                .param("ids", texts(ids, id -> id))
                .query(RecordMapper.of(WineSku.class))
                .list();
    }

    /// Returns those of the SKUs that a product has.
    public Set<String> takenSkus(List<String> skus) {
        return Set.copyOf(
                jdbc.sql("select sku from product where sku = any(:skus::text[])")
                        .param("skus", skus.toArray(String[]::new))
                        .query(RecordMapper.column(String.class))
                        .list());
    }

    /// Reads these products and locks them until the transaction ends. Unknown ids are left out.
    @Transactional(propagation = Propagation.MANDATORY)
    public Map<ProductId, NewProduct> lock(Collection<ProductId> ids) {
        return read(
                jdbc.sql(SELECT + "where id = any(:ids::uuid[]) order by id for no key update")
                        .param("ids", texts(ids, ProductId::value)));
    }

    private static SequencedMap<ProductId, NewProduct> read(JdbcClient.StatementSpec query) {
        SequencedMap<ProductId, NewProduct> products = new LinkedHashMap<>();
        query.query(RecordMapper.of(Row.class))
                .list()
                .forEach(row -> products.put(row.id, row.toProduct()));
        return products;
    }

    /// Returns an SQL expression for the JSON of a record whose fields are columns of `p`.
    private static String asJson(Class<? extends Record> type) {
        return Stream.of(type.getRecordComponents())
                .map(field -> "'%s', %s".formatted(field.getName(), column(field)))
                .collect(Collectors.joining(", ", "json_build_object(", ")"));
    }

    /// A decimal is read as 12.5 or 20, not as 12.50 or 20.00.
    private static String column(RecordComponent field) {
        var column = "p." + JdbcUtils.convertPropertyNameToUnderscoreName(field.getName());
        return field.getType() == BigDecimal.class ? "trim_scale(" + column + ")" : column;
    }

    private record Row(
            ProductId id,
            Wine wine,
            Map<String, Map<String, String>> translations,
            StockPolicy policy,
            boolean forSale) {

        NewProduct toProduct() {
            return new NewProduct(
                    wine,
                    new Translations(translations),
                    policy,
                    new NewProduct.Availability(0, forSale));
        }
    }
}
