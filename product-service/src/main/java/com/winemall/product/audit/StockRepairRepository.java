package com.winemall.product.audit;

import com.winemall.audit.order.OrderTrace;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderLine;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads what the stock holds record about orders, for repairs after a data loss.
@Repository
class StockRepairRepository {

    private static final int BUYERS_MAX = 50;

    private final JdbcClient jdbc;

    StockRepairRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    OrderTrace trace(UUID orderId) {
        var customer =
                jdbc.sql(
                                "select customer_id as value from stock_hold where order_id = :id and customer_id is not null limit 1")
                        .param("id", orderId)
                        .query(RecordMapper.of(CustomerId.class))
                        .optional();
        var lines =
                jdbc.sql(
                                "select product_id, quantity, null as unit_price, null as item_id from stock_hold where order_id = :id order by product_id")
                        .param("id", orderId)
                        .query(RecordMapper.of(OrderLine.class))
                        .list();
        return new OrderTrace(customer.orElse(null), lines, null);
    }

    /// Returns the newest orders that hold or have bought the product.
    List<UUID> buyers(UUID productId, @Nullable UUID saleId) {
        return jdbc.sql(
                        """
                        select order_id from stock_hold
                        where product_id = :id and state in ('HELD', 'COMMITTED')
                          and sale_id is not distinct from :sale::uuid
                        order by created_at desc, order_id desc
                        limit :max
                        """)
                .param("id", productId)
                .param("sale", saleId)
                .param("max", BUYERS_MAX)
                .query(RecordMapper.column(UUID.class))
                .list();
    }
}
