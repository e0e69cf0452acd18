package com.winemall.product.imports;

import static com.winemall.starter.database.jdbc.SqlArrays.booleans;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.ProductId;
import com.winemall.product.catalogue.ProductRowRepository;
import com.winemall.product.catalogue.ProductUsageRepository;
import com.winemall.product.imports.KeptWine.Reason;
import com.winemall.product.wine.NewProduct;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Records what each import has done to each wine, so that it can be published or undone.
@Repository
class ImportedWineRepository {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final ProductUsageRepository usage;
    private final JdbcClient jdbc;
    private final ProductRowRepository rows;

    ImportedWineRepository(
            ProductUsageRepository usage, JdbcClient jdbc, ProductRowRepository rows) {
        this.usage = usage;
        this.jdbc = jdbc;
        this.rows = rows;
    }

    /// The wines are read again, so that their fingerprints are those of the stored values.
    void add(UUID importId, ImportWriter.Stored stored, Set<ProductId> heldBack) {
        var ids =
                Stream.concat(stored.created().stream(), stored.changed().keySet().stream())
                        .toList();
        var wines =
                rows.lock(ids).entrySet().stream()
                        .map(it ->
                                ImportedWine.of(
                                        it.getKey(),
                                        stored.changed().get(it.getKey()),
                                        it.getValue()))
                        .toList();
        jdbc.sql(
                        """
                        insert into product_import_wine (import_id, product_id, former_cells, stored_cells,
                                                         fingerprint, held_back, stored_at)
                        select :importId, id, nullif(former, 'null'), nullif(cells, 'null'), fingerprint, held_back, :at
                        from unnest(:ids::uuid[], :former::jsonb[], :cells::jsonb[], :fingerprints::text[],
                                    :heldBack::boolean[])
                             as stored (id, former, cells, fingerprint, held_back)
                        """)
                .param("importId", importId)
                .param("at", utc(stored.at()))
                .param("ids", texts(wines, ImportedWine::id))
                .param("former", texts(wines, it -> JSON.writeValueAsString(it.formerCells())))
                .param("cells", texts(wines, it -> JSON.writeValueAsString(it.storedCells())))
                .param("fingerprints", texts(wines, ImportedWine::fingerprint))
                .param("heldBack", booleans(wines, it -> heldBack.contains(it.id())))
                .update();
    }

    /// Ends the holding back of the next batch of wines, and locks and returns those that still
    /// exist.
    Map<ProductId, NewProduct> releaseNext(UUID importId) {
        return rows.lock(
                jdbc.sql(
                                """
                                update product_import_wine set held_back = false
                                where import_id = :importId
                                  and product_id = any(array(
                                      select product_id from product_import_wine
                                      where import_id = :importId and held_back
                                      order by product_id limit :max))
                                returning product_id
                                """)
                        .param("importId", importId)
                        .param("max", ImportWriter.BATCH)
                        .query((row, _) -> productId(row))
                        .list());
    }

    boolean hasHeldBackWines(UUID importId) {
        return jdbc.sql(
                        "select exists (select from product_import_wine where import_id = :importId and held_back)")
                .param("importId", importId)
                .query(Boolean.class)
                .single();
    }

    List<ImportedWine> nextToUndo(UUID importId) {
        return jdbc.sql(
                        """
                        select product_id as id, former_cells, stored_cells, fingerprint
                        from product_import_wine
                        where import_id = :importId and kept_reason is null
                        order by product_id limit :max
                        """)
                .param("importId", importId)
                .param("max", ImportWriter.BATCH)
                .query(RecordMapper.of(ImportedWine.class))
                .list();
    }

    /// Returns the new wines that the shop has used since the import. It locks the stock of all, so
    /// that no order or sale gets one until the transaction ends.
    Map<ProductId, Reason> newAndUsed(UUID importId, Collection<ProductId> ids) {
        usage.lock(ids);
        // The condition on updated_at lets its index skip the holds from before the import.
        return jdbc
                .sql(
                        """
                        with wine as (
                            select product_id, stored_at
                            from product_import_wine
                            where import_id = :importId and product_id = any(:ids::uuid[]) and former_cells is null)
                        select distinct on (product_id) product_id, reason
                        from (select product_id, 1, 'ORDERED' from wine join stock_hold using (product_id)
                              where created_at >= stored_at and state <> 'REJECTED'
                                and updated_at >= (select min(stored_at) from wine)
                              union all
                              select product_id, 2, 'IN_SALE' from wine join stock_earmark using (product_id)
                              union all
                              select product_id, 2, 'IN_SALE' from wine join stock_allotment using (product_id)
                              where state = 'OPEN' or created_at >= stored_at
                              union all
                              select product_id, 3, 'IN_MIXED_CASE' from wine
                              join mixed_case on parts @> jsonb_build_array(jsonb_build_object('productId', product_id))
                              union all
                              select product_id, 4, 'STOCK_CHANGED' from wine join stock_movement using (product_id)
                              where kind <> 'INITIAL'
                              union all
                              select product_id, 5, 'EDITED' from wine join uploaded_photo using (product_id)
                             ) used (product_id, rank, reason)
                        order by product_id, rank
                        """)
                .param("importId", importId)
                .param("ids", texts(ids, ProductId::value))
                .query((row, _) ->
                        Map.entry(productId(row), Reason.valueOf(row.getString("reason"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Records why wines of a batch were kept, and deletes the rows of the others, which are
    /// undone.
    ///
    /// @param notUndone the former cells that each kept wine has not got back, unless it is new
    void settle(
            UUID importId,
            List<ProductId> batch,
            Map<ProductId, Reason> kept,
            Map<ProductId, Map<String, String>> notUndone) {
        jdbc.sql(
                        """
                        update product_import_wine
                        set kept_reason = reason, former_cells = nullif(former, 'null')
                        from unnest(:ids::uuid[], :reasons::text[], :former::jsonb[]) as kept (id, reason, former)
                        where import_id = :importId and product_id = id
                        """)
                .param("importId", importId)
                .param("ids", texts(kept.entrySet(), Map.Entry::getKey))
                .param("reasons", texts(kept.entrySet(), Map.Entry::getValue))
                .param(
                        "former",
                        texts(
                                kept.entrySet(),
                                it -> JSON.writeValueAsString(notUndone.get(it.getKey()))))
                .update();
        jdbc.sql(
                        """
                        delete from product_import_wine
                        where import_id = :importId and product_id = any(:ids::uuid[]) and kept_reason is null
                        """)
                .param("importId", importId)
                .param("ids", texts(batch, ProductId::value))
                .update();
    }

    /// Makes the wines that were kept due again, because their reasons may have ended.
    void resetKept(UUID importId) {
        jdbc.sql(
                        "update product_import_wine set kept_reason = null where import_id = :importId and kept_reason is not null")
                .param("importId", importId)
                .update();
    }

    List<KeptWine> keptWines(UUID importId) {
        return jdbc.sql(
                        """
                        select id, title ->> 'en' as title, kept_reason as reason,
                               array(select jsonb_object_keys(former_cells) order by 1) as fields
                        from product_import_wine join product on id = product_id
                        where import_id = :importId and kept_reason is not null
                        order by sort_name, id
                        """)
                .param("importId", importId)
                .query(RecordMapper.of(KeptWine.class))
                .list();
    }

    private static ProductId productId(ResultSet row) throws SQLException {
        return new ProductId(row.getObject("product_id", UUID.class));
    }
}
