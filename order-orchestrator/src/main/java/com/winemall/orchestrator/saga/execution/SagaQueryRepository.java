package com.winemall.orchestrator.saga.execution;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.orchestrator.saga.Direction;
import com.winemall.orchestrator.saga.LogEntry;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.orchestrator.saga.SagaTimes;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.web.CachedValue;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/// Read access to sagas and their logs, for customers, operators and metrics.
@Repository
public class SagaQueryRepository {

    /// The sagas for which [com.winemall.orchestrator.saga.execution.StuckReasonResolver] has a
    /// reason. `due_at` of a completed order follows its payment deadline, and is compared first
    /// because reading JSON is slow.
    private static final String STUCK =
            """
            (paused
             or attempts > 1 and state <> 'AWAIT_STOCK'
             or state = 'AWAIT_STOCK'
                and (data -> 'pending' ->> 'since')::timestamptz + :silence * interval '1 millisecond' < :now
             or state = 'ORDER_COMPLETED'
                and due_at < :dueBefore
                and (data ->> 'paymentDueAt')::timestamptz + :margin * interval '1 millisecond' < :now)
            """;

    /// Sagas that have ended are neither due nor paused. Both terms have a partial index.
    private static final String OPEN = "(due_at is not null or paused)";

    /// The last reply of a compensated saga is the one to its last compensation.
    private static final String COMPENSATED =
            """
            ended_at >= :now::timestamptz - interval '24 hours'
            and state = 'ORDER_CANCELED' and data ->> 'lastRepliedCommand' like '%%%s'
            """
                    .formatted(Direction.COMPENSATE.commandIdSuffix());

    private static final String HAS_ID =
            """
            order_id in (
                select order_id from saga_order
                where order_placed ->> 'customerId' = :text
                   or order_placed @> ('{"lines":[{"productId":"' || :text::text || '"}]}')::jsonb)
            """;

    private static final String HAS_NUMBER =
            """
            (right(order_id::text, 8) = any(:numbers::text[])
             or order_id in (select order_id from saga_order
                             where lower(order_placed ->> 'promoCode') = :text))
            """;

    /// A promo code must match as a whole. For wine names and notes, a substring is enough.
    private static final String HAS_TEXT =
            """
            (%s
             or strpos(lower(jsonb_path_query_array(reservation, '$.lines[*].title.*')::text), :text)
                > 0
             or strpos(lower(data -> 'cancellation' ->> 'note'), :text) > 0)
            """
                    .formatted(HAS_NUMBER);

    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /// The order number that customers see: the suffix of the order ID.
    private static final Pattern NUMBER = Pattern.compile("[0-9a-f]{4}[ -]?[0-9a-f]{4}");

    private static final String SELECT =
            """
            select order_placed, %s
            from saga join saga_order using (order_id)
            """
                    .formatted(SagaRow.TABLE.names());

    private static final String SELECT_ARCHIVED =
            """
            select order_placed, %s
            from archived_saga,
                 (select null::timestamptz as due_at, 0 as attempts, false as paused) as ended
            """
                    .formatted(SagaRow.TABLE.names());

    private final JdbcClient jdbc;
    private final SagaTimes times;
    private final CachedValue<Long> total = new CachedValue<>();
    private final CachedValue<List<Group>> open = new CachedValue<>();

    SagaQueryRepository(JdbcClient jdbc, SagaTimes times) {
        this.jdbc = jdbc;
        this.times = times;
    }

    public Optional<Entry> find(OrderId orderId) {
        return jdbc.sql(
                        SELECT
                                + "where order_id = :id union all "
                                + SELECT_ARCHIVED
                                + "where order_id = :id")
                .param("id", orderId.value())
                .query(StoredSaga.MAPPER)
                .optional()
                .map(StoredSaga::toEntry);
    }

