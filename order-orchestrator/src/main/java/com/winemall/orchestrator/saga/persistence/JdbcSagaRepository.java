package com.winemall.orchestrator.saga.persistence;

import static com.winemall.starter.database.jdbc.SqlArrays.booleans;
import static com.winemall.starter.database.jdbc.SqlArrays.ints;
import static com.winemall.starter.database.jdbc.SqlArrays.longs;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.topic.Topic;
import com.winemall.orchestrator.saga.LogEntry;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.SagaRepository;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

@Repository
class JdbcSagaRepository implements SagaRepository {

    /// For an archived saga, the result has only the order ID.
    private static final String LOCK =
            """
            with locked as materialized (
                select order_id, %1$s
                from saga
                where order_id = any(:orders::uuid[])
                order by order_id
                for update)
            select order_id, %1$s
            from locked
            full join (select order_id from archived_saga where order_id = any(:orders::uuid[])) as archived
                using (order_id)
            """
                    .formatted(SagaRowMapper.COLUMNS);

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
                .param("orders", texts(orders, OrderId::value))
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

    /// A saga that was archived while [#lock] waited for it is not started again: the insert fails,
    /// and the retry finds it.
    @Override
    public void insert(Collection<Saga> sagas, Instant now) {
        if (sagas.isEmpty()) {
            return;
        }
        int stored =
                statement(
                                """
                                insert into saga (
                                    order_id, customer_id, definition_version, state, due_at,
                                    attempts, reason, paused, order_version, version, order_placed,
                                    data, ended_at, created_at, updated_at)
                                select *, :now, :now
                                from unnest(
                                    :orders::uuid[], :customers::uuid[], :definitions::integer[],
                                    :states::text[], :dues::timestamptz[], :attempts::integer[],
                                    :reasons::text[], :pauseds::boolean[], :orderVersions::bigint[],
                                    :versions::bigint[], :placeds::jsonb[], :datas::jsonb[],
                                    :ends::timestamptz[])
                                    as started (order_id)
                                where not exists (select from archived_saga where order_id = started.order_id)
                                on conflict do nothing
                                """,
                                sagas,
                                now)
                        .param("customers", texts(sagas, saga -> saga.order().customerId()))
                        .param("definitions", ints(sagas, Saga::definitionVersion))
                        .param("placeds", texts(sagas, saga -> sagaRowMapper.write(saga.order())))
                        .param("ends", texts(sagas, saga -> saga.isEnded() ? now : null))
                        .update();
        if (stored < sagas.size()) {
            throw new ConcurrencyFailureException(
                    stored + " of " + sagas.size() + " sagas were new");
        }
    }

    /// Keeps timestamps that would move by less than a second. With the same `due_at` an update is
    /// heap-only (HOT), and the first retry is at most that much early. If only the versions
    /// change, PostgreSQL writes a few bytes of WAL instead of the row.
    @Override
    public void update(Collection<Saga> sagas, Instant now) {
        if (sagas.isEmpty()) {
            return;
        }
        statement(
                        """
                        update saga
                        set state = changed.state,
                            attempts = changed.attempts,
                            reason = changed.reason,
                            paused = changed.paused,
                            order_version = changed.order_version,
                            version = changed.version,
                            data = changed.data,
                            due_at = case
                                when saga.attempts = 1 and changed.attempts = 1 and changed.due_at
                                    between saga.due_at and saga.due_at + interval '1 second'
                                then saga.due_at else changed.due_at end,
                            updated_at = case
                                when changed.ended and saga.state = changed.state and :now
                                    between saga.updated_at and saga.updated_at + interval '1 second'
                                then saga.updated_at else :now end,
                            ended_at = case when changed.ended then coalesce(saga.ended_at, :now) end
                        from unnest(
                                 :orders::uuid[], :states::text[], :dues::timestamptz[],
                                 :attempts::integer[], :reasons::text[], :pauseds::boolean[],
                                 :orderVersions::bigint[], :versions::bigint[], :datas::jsonb[],
                                 :ended::boolean[])
                             as changed (order_id, state, due_at, attempts, reason, paused,
                                         order_version, version, data, ended)
                        where saga.order_id = changed.order_id
                        """,
                        sagas,
                        now)
                .param("ended", booleans(sagas, Saga::isEnded))
                .update();
    }

    /// Creates a statement and binds the parameters for all columns that can change.
    private StatementSpec statement(String sql, Collection<Saga> sagas, Instant now) {
        return jdbc.sql(sql)
                .param("now", utc(now))
                .param("orders", texts(sagas, Saga::orderId))
                .param("states", texts(sagas, Saga::state))
                .param("dues", texts(sagas, Saga::dueAt))
                .param("attempts", ints(sagas, JdbcSagaRepository::attempts))
                .param("reasons", texts(sagas, Saga::cancelReason))
                .param("pauseds", booleans(sagas, Saga::paused))
                .param("orderVersions", longs(sagas, Saga::orderVersion))
                .param("versions", longs(sagas, Saga::version))
                .param("datas", texts(sagas, sagaRowMapper::data));
    }

    /// Removes delivery addresses from the messages, because the log is retained after an account
    /// is deleted.
    @Override
    public void append(List<Logged> entries) {
        if (entries.isEmpty()) {
            return;
        }
        var rows = SagaLogRow.of(entries);
        jdbc.sql(
                        """
                        insert into saga_log (
                            order_id, at, kind, state, step, direction, command_id, attempt, reason,
                            note, actor, message_type, message,
                            sent_step, sent_direction, sent_command_id)
                        select order_id, at, kind, state, step, direction, command_id, attempt, reason,
                               note, actor, message_type,
                               message - 'deliveryAddress' #- '{purchase,deliveryAddress}',
                            sent_step, sent_direction, sent_command_id
                        from unnest(
                            :orders::uuid[], :ats::timestamptz[], :kinds::text[], :states::text[],
                            :steps::text[], :directions::text[], :commands::text[],
                            :attempts::integer[], :reasons::text[], :notes::text[], :actors::text[],
                            :messageTypes::text[], :messages::jsonb[],
                            :sentSteps::text[], :sentDirections::text[], :sentCommands::text[])
                            as entry (order_id, at, kind, state, step, direction, command_id, attempt,
                                      reason, note, actor, message_type, message,
                                sent_step, sent_direction, sent_command_id)
                        """)
                .param("orders", texts(rows, SagaLogRow::orderId))
                .param("ats", texts(rows, row -> row.entry().at()))
                .param("kinds", texts(rows, row -> row.entry().kind()))
                .param("states", texts(rows, row -> row.entry().state()))
                .param("steps", texts(rows, row -> row.entry().step()))
                .param("directions", texts(rows, row -> row.entry().direction()))
                .param("commands", texts(rows, row -> row.entry().commandId()))
                .param("attempts", texts(rows, row -> row.entry().attempt()))
                .param("reasons", texts(rows, row -> row.entry().reason()))
                .param("notes", texts(rows, row -> row.entry().note()))
                .param("actors", texts(rows, row -> row.entry().actor()))
                .param("messageTypes", texts(rows, row -> typeOf(row.entry())))
                .param("messages", texts(rows, row -> messageOf(row.entry())))
                .param("sentSteps", texts(rows, row -> row.sent(LogEntry::step)))
                .param("sentDirections", texts(rows, row -> row.sent(LogEntry::direction)))
                .param("sentCommands", texts(rows, row -> row.sent(LogEntry::commandId)))
                .update();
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
