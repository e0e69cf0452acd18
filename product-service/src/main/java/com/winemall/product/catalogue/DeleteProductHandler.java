package com.winemall.product.catalogue;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.ProductId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Deletes a product that was entered by mistake, with its stock and ledger. A command that is
/// waiting for the stock's lock at that moment gets the reply for an unknown product.
@Component
@Transactional
public class DeleteProductHandler {

    private static final Logger log = LoggerFactory.getLogger(DeleteProductHandler.class);

    private static final List<String> DEPENDENT_TABLES =
            List.of(
                    "search_term",
                    "former_price",
                    "product_photo",
                    "photo_download",
                    "ad_suspension",
                    "stock_movement",
                    "stock");

    private final ProductUsageRepository usage;
    private final JdbcClient jdbc;

    DeleteProductHandler(ProductUsageRepository usage, JdbcClient jdbc) {
        this.usage = usage;
        this.jdbc = jdbc;
    }

    public Outcome handle(ProductId id) {
        return Objects.requireNonNull(handleAll(List.of(id)).get(id));
    }

    /// Deletes those of the products that nothing depends on, with the same few statements for any
    /// number of them.
    public Map<ProductId, Outcome> handleAll(Collection<ProductId> ids) {
        // The product is locked before its stock, as in every other change. The lock is not "for
        // update" yet, because a transaction that has locked the stock may need the product for a
        // foreign key.
        var existing =
                find(
                        "select id from product where id = any(:ids::uuid[]) order by id for no key update",
                        ids);
        usage.lock(existing);

        Map<ProductId, Outcome> outcomes = new HashMap<>();
        usage.everOrdered(existing).forEach(id -> outcomes.put(id, Outcome.ORDERED));
        find(
                        """
                        select product_id from stock_earmark where product_id = any(:ids::uuid[])
                        union
                        select product_id from stock_allotment where product_id = any(:ids::uuid[]) and state = 'OPEN'
                        """,
                        existing)
                .forEach(id -> outcomes.putIfAbsent(id, Outcome.IN_SALE));
        find(
                        """
                        select product_id from replenishment where product_id = any(:ids::uuid[])
                        union
                        select product_id from supplier_delivery where product_id = any(:ids::uuid[])
                        """,
                        existing)
                .forEach(id -> outcomes.putIfAbsent(id, Outcome.AT_SUPPLIER));

        var unused = existing.stream().filter(id -> !outcomes.containsKey(id)).toList();
        if (!unused.isEmpty()) {
            delete(unused);
        }
        unused.forEach(id -> outcomes.put(id, Outcome.DELETED));
        ids.forEach(id -> outcomes.putIfAbsent(id, Outcome.UNKNOWN_PRODUCT));
        return outcomes;
    }

    private void delete(List<ProductId> ids) {
        // This lock waits for other transactions that refer to a product without locking its stock.
        find("select id from product where id = any(:ids::uuid[]) order by id for update", ids);
        for (var table : DEPENDENT_TABLES) {
            statement("delete from " + table + " where product_id = any(:ids::uuid[])", ids)
                    .update();
        }
        statement("delete from product where id = any(:ids::uuid[])", ids).update();
        log.atInfo().addKeyValue("productIds", ids).log("products deleted");
    }

    private List<ProductId> find(String query, Collection<ProductId> ids) {
        return ids.isEmpty()
                ? List.of()
                : statement(query, ids)
                        .query((row, _) -> new ProductId(row.getObject(1, UUID.class)))
                        .list();
    }

    private JdbcClient.StatementSpec statement(String sql, Collection<ProductId> ids) {
        return jdbc.sql(sql).param("ids", texts(ids, ProductId::value));
    }

    public enum Outcome {
        DELETED,
        UNKNOWN_PRODUCT,
        /// The product was ordered. Orders that have ended count too, because their customers still
        /// see the product.
        ORDERED,
        IN_SALE,
        AT_SUPPLIER
    }
}