    public List<LogEntry> log(OrderId orderId) {
        return jdbc
                .sql(
                        "select %s from %s where order_id = :id order by id"
                                .formatted(
                                        SagaLogRow.TABLE.names(), SagaArchiveRepository.LOG_ROWS))
                .param("id", orderId.value())
                .query(SagaLogRow.TABLE)
                .list()
                .stream()
                .flatMap(row -> row.entries().stream())
                .toList();
    }

    /// Returns the latest adjustment of each order that had one. Adjustments are stored only in the
    /// log, not in the saga.
    public Map<OrderId, OrderAdjusted> adjustments(List<OrderId> orders) {
        return jdbc
                .sql(
                        """
                        select distinct on (order_id) message
                        from %s
                        where order_id = any(:ids::uuid[]) and message_type = 'OrderAdjusted'
                        order by order_id, (message ->> 'version')::bigint desc
                        """
                                .formatted(SagaArchiveRepository.LOG_ROWS))
                .param("ids", texts(orders, OrderId::value))
                .query(RecordMapper.column(OrderAdjusted.class))
                .list()
                .stream()
                .collect(Collectors.toMap(OrderAdjusted::orderId, it -> it));
    }

    /// Searches unarchived sagas, newest first.
    ///
    /// @param after the pagination cursor (exclusive); null for the first page
    public List<Entry> search(
            Search search, Instant now, @Nullable OrderId after, long offset, int size) {
        var where = where(search);
        if (search.text() != null || search.stuck() != null || search.phase() != null) {
            // Without the subquery, PostgreSQL would walk through all sagas, newest first, to find
            // the few that match. A sequential scan is faster.
            where = "where order_id = any(array(select order_id from saga " + where + "))";
        }
        if (after != null) {
            where += " and order_id < :after";
        }
        var page =
                """
                where order_id = any(array(
                    select order_id from saga %s order by order_id desc offset :offset limit :size))
                order by order_id desc
                """
                        .formatted(where);
        return statement(SELECT + page, now)
                .params(parameters(search))
                .param("after", after == null ? null : after.value())
                .param("offset", offset)
                .param("size", size)
                .query(StoredSaga.MAPPER)
                .list()
                .stream()
                .map(StoredSaga::toEntry)
                .toList();
    }

    /// @param limit the number at which counting stops, or `Long.MAX_VALUE` for the exact total
    public long count(Search search, Instant now, long limit) {
        return search.isAll() && limit == Long.MAX_VALUE
                ? total.get(() -> countNow(search, now, limit))
                : countNow(search, now, limit);
    }

    private long countNow(Search search, Instant now, long limit) {
        var sagas = "select from saga " + where(search) + " limit " + limit;
        return statement("select count(*) from (" + sagas + ") as counted", now)
                .params(parameters(search))
                .query(Long.class)
                .single();
    }

    /// Counts the sagas that have not ended.
    public List<Group> openSagas(Instant now) {
        return open.get(() -> countOpen(now));
    }

    private List<Group> countOpen(Instant now) {
        return statement(
                        """
                        select state, paused, count(*) as sagas, min(created_at) as oldest,
                               count(*) filter (where %s) as stuck,
                               count(*) filter (where state not in ('AWAIT_STOCK', 'ORDER_COMPLETED')
                                                  and data ->> 'paymentDueAt' is null) as undecided
                        from (select state, paused, attempts, data, due_at, created_at
                              from saga where due_at is not null
                              union all
                              select state, paused, attempts, data, due_at, created_at
                              from saga where paused and due_at is null) as open
                        group by state, paused
                        """
                                .formatted(STUCK),
                        now)
                .query(RecordMapper.of(Group.class))
                .list();
    }

    /// Counts the sagas that ended, by minute. Minutes in which none ended are left out.
    public List<Minute> ended(Instant since) {
        return jdbc.sql(
                        """
                        select date_trunc('minute', ended_at) as at,
                               count(*) filter (where reason is null) as paid,
                               count(*) filter (where reason = 'PAYMENT_TIMEOUT') as not_paid_in_time,
                               count(*) filter (where reason = 'STOCK_OUT') as out_of_stock,
                               count(*) filter (where reason not in
                                                        ('PAYMENT_TIMEOUT', 'STOCK_OUT')) as cancelled
                        from saga
                        where ended_at >= :since
                        group by 1
                        """)
                .param("since", utc(since))
                .query(RecordMapper.of(Minute.class))
                .list();
    }

