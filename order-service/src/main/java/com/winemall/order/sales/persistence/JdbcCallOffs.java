package com.winemall.order.sales.persistence;

import static com.winemall.starter.jdbc.Rows.utc;
import static com.winemall.starter.jdbc.SqlArrays.texts;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.OrderId;
import com.winemall.order.sales.CallOff;
import com.winemall.order.sales.CallOffs;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

@Repository
class JdbcCallOffs implements CallOffs {

    private static final String SELECT =
            "select event_id, message, requested_at, told_until, told, due_at from event_call_off ";

    private static final String ORDERS =
            """
             from event_order
            join customer_order on customer_order.id = event_order.order_id
            where event_order.event_id = :event
            """;

    private static final RowMapper<CallOff> ROW = new SimplePropertyRowMapper<>(CallOff.class);

    private final JdbcClient jdbc;

    JdbcCallOffs(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public void add(CallOff callOff) {
        jdbc.sql(
                        """
                        insert into event_call_off (event_id, message, requested_at, told, due_at)
                        values (:event, :message, :at, 0, :dueAt)
                        on conflict (event_id) do update set due_at = excluded.due_at
                        """)
                .param("event", callOff.eventId().value())
                .param("message", callOff.message())
                .param("at", utc(callOff.requestedAt()))
                .param("dueAt", utc(callOff.dueAt()))
                .update();
    }

    @Override
    public void update(CallOff callOff) {
        jdbc.sql(
                        """
                        update event_call_off
                        set told_until = :toldUntil, told = :told, due_at = :dueAt
                        where event_id = :event
                        """)
                .param("event", callOff.eventId().value())
                .param("toldUntil", callOff.toldUntil())
                .param("told", callOff.told())
                .param("dueAt", utc(callOff.dueAt()))
                .update();
    }

    @Override
    public Map<EventId, CallOff> of(Collection<EventId> events) {
        if (events.isEmpty()) {
            return Map.of();
        }
        return jdbc
                .sql(SELECT + "where event_id = any(:events::uuid[])")
                .param("events", texts(events, EventId::value))
                .query(ROW)
                .list()
                .stream()
                .collect(Collectors.toMap(CallOff::eventId, callOff -> callOff));
    }

    @Override
    public List<CallOff> lockDue(Instant now, int max) {
        return jdbc.sql(
                        SELECT
                                + "where due_at <= :now order by due_at limit :max for update skip locked")
                .param("now", utc(now))
                .param("max", max)
                .query(ROW)
                .list();
    }

    @Override
    public Set<OrderId> cancellable(EventId event, int max) {
        return jdbc.sql(
                        "select id"
                                + ORDERS
                                + """
                                and (status in ('NOTPAYED', 'PREPARING', 'READY')
                                     or status = 'PENDING' and cancel_reason is null)
                                limit :max
                                """)
                .param("event", event.value())
                .param("max", max)
                .query((row, _) -> new OrderId(row.getObject("id", UUID.class)))
                .set();
    }

    @Override
    public Progress progress(EventId event) {
        return jdbc.sql(
                        """
                        select count(*) filter (where status in
                                   ('PENDING', 'NOTPAYED', 'PAYING', 'PREPARING', 'READY')) as open,
                               count(*) filter (where status = 'CANCELLED') as cancelled,
                               coalesce(array_agg(id order by id) filter (where status in
                                   ('SHIPPING', 'DELIVERED', 'COLLECTED')), '{}') as sent
                        """
                                + ORDERS)
                .param("event", event.value())
                .query((row, _) ->
                        new Progress(
                                row.getInt("open"),
                                row.getInt("cancelled"),
                                Stream.of((UUID[]) row.getArray("sent").getArray())
                                        .map(OrderId::new)
                                        .toList()))
                .single();
    }

    @Override
    public List<CustomerId> participants(EventId event, @Nullable UUID after, int max) {
        return jdbc.sql(
                        """
                        select distinct person
                        from place
                        where pool_id = :event
                          and state <> 'REFUSED'
                          and (:after::uuid is null or person > :after::uuid)
                        order by person
                        limit :max
                        """)
                .param("event", event.value())
                .param("after", after)
                .param("max", max)
                .query((row, _) -> new CustomerId(row.getObject("person", UUID.class)))
                .list();
    }
}
