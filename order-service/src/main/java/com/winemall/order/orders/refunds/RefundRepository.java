package com.winemall.order.orders.refunds;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChildRepository;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stored refunds. These methods read and lease them without locking their orders.
@Repository
public class RefundRepository implements OrderChildRepository<Refund> {

    private static final SqlTable<Refund> TABLE = SqlTable.of("refund", "id", Refund.class);

    private static final String COLUMNS = TABLE.names();

    /// This condition matches that of the partial index `refund_open`.
    private static final String OPEN =
            "state in ('REQUESTED', 'ACCEPTED', 'HELD', 'FAILED', 'DUE')";

    private static final String LISTED = OPEN + " and (:state::text is null or state = :state)";

    private final JdbcClient jdbc;
    private final Clock clock;

    RefundRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Returns the refunds in the order in which they were requested.
    @Override
    public List<Refund> of(Set<OrderId> orders) {
        return jdbc.sql(
                        "select %s from refund where order_id = any(:ids::uuid[]) order by requested_at, id"
                                .formatted(COLUMNS))
                .param("ids", texts(orders, OrderId::value))
                .query(TABLE)
                .list();
    }

    @Override
    public void store(List<Refund> rows) {
        TABLE.store(jdbc, rows);
    }

    public Optional<Refund> find(UUID id) {
        return jdbc.sql("select " + COLUMNS + " from refund where id = :id")
                .param("id", id)
                .query(TABLE)
                .optional();
    }

    /// Makes an order's refunds due now, if their state may have changed at the provider.
    public void pollNow(OrderId order) {
        jdbc.sql(
"""
update refund
set due_at = :now
where order_id = :order and state in ('ACCEPTED', 'HELD', 'FAILED', 'REFUNDED')
""")
                .param("order", order.value())
                .param("now", utc(clock.instant()))
                .update();
    }

    /// Leases refunds that are due, skipping those that another transaction has locked.
    public List<Refund> lease(Instant now, Instant until, int max) {
        return jdbc.sql(
"""
update refund
set due_at = :until
where id = any(array(
    select id
    from refund
    where due_at <= :now
    order by due_at
    limit :max
    for update skip locked))
returning %s
"""
                                .formatted(COLUMNS))
                .param("now", utc(now))
                .param("until", utc(until))
                .param("max", max)
                .query(TABLE)
                .list();
    }

    /// Lists the refunds that customers still wait for, the oldest first.
    ///
    /// @param state the state filter, or null for all states
    public List<Refund> open(@Nullable RefundState state, long offset, int size) {
        return jdbc.sql(
                        "select %s from refund where %s order by requested_at, id offset :offset limit :size"
                                .formatted(COLUMNS, LISTED))
                .param("state", state == null ? null : state.name())
                .param("offset", offset)
                .param("size", size)
                .query(TABLE)
                .list();
    }

    public long countOpen(@Nullable RefundState state) {
        return jdbc.sql("select count(*) from refund where " + LISTED)
                .param("state", state == null ? null : state.name())
                .query(Long.class)
                .single();
    }

    /// Counts the open refunds by their state.
    public List<OpenRefunds> countOpenByState() {
        return jdbc.sql(
                        "select state, count(*) as refunds, min(since) as oldest from refund where %s group by state"
                                .formatted(OPEN))
                .query(RecordMapper.of(OpenRefunds.class))
                .list();
    }

    /// @param oldest the earliest time at which one of them got this state
    public record OpenRefunds(RefundState state, long refunds, Instant oldest) {}
}
