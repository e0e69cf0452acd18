package com.winemall.orchestrator.saga.execution;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Archives old finished sagas to keep `saga`, `saga_order` and `saga_log` bounded. Each leaves one
/// row in `archived_saga`, from which it is restored if a message for its order arrives (ADR 18).
@Repository
class SagaArchiveRepository implements RetentionPolicyProvider {

    /// The [log rows][SagaLogRow] of all sagas, archived or not. It is meant to be filtered by
    /// `order_id`.
    static final String LOG_ROWS =
            """
            (select order_id, id, at, kind, state, step, direction, attempt, reason, note, actor,
                    message_type, message || jsonb_build_object('orderId', order_id) as message,
                    sent_step, sent_direction, sent_outcome
             from saga_log
             union all
             select order_id, id, at, kind, entry.state, step, null, null, entry.reason, null, null,
                    message_type, message || jsonb_build_object('orderId', order_id),
                    null, null, sent_outcome
             from archived_saga, jsonb_to_recordset(timeline) as entry (
                 id bigint, at timestamptz, kind text, state text, step text, reason text, message_type text,
                 message jsonb, sent_outcome boolean)) as entries
            """;

    static final Duration RETENTION = Duration.ofDays(90);

    private final JdbcClient jdbc;

    SagaArchiveRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.removedBy(SagaArchiveRepository::archive, RETENTION).rarely());
    }

    /// Commands, resends, stale replies and the names and notes of operators are discarded.
    private static int archive(JdbcClient jdbc, Instant before, int max) {
        return jdbc.sql(
                        """
                        with old as (
                            delete from saga
                            where order_id = any(array(
                                select order_id from saga
                                where updated_at < :before and ended_at is not null
                                order by order_id
                                limit :max
                                for update skip locked))
                            returning order_id, definition_version, state, reason, order_version,
                                      version, reservation, data, created_at, updated_at, ended_at),
                        orders as (
                            delete from saga_order
                            where order_id = any(array(select order_id from old))
                            returning order_id, order_placed),
                        entries as (
                            delete from saga_log
                            where order_id = any(array(select order_id from old))
                            returning order_id, id, at, kind, state, step, reason, message_type, message,
                                      sent_outcome),
                        timelines as (
                            select order_id,
                                   jsonb_agg(jsonb_strip_nulls(to_jsonb(entries) - 'order_id') order by id)
                                       as timeline
                            from entries
                            where kind not in ('COMMAND', 'RESENT', 'STALE_REPLY')
                            group by order_id),
                        archived as (
                            insert into archived_saga (
                                order_id, definition_version, state, reason, order_version, version,
                                order_placed, reservation, data, created_at, updated_at, ended_at, timeline)
                            select order_id, definition_version, state, reason, order_version, version,
                                   order_placed, reservation, data, created_at, updated_at, ended_at,
                                   coalesce(timeline, '[]')
                            from old left join orders using (order_id) left join timelines using (order_id))
                        select count(*) from old
                        """)
                .param("before", utc(before))
                .param("max", max)
                .query(Integer.class)
                .single();
    }

    /// Moves sagas back out of the archive, in the caller's transaction. Sagas that another
    /// transaction has restored meanwhile are skipped.
    void restore(Collection<OrderId> orders) {
        jdbc.sql(
                        """
                        with archived as (
                            delete from archived_saga
                            where order_id = any(:orders::uuid[])
                            returning order_id, definition_version, state, reason, order_version,
                                      version, order_placed, reservation, data, created_at, updated_at,
                                      ended_at, timeline),
                        orders as (
                            insert into saga_order (order_id, order_placed)
                            select order_id, order_placed from archived),
                        entries as (
                            insert into saga_log (
                                order_id, id, at, kind, state, step, reason, message_type, message, sent_outcome)
                            overriding system value
                            select order_id, id, at, kind, entry.state, step, entry.reason, message_type, message,
                                   sent_outcome
                            from archived, jsonb_to_recordset(timeline) as entry (
                                id bigint, at timestamptz, kind text, state text, step text, reason text,
                                message_type text, message jsonb, sent_outcome boolean))
                        insert into saga (
                            order_id, definition_version, state, reason, order_version, version,
                            reservation, data, created_at, updated_at, ended_at, attempts, paused)
                        select order_id, definition_version, state, reason, order_version, version,
                               reservation, data, created_at, updated_at, ended_at, 0, false
                        from archived
                        """)
                .param("orders", texts(orders, OrderId::value))
                .update();
    }
}
