package com.winemall.orchestrator.saga.persistence;

import static com.winemall.starter.database.jdbc.SqlArrays.booleans;
import static com.winemall.starter.database.jdbc.SqlArrays.ints;
import static com.winemall.starter.database.jdbc.SqlArrays.longs;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.topic.Topic;
import com.winemall.orchestrator.saga.LogEntry;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.SagaRepository;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

@Repository
class JdbcSagaRepository implements SagaRepository {

    /// For an archived saga, the result has only the order ID.
    ///
    /// The subselect hides the array's length from the planner. Otherwise a plan for one order
    /// looks cheaper than the generic plan, and PostgreSQL plans each execution anew. The lateral
    /// joins look up each order by its key, in the order of the array.
    private static final String LOCK =
            """
            select order_id, order_placed, %1$s
            from unnest((select :orders::uuid[])) as lookup (order_id)
            left join lateral (
                select %1$s from saga where order_id = lookup.order_id for update) as locked on true
            left join lateral (
                select order_placed from saga_order where order_id = lookup.order_id offset 0) as placed on true
            where state is not null
               or exists (select from archived_saga where order_id = lookup.order_id offset 0)
            """
                    .formatted(SagaRowMapper.COLUMNS);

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
            """
            insert into saga (
                order_id, definition_version, reservation, order_version, version, due_at, ended_at,
                attempts, paused, state, reason, data, created_at, updated_at)
            select *, :now, :now
            from unnest(
                :orders::uuid[], :definitions::integer[], :reservations::jsonb[],
                :orderVersions::bigint[], :versions::bigint[], :dues::timestamptz[],
                :ends::timestamptz[], :attempts::integer[], :pauseds::boolean[], :states::text[],
                :reasons::text[], :datas::jsonb[])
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

    /// Removes delivery addresses from the messages, because the log is retained after an account
    /// is deleted.
    private static final String APPEND_LOG =
            """
            insert into saga_log (
                order_id, at, kind, state, step, direction, attempt, reason, note, actor,
                message_type, message, sent_step, sent_direction, sent_outcome)
            select order_id, at, kind, state, step, direction, attempt, reason, note, actor,
                   message_type,
                   message - 'orderId' - 'deliveryAddress' #- '{purchase,deliveryAddress}',
                   sent_step, sent_direction, sent_outcome
            from unnest(
                :logOrders::uuid[], :ats::timestamptz[], :kinds::text[], :logStates::text[],
                :steps::text[], :directions::text[], :logAttempts::integer[], :logReasons::text[],
                :notes::text[], :actors::text[], :messageTypes::text[], :messages::jsonb[],
                :sentSteps::text[], :sentDirections::text[], :sentOutcomes::boolean[])
                as entry (order_id, at, kind, state, step, direction, attempt, reason, note, actor,
                          message_type, message, sent_step, sent_direction, sent_outcome)
            """;

    private final JdbcClient jdbc;
    private final SagaRowMapper sagaRowMapper;
    private final SagaArchiveRepository archive;

    JdbcSagaRepository(
            JdbcClient jdbc, SagaRowMapper sagaRowMapper, SagaArchiveRepository archive) {
        this.jdbc = jdbc;
        this.sagaRowMapper = sagaRowMapper;
        this.archive = archive;
    }

    /// The same statement checks the archive, which saves new orders a round trip.
    @Override
    public Map<OrderId, Saga> lock(Set<OrderId> orders) {
        Map<OrderId, Saga> locked = new HashMap<>();
        Set<OrderId> archived = new HashSet<>();
        jdbc.sql(LOCK)
                .param("orders", texts(new TreeSet<>(orders), OrderId::value))
                .query(row -> {
                    var id = new OrderId(row.getObject("order_id", UUID.class));
                    if (row.getString("state") == null) {
                        archived.add(id);
                    } else {
                        locked.put(id, sagaRowMapper.saga(row));
                    }
                });
        if (!archived.isEmpty()) {
            archive.restore(archived);
            locked.putAll(lock(archived));
        }
        return locked;
    }

    @Override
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
                .query((row, _) -> new OrderId(row.getObject("order_id", UUID.class)))
                .set();
    }

    /// The driver sends the statements together, and returns the row count of the first.
    @Override
    public void store(
            Collection<Saga> started, Collection<Saga> changed, List<Logged> entries, Instant now) {
        List<String> statements = new ArrayList<>();
        var parameters = new MapSqlParameterSource();
        if (!started.isEmpty()) {
            statements.add(INSERT_ORDERS);
            addOrders(parameters, started);
        }
        var sagas = Stream.concat(started.stream(), changed.stream()).toList();
        if (!sagas.isEmpty()) {
            statements.add(UPSERT_SAGAS);
            addSagas(parameters, sagas, now);
        }
        if (!entries.isEmpty()) {
            statements.add(APPEND_LOG);
            addLog(parameters, SagaLogRow.of(entries));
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

    @Override
    public void appendLog(List<Logged> entries) {
        if (!entries.isEmpty()) {
            var parameters = new MapSqlParameterSource();
            addLog(parameters, SagaLogRow.of(entries));
            jdbc.sql(APPEND_LOG).paramSource(parameters).update();
        }
    }

    @Override
    public void changeCustomer(OrderId order, CustomerId customer) {
        jdbc.sql(
                        """
                        update saga_order
                        set order_placed = jsonb_set(order_placed, '{customerId}', to_jsonb(:customer::text))
                        where order_id = :order
                        """)
                .param("customer", customer.toString())
                .param("order", order.value())
                .update();
    }

    private void addOrders(MapSqlParameterSource parameters, Collection<Saga> sagas) {
        parameters
                .addValue("started", texts(sagas, Saga::orderId))
                .addValue("placeds", texts(sagas, saga -> sagaRowMapper.write(saga.order())));
    }

    private void addSagas(MapSqlParameterSource parameters, List<Saga> sagas, Instant now) {
        parameters
                .addValue("now", utc(now))
                .addValue("orders", texts(sagas, Saga::orderId))
                .addValue("definitions", ints(sagas, Saga::definitionVersion))
                .addValue("reservations", texts(sagas, sagaRowMapper::reservation))
                .addValue("orderVersions", longs(sagas, Saga::orderVersion))
                .addValue("versions", longs(sagas, Saga::version))
                .addValue("dues", texts(sagas, Saga::dueAt))
                .addValue("ends", texts(sagas, saga -> saga.isEnded() ? now : null))
                .addValue("attempts", ints(sagas, JdbcSagaRepository::attempts))
                .addValue("pauseds", booleans(sagas, Saga::paused))
                .addValue("states", texts(sagas, Saga::state))
                .addValue("reasons", texts(sagas, Saga::cancelReason))
                .addValue("datas", texts(sagas, sagaRowMapper::data));
    }

    private void addLog(MapSqlParameterSource parameters, List<SagaLogRow> rows) {
        parameters
                .addValue("logOrders", texts(rows, SagaLogRow::orderId))
                .addValue("ats", texts(rows, row -> row.entry().at()))
                .addValue("kinds", texts(rows, row -> row.entry().kind()))
                .addValue("logStates", texts(rows, row -> row.entry().state()))
                .addValue("steps", texts(rows, row -> row.entry().step()))
                .addValue("directions", texts(rows, row -> row.entry().direction()))
                .addValue("logAttempts", texts(rows, row -> row.entry().attempt()))
                .addValue("logReasons", texts(rows, row -> row.entry().reason()))
                .addValue("notes", texts(rows, row -> row.entry().note()))
                .addValue("actors", texts(rows, row -> row.entry().actor()))
                .addValue("messageTypes", texts(rows, row -> typeOf(row.entry())))
                .addValue("messages", texts(rows, row -> messageOf(row.entry())))
                .addValue("sentSteps", texts(rows, SagaLogRow::sentStep))
                .addValue("sentDirections", texts(rows, SagaLogRow::sentDirection))
                .addValue("sentOutcomes", booleans(rows, SagaLogRow::sentOutcome));
    }

    private static @Nullable String typeOf(LogEntry entry) {
        Message message = entry.message();
        return message == null ? null : Topic.nameOf(message.getClass());
    }

    private @Nullable String messageOf(LogEntry entry) {
        Message message = entry.message();
        return message == null ? null : sagaRowMapper.write(message);
    }

    private static int attempts(Saga saga) {
        var pending = saga.pending();
        return pending == null ? 0 : pending.attempts();
    }
}