    /// Creates a statement and binds the parameters of [#STUCK].
    private StatementSpec statement(String sql, Instant now) {
        return jdbc.sql(sql)
                .param("margin", times.margin().toMillis())
                .param("silence", times.backorderSilenceMax().toMillis())
                .param("dueBefore", utc(now.plus(times.publishedAfterDeadlineMax())))
                .param("now", utc(now));
    }

    private String where(Search search) {
        var where = new StringBuilder("where true");
        if (search.state() != null) {
            where.append(" and state = '" + search.state() + "'");
        }
        if (search.state() != null && !search.state().isEnded()) {
            where.append(" and " + OPEN);
        }
        if (search.phase() != null) {
            where.append(" and ").append(isIn(search.phase()));
        }
        if (search.reason() != null) {
            where.append(" and reason = '" + search.reason() + "'");
        }
        if (search.text() != null) {
            where.append(" and ").append(matches(search.text()));
        }
        if (search.stuck() != null) {
            where.append(search.stuck() ? " and " + OPEN + " and " : " and not ")
                    .append("coalesce(" + STUCK + ", false)");
        }
        return where.toString();
    }

    private static String isIn(SagaPhase phase) {
        return switch (phase) {
            case RUNNING -> OPEN + " and reason is null";
            case COMPENSATING -> OPEN + " and reason is not null";
            case COMPENSATED -> COMPENSATED;
        };
    }

    private static Map<String, Object> parameters(Search search) {
        var text = search.text();
        return text == null
                ? Map.of()
                : Map.of("text", text, "numbers", OrderId.numbersIn(text).toArray(String[]::new));
    }

    /// An order ID is a key lookup. Only the ID of a customer or a wine needs a scan.
    private String matches(String text) {
        if (ID.matcher(text).matches()) {
            return find(new OrderId(UUID.fromString(text))).isPresent()
                    ? "order_id = :text::uuid"
                    : HAS_ID;
        }
        return NUMBER.matcher(text).matches() ? HAS_NUMBER : HAS_TEXT;
    }

    private record StoredSaga(OrderPlaced orderPlaced, SagaRow row) {

        static final RecordMapper<StoredSaga> MAPPER =
                RecordMapper.of(StoredSaga.class).flatten(SagaRow.class);

        Entry toEntry() {
            return new Entry(row.toSaga(orderPlaced), row.createdAt(), row.updatedAt());
        }
    }

    /// The outcomes of the sagas that ended in one minute.
    ///
    /// @param at the start of the minute
    /// @param paid the number of paid orders
    /// @param notPaidInTime the number of orders whose payment deadline expired
    /// @param outOfStock the number of orders cancelled for lack of stock
    /// @param cancelled the number of orders cancelled for any other reason
    public record Minute(
            Instant at, long paid, long notPaidInTime, long outOfStock, long cancelled) {}

    /// @param oldest when the oldest saga was started
    /// @param undecided how many have not yet published an outcome
    public record Group(
            SagaState state,
            boolean paused,
            long sagas,
            Instant oldest,
            long stuck,
            long undecided) {}

    public record Entry(Saga saga, Instant createdAt, Instant updatedAt) {}

    /// @param text the search text: an order ID or its last eight characters, a customer or product
    ///   ID, a promo code, or part of a wine name or cancellation note
    public record Search(
            @Nullable SagaState state,
            @Nullable SagaPhase phase,
            @Nullable Boolean stuck,
            @Nullable CancelReason reason,
            @Nullable String text) {

        public Search {
            text = text == null || text.isBlank() ? null : text.strip().toLowerCase(Locale.ROOT);
        }

        public boolean isAll() {
            return state == null
                    && phase == null
                    && stuck == null
                    && reason == null
                    && text == null;
        }
    }
}
