package com.winemall.order.orders.adjustment;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChildRepository;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `order_adjustment`.
@Repository
public class AdjustmentRepository implements OrderChildRepository<Adjustment> {

    private static final SqlTable<Adjustment> TABLE =
            SqlTable.of(
                    "order_adjustment",
                    "id",
                    RecordMapper.of(Adjustment.class)
                            .rename("before", "bill_before")
                            .rename("after", "bill_after"));

    private final JdbcClient jdbc;

    AdjustmentRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<Adjustment> of(Set<OrderId> orders) {
        return jdbc.sql(TABLE.select() + "where order_id = any(:ids::uuid[]) order by id")
                .param("ids", texts(orders, OrderId::value))
                .query(TABLE)
                .list();
    }

    @Override
    public void store(List<Adjustment> rows) {
        TABLE.store(jdbc, rows);
    }

    /// The orders of adjustments that are due.
    Set<OrderId> dueOrders(Instant now, int max) {
        return jdbc.sql(
                        "select order_id from order_adjustment where due_at <= :now order by due_at limit :max")
                .param("now", utc(now))
                .param("max", max)
                .query(RecordMapper.column(OrderId.class))
                .set();
    }
}
