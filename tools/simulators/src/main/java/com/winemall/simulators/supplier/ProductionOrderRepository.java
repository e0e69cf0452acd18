package com.winemall.simulators.supplier;

import com.winemall.simulators.web.IdempotencyKeys;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// The orders that the supplier has accepted, each under its idempotency key.
@Component
class ProductionOrderRepository {

    private static final int LIST_MAX = 10_000;

    private final JdbcClient database;
    private final JsonMapper json;

    ProductionOrderRepository(JdbcClient database, JsonMapper json) {
        this.database = database;
        this.json = json;
    }

    /// Returns the order that the key was first used for.
    ///
    /// @throws org.springframework.web.ErrorResponseException if that was another request
    ProductionOrder accept(String key, ProductionOrder order) {
        insert(key, order);
        var accepted =
                database.sql("select document from production_order where idempotency_key = ?")
                        .param(key)
                        .query((row, _) -> orderOf(row.getString(1)))
                        .single();
        return same(accepted, order);
    }

    void save(ProductionOrder order) {
        database.sql("update production_order set document = ? where id = ?")
                .params(json.writeValueAsString(order), order.id().toString())
                .update();
    }

    List<ProductionOrder> newestFirst() {
        return database.sql("select document from production_order order by number desc limit ?")
                .param(LIST_MAX)
                .query((row, _) -> orderOf(row.getString(1)))
                .list();
    }

    Optional<ProductionOrder> find(String id) {
        return database.sql("select document from production_order where id = ?")
                .param(id)
                .query((row, _) -> orderOf(row.getString(1)))
                .optional();
    }

    private void insert(String key, ProductionOrder order) {
        database.sql(
                        """
                        insert into production_order (id, idempotency_key, document)
                        values (?, ?, ?) on conflict do nothing
                        """)
                .params(order.id().toString(), key, json.writeValueAsString(order))
                .update();
    }

    private static ProductionOrder same(ProductionOrder accepted, ProductionOrder order) {
        if (!accepted.productId().equals(order.productId())
                || accepted.quantity() != order.quantity()
                || !Objects.equals(accepted.reference(), order.reference())) {
            throw IdempotencyKeys.keyReused();
        }
        return accepted;
    }

    private ProductionOrder orderOf(String document) {
        return json.readValue(document, ProductionOrder.class);
    }
}
