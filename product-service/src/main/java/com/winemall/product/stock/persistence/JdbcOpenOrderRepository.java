package com.winemall.product.stock.persistence;

import static com.winemall.starter.database.jdbc.SqlArrays.booleans;
import static com.winemall.starter.database.jdbc.SqlArrays.longs;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.product.stock.OpenOrderRepository;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.Collection;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The holds in PostgreSQL, seen as orders.
@Repository
class JdbcOpenOrderRepository implements OpenOrderRepository {

    private final JdbcClient jdbc;

    JdbcOpenOrderRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Each condition has a partial index.
    @Override
    public List<OrderId> all(ProductId productId) {
        return oldest(
                productId,
                """
                state = 'HELD'
                or state = 'BACKORDERED'
                or state = 'COMMITTED' and not sent and quantity > restocked + written_off
                """);
    }

    @Override
    public List<OrderId> unpaid(ProductId productId) {
        return oldest(productId, "state = 'HELD'");
    }

    private List<OrderId> oldest(ProductId productId, String condition) {
        return jdbc.sql(
                        """
                        select order_id as value
                        from stock_hold
                        where product_id = :product and (%s)
                        order by order_id
                        limit 1000
                        """
                                .formatted(condition))
                .param("product", productId.value())
                .query(RecordMapper.of(OrderId.class))
                .list();
    }

    @Override
    public void store(Collection<Progress> progress) {
        jdbc.sql(
                        """
                        update stock_hold
                        set sent = changed.sent, order_version = changed.version,
                            -- A corrected tracking number does not change when the order left.
                            sent_at = case when changed.sent then least(stock_hold.sent_at, changed.at) end
                        from unnest(:orders::uuid[], :versions::bigint[], :sents::boolean[], :times::timestamptz[])
                             as changed (order_id, version, sent, at)
                        where stock_hold.order_id = changed.order_id
                          and stock_hold.order_version < changed.version
                        """)
                .param("orders", texts(progress, Progress::orderId))
                .param("versions", longs(progress, Progress::version))
                .param("times", texts(progress, Progress::sentAt))
                .param("sents", booleans(progress, Progress::sent))
                .update();
    }

    @Override
    public void replace(Progress progress) {
        jdbc.sql(
                        "update stock_hold set sent = ?, sent_at = null, order_version = ? where order_id = ?")
                .params(progress.sent(), progress.version(), progress.orderId().value())
                .update();
    }
}
