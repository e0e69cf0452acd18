package com.winemall.order.orders.storage;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.reply.ShortageChanged;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The paid orders that lack bottles, as product-service last reported them.
@Repository
public class ShortOrderRepository {

    private final JdbcClient jdbc;

    ShortOrderRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// The select sees the row as it was before the insert.
    ///
    /// Stores the report, unless a newer one is stored.
    ///
    /// @return the orders that it or the stored report names
    public Set<OrderId> store(ShortageChanged report) {
        return jdbc.sql(
                        """
                        with upsert as (
                            insert into shortage (product_id, version, orders)
                            values (:product, :version, :orders::uuid[])
                            on conflict (product_id) do update
                            set version = excluded.version, orders = excluded.orders
                            where shortage.version < excluded.version)
                        select unnest(orders) from shortage where product_id = :product
                        union
                        select unnest(:orders::uuid[])
                        """)
                .param("product", report.productId().value())
                .param("version", report.version())
                .param("orders", texts(report.orders(), OrderId::value))
                .query((row, _) -> new OrderId(row.getObject(1, UUID.class)))
                .set();
    }

    public Set<OrderId> all() {
        return jdbc.sql("select unnest(orders) from shortage")
                .query((row, _) -> new OrderId(row.getObject(1, UUID.class)))
                .set();
    }
}
