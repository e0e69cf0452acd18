package com.winemall.product.catalogue;

import static com.winemall.starter.jdbc.SqlArrays.texts;

import com.winemall.contracts.ProductId;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Reads products as rows of a [ProductSheet]: the text of each column that is not empty.
@Repository
class ProductRows {

    private static final String SELECT =
            """
            select id, name, producer, type, country, nullif(region, '') as region,
                   nullif(array_to_string(grapes, '; '), '') as grapes, vintage,
                   (non_vintage and vintage is null)::text as "nonVintage",
                   bottle_ml as "bottleMl", pack_size as "packSize", lwin, case when abv > 0 or not abv_unknown then trim_scale(abv) end as abv,

                   price, null as "initialStock", reorder_point as "reorderPoint",
                   reorder_quantity as "reorderQuantity", advertised::text as advertised,
                   ad_manager_email as "adManagerEmail",
                   stock_manager_email as "stockManagerEmail", description, name_ko as "nameKo",
                   producer_ko as "producerKo", description_ko as "descriptionKo", sku, barcode,
                   tasting_note as "tastingNote", tasting_note_ko as "tastingNoteKo",
                   nullif(array_to_string(pairings, '; '), '') as pairings,
                   nullif(scores, '[]') as scores,
                   (select for_sale::text from stock where product_id = product.id) as "forSale"
            from product
            """;

    static final int BATCH = 1_000;

    private final JdbcClient jdbc;

    ProductRows(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// @param after the id of the last one that was read; null to begin
    List<Map<String, String>> next(@Nullable String after, int max) {
        return jdbc.sql(
                        SELECT
                                + """
                                where :after::uuid is null or id > :after::uuid
                                order by id
                                limit :max
                                """)
                .param("after", after)
                .param("max", max)
                .query(ProductRows::cells)
                .list();
    }

    /// Reads all products in batches, so that the driver does not hold them all a second time.
    KnownWines known() {
        var known = new KnownWines();
        for (var batch = next(null, BATCH);
                !batch.isEmpty();
                batch = next(batch.getLast().get(ProductSheet.ID), BATCH)) {
            batch.forEach(known::add);
        }
        return known;
    }

    /// Returns those of the SKUs that a product has.
    Set<String> takenSkus(List<String> skus) {
        return Set.copyOf(
                jdbc.sql("select sku from product where sku = any(:skus::text[])")
                        .param("skus", skus.toArray(String[]::new))
                        .query((row, _) -> row.getString("sku"))
                        .list());
    }

    /// Reads these products and locks them until the transaction ends. Unknown ids are left out.
    ///
    /// @return by id
    @Transactional(propagation = Propagation.MANDATORY)
    public Map<String, Map<String, String>> lock(Collection<ProductId> ids) {
        return jdbc
                .sql(SELECT + "where id = any(:ids::uuid[]) order by id for no key update")
                .param("ids", texts(ids, ProductId::value))
                .query(ProductRows::cells)
                .list()
                .stream()
                .collect(
                        Collectors.toMap(
                                cells -> Objects.requireNonNull(cells.get(ProductSheet.ID)),
                                cells -> cells));
    }

    private static Map<String, String> cells(ResultSet row, int number) throws SQLException {
        Map<String, String> cells = new LinkedHashMap<>();
        for (var column : ProductSheet.COLUMNS) {
            var cell = row.getString(column);
            if (cell != null) {
                cells.put(column, cell);
            }
        }
        cells.computeIfPresent(ProductSheet.SCORES, (_, json) -> Scores.cell(Scores.ofJson(json)));
        return cells;
    }
}
