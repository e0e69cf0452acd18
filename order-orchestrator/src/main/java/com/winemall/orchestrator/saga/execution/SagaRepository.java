package com.winemall.orchestrator.saga.execution;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.orchestrator.saga.LogEntry;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// The repository of sagas and their logs. Locks are pessimistic row locks, held until the caller's
/// transaction ends.
@Repository
public class SagaRepository {

    /// For an archived saga, the result has only the order ID.
    ///
    /// The subselect hides the array's length from the planner. Otherwise a plan for one order
    /// looks cheaper than the generic plan, and PostgreSQL plans each execution anew. The lateral
    /// joins look up each order by its key, in the order of the array.
    private static final String LOCK =
            """
            select lookup.id, order_placed, %1$s
            from unnest((select :orders::uuid[])) as lookup (id)
            left join lateral (
                select %1$s from saga where order_id = lookup.id for update) as locked on true
            left join lateral (
                select order_placed from saga_order where order_id = lookup.id offset 0) as placed on true
            where state is not null
               or exists (select from archived_saga where order_id = lookup.id offset 0)
            """
                    .formatted(SagaRow.TABLE.names());

    /// A saga that was archived while [#lock] waited for it is not started again: its order is not
    /// inserted, and the retry finds it.
    private static final String INSERT_ORDERS =
            """
            insert into saga_order (order_id, order_placed)
            select *
            from unnest(:started::uuid[], :placeds::jsonb[]) as started (order_id, order_placed)
            where not exists (select from archived_saga where order_id = started.order_id)
            on conflict do nothing
            """;

    /// An upsert serves new and changed sagas alike, and has no join to plan.
    ///
    /// It keeps a `due_at` that would move by less than a second. The update is then heap-only
    /// (HOT), and the first retry is at most that much early.
    private static final String UPSERT_SAGAS =
            SagaRow.TABLE.insert()
                    + " "
                    + """
                    on conflict (order_id) do update
                    set reservation = excluded.reservation,
                        updated_at = excluded.updated_at,
                        order_version = excluded.order_version,
                        version = excluded.version,
                        due_at = case
                            when saga.attempts = 1 and excluded.attempts = 1 and excluded.due_at
                                between saga.due_at and saga.due_at + interval '1 second'
                            then saga.due_at else excluded.due_at end,
                        ended_at = case
                            when excluded.ended_at is not null
                            then coalesce(saga.ended_at, excluded.ended_at) end,
                        attempts = excluded.attempts,
                        paused = excluded.paused,
                        state = excluded.state,
                        reason = excluded.reason,
                        data = excluded.data
                    """;

    private final JdbcClient jdbc;
    private final SagaArchiveRepository archive;

    SagaRepository(JdbcClient jdbc, SagaArchiveRepository archive) {
        this.jdbc = jdbc;
        this.archive = archive;
    }

    /// Locks these orders' sagas in ID order, to avoid deadlocks. Orders without a saga are
    /// omitted. Archived sagas are restored.
    ///
    /// The same statement checks the archive, which saves new orders a round trip.
    public Map<OrderId, Saga> lock(Set<OrderId> orders) {
        Map<OrderId, Saga> locked = new HashMap<>();
        Set<OrderId> archived = new HashSet<>();
        jdbc.sql(LOCK)
                .param("orders", texts(new TreeSet<>(orders), OrderId::value))
                .query(LockedSaga.MAPPER)
                .list()
                .forEach(it -> {
                    if (it.row() == null) {
                        archived.add(it.id());
                    } else {
                        locked.put(
                                it.id(), it.row().toSaga(Objects.requireNonNull(it.orderPlaced())));
                    }
                });
        if (!archived.isEmpty()) {
            archive.restore(archived);
            locked.putAll(lock(archived));
        }
        return locked;
    }

    /// Locks sagas whose [Saga#dueAt] is not after this time, and skips those that are locked
    /// already.
    public Set<OrderId> lockDue(Instant dueBy, int max) {
        return jdbc.sql(
                        """
                        select order_id
                        from saga
                        where due_at <= :dueBy
                        order by due_at
                        limit :max
                        for update skip locked
                        """)
                .param("dueBy", utc(dueBy))
                .param("max", max)
                .query(RecordMapper.column(OrderId.class))
                .set();
    }

    /// Stores sagas and appends to their logs, in one round trip.
    ///
    /// The driver sends the statements together, and returns the row count of the first.
    ///
    /// @param changed sagas that are locked
    /// @throws org.springframework.dao.ConcurrencyFailureException if another instance has stored
    ///   one of the started sagas. The transaction must roll back, and a retry finds the saga
    public void store(
            Collection<Saga> started, Collection<Saga> changed, List<Logged> entries, Instant now) {
        List<String> statements = new ArrayList<>();
        var parameters = new MapSqlParameterSource();
        if (!started.isEmpty()) {
            statements.add(INSERT_ORDERS);
            parameters.addValue("started", texts(started, Saga::orderId));
            parameters.addValue(
                    "placeds",
                    texts(started, it -> JsonMapper.shared().writeValueAsString(it.order())));
        }
        var sagas =
                Stream.concat(started.stream(), changed.stream())
                        .map(it -> SagaRow.of(it, now))
                        .toList();
        if (!sagas.isEmpty()) {
            statements.add(UPSERT_SAGAS);
            parameters.addValues(SagaRow.TABLE.parameters(sagas));
        }
        if (!entries.isEmpty()) {
            statements.add(SagaLogRow.TABLE.insert());
            parameters.addValues(SagaLogRow.TABLE.parameters(SagaLogRow.of(entries)));
        }
        if (statements.isEmpty()) {
            return;
        }
        int stored = jdbc.sql(String.join(";", statements)).paramSource(parameters).update();
        if (stored < started.size()) {
            throw new ConcurrencyFailureException(
                    stored + " of " + started.size() + " sagas were new");
        }
    }

    /// Appends to the logs of locked sagas without changing the sagas.
    public void appendLog(List<Logged> entries) {
        SagaLogRow.TABLE.insert(jdbc, SagaLogRow.of(entries));
    }

    /// Stores the new customer of a locked saga. [#store] writes its order only once. A guest can
    /// take an order back, so a claim that arrives after a newer one is ignored.
    public void changeCustomer(OrderEvent.OrderClaimed claim) {
        jdbc.sql(
                        """
                        update saga_order
                        set order_placed = jsonb_set(order_placed, '{customerId}', to_jsonb(:customer::text))
                        where order_id = :order
                          and not exists (select from saga_log
                                          where order_id = :order and message_type = 'OrderClaimed'
                                            and (message ->> 'version')::bigint > :version)
                        """)
                .param("customer", claim.customerId().toString())
                .param("version", claim.version())
                .param("order", claim.orderId().value())
                .update();
    }

    private record LockedSaga(
            OrderId id, @Nullable OrderPlaced orderPlaced, @Nullable SagaRow row) {

        static final RecordMapper<LockedSaga> MAPPER =
                RecordMapper.of(LockedSaga.class).flatten(SagaRow.class);
    }

    public record Logged(OrderId orderId, LogEntry entry) {}
}
