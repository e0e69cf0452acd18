package com.winemall.order.orders.disputes;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChildRepository;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.refunds.OrderDispute;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stored disputes. These queries do not lock the orders.
@Repository
public class DisputeRepository implements OrderChildRepository<OrderDispute> {

    private static final SqlTable<OrderDispute> TABLE =
            SqlTable.of(
                    "dispute",
                    "order_id, id",
                    RecordMapper.of(OrderDispute.class).flatten(Dispute.class));

    /// The open disputes, or all of one order.
    private static final String LISTED =
            "(order_id = :order::uuid or :order::uuid is null and status = 'OPEN')";

    private final JdbcClient jdbc;

    DisputeRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<OrderDispute> of(Set<OrderId> orders) {
        return jdbc.sql(TABLE.select() + "where order_id = any(:ids::uuid[])")
                .param("ids", texts(orders, OrderId::value))
                .query(TABLE)
                .list();
    }

    @Override
    public void store(List<OrderDispute> rows) {
        TABLE.store(jdbc, rows);
    }

    /// Returns the orders that have an open dispute.
    public Set<OrderId> undecided() {
        return list(null, 0, Integer.MAX_VALUE).stream()
                .map(OfOrder::orderId)
                .collect(Collectors.toSet());
    }

    /// Lists disputes, the one with the next deadline first.
    ///
    /// @param order the order ID, or null for all open disputes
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
                .query(TABLE)
                .list()
                .stream()
                .map(it -> new OfOrder(it.orderId(), it.dispute()))
                .toList();
    }

    public long count(@Nullable UUID order) {
        return jdbc.sql("select count(*) from dispute where " + LISTED)
                .param("order", order)
                .query(Long.class)
                .single();
    }

    /// A payment dispute with its order ID.
    ///
    /// @param orderId the order ID
    /// @param dispute the dispute details
    public record OfOrder(OrderId orderId, @JsonUnwrapped Dispute dispute) {}
}
