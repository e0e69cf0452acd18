package com.winemall.order.orders.adjustment;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTable.column;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChildRepository;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// The table `order_adjustment`.
@Repository
class AdjustmentRepository implements OrderChildRepository<Adjustment> {

    private static final JsonMapper JSON = JsonMapper.shared();

    private static final SqlTable<Adjustment> TABLE =
            new SqlTable<>(
                    "order_adjustment",
                    "id",
                    List.of(
                            column("id", "uuid", Adjustment::id),
                            column("order_id", "uuid", Adjustment::orderId),
                            column("order_version", "bigint", Adjustment::orderVersion),
                            column("removed", "jsonb", it -> JSON.writeValueAsString(it.removed())),
                            column(
                                    "bill_before",
                                    "jsonb",
                                    it -> JSON.writeValueAsString(it.before())),
                            column(
                                    "bill_after",
                                    "jsonb",
                                    it -> JSON.writeValueAsString(it.after())),
                            column("amount", "bigint", Adjustment::amount),
                            column("retained", "bigint", Adjustment::retained),
                            column("repriced", "bigint", Adjustment::repriced),
                            column("reason", "text", Adjustment::reason),
                            column("message", "text", Adjustment::message),
                            column("requested_at", "timestamptz", Adjustment::requestedAt),
                            column("stock_settled_at", "timestamptz", Adjustment::stockSettledAt),
                            column("due_at", "timestamptz", Adjustment::dueAt)));

    private final JdbcClient jdbc;

    AdjustmentRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<Adjustment> of(Set<OrderId> orders) {
        return jdbc.sql(
                        """
                        select %s, bill_before as before, bill_after as after
                        from order_adjustment where order_id = any(:ids::uuid[]) order by id
                        """
                                .formatted(TABLE.names()))
                .param("ids", texts(orders, OrderId::value))
                .query(RecordMapper.of(Adjustment.class))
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
                .query((row, _) -> new OrderId(row.getObject("order_id", UUID.class)))
                .set();
    }
}
