package com.winemall.order.orders.persistence;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTable.column;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.DisputeRepository;
import com.winemall.order.orders.core.provider.PaymentProvider.Dispute;
import com.winemall.order.orders.core.refunds.OrderDispute;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `dispute`.
@Repository
class JdbcDisputeRepository implements DisputeRepository {

    private static final SqlTable<OrderDispute> TABLE =
            new SqlTable<>(
                    "dispute",
                    "order_id, id",
                    List.of(
                            column("order_id", "uuid", OrderDispute::orderId),
                            column("id", "text", it -> it.dispute().id()),
                            column("status", "text", it -> it.dispute().status()),
                            column("amount", "bigint", it -> it.dispute().amount()),
                            column("reason", "text", it -> it.dispute().reason()),
                            column("respond_by", "timestamptz", it -> it.dispute().respondBy()),
                            column("opened_at", "timestamptz", it -> it.dispute().openedAt()),
                            column("refundable", "boolean", it -> it.dispute().refundable()),
                            column("decided_by", "text", OrderDispute::decidedBy)));

    /// The open disputes, or all of one order.
    private static final String LISTED =
            "(order_id = :order::uuid or :order::uuid is null and status = 'OPEN')";

    private final JdbcClient jdbc;

    JdbcDisputeRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<OrderDispute> of(Set<OrderId> orders) {
        return jdbc.sql(
                        "select %s from dispute where order_id = any(:ids::uuid[])"
                                .formatted(TABLE.names()))
                .param("ids", texts(orders, OrderId::value))
                .query(JdbcDisputeRepository::row)
                .list();
    }

    @Override
    public void store(List<OrderDispute> rows) {
        TABLE.store(jdbc, rows);
    }

    @Override
    public Set<OrderId> undecided() {
        return list(null, 0, Integer.MAX_VALUE).stream()
                .map(OfOrder::orderId)
                .collect(Collectors.toSet());
    }

    @Override
    public List<OfOrder> list(@Nullable UUID order, long offset, int size) {
        return jdbc
                .sql(
"""
select %s
from dispute
where %s
order by respond_by, opened_at, order_id, id
offset :offset limit :size
"""
                                .formatted(TABLE.names(), LISTED))
                .param("order", order)
                .param("offset", offset)
                .param("size", size)
                .query(JdbcDisputeRepository::row)
                .list()
                .stream()
                .map(it -> new OfOrder(it.orderId(), it.dispute()))
                .toList();
    }

    @Override
    public long count(@Nullable UUID order) {
        return jdbc.sql("select count(*) from dispute where " + LISTED)
                .param("order", order)
                .query(Long.class)
                .single();
    }

    private static OrderDispute row(ResultSet row, int number) throws SQLException {
        return new OrderDispute(
                new OrderId(row.getObject("order_id", UUID.class)),
                RecordMapper.read(row, Dispute.class),
                row.getString("decided_by"));
    }
}
