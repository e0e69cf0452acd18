package com.winemall.order.sales.allocation;

import static com.winemall.starter.jdbc.Rows.instant;
import static com.winemall.starter.jdbc.Rows.instantOrNull;
import static com.winemall.starter.jdbc.Rows.seconds;
import static com.winemall.starter.jdbc.Rows.utc;
import static com.winemall.starter.jdbc.SqlArrays.texts;
import static com.winemall.starter.jdbc.SqlTable.column;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.order.orders.core.OrderStatus;
import com.winemall.order.sales.allocation.LogEntry.Action;
import com.winemall.starter.jdbc.SqlTable;
import com.winemall.starter.web.Paging;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The tables `allocation`, `allocation_share` and `allocation_log`.
@Repository
class Allocations {

    private static final SqlTable<Allocation> ALLOCATION =
            new SqlTable<>(
                    "allocation",
                    "id",
                    List.of(
                            column("id", "uuid", Allocation::id),
                            column("name", "text", it -> it.plan().name()),
                            column("product_id", "uuid", it -> it.plan().productId()),
                            column("quantity", "integer", it -> it.plan().quantity()),
                            column("price", "bigint", it -> it.plan().price()),
                            column("starts_at", "timestamptz", it -> it.plan().startsAt()),
                            column("ends_at", "timestamptz", it -> it.plan().endsAt()),
                            column(
                                    "payment_seconds",
                                    "bigint",
                                    it -> seconds(it.plan().paymentWindow())),
                            column("leftover", "text", it -> it.leftover().to()),
                            column("release_id", "uuid", it -> it.leftover().releaseId()),
                            column("status", "text", Allocation::status),
                            column("requests", "integer", Allocation::requests),
                            column("grows_to", "integer", Allocation::growsTo),
                            column("available", "integer", Allocation::available),
                            column("opened_at", "timestamptz", Allocation::openedAt),
                            column("reminded", "boolean", Allocation::reminded),
                            column("logged", "bigint", Allocation::logged),
                            column("due_at", "timestamptz", Allocation::dueAt)));

    private static final String SELECT = "select " + ALLOCATION.names() + " from allocation ";

    private final JdbcClient jdbc;

    Allocations(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void store(Allocation allocation) {
        ALLOCATION.store(jdbc, List.of(allocation));
    }

    /// Takes it out of [#find], [#page] and [#count].
    void markDeleted(EventId id, Instant now) {
        jdbc.sql("update allocation set deleted_at = :now where id = :id")
                .param("id", id.value())
                .param("now", utc(now))
                .update();
    }

    Optional<Allocation> find(EventId id) {
        return jdbc.sql(SELECT + "where id = :id and deleted_at is null")
                .param("id", id.value())
                .query(Allocations::allocation)
                .optional();
    }

    /// Ordered by id. Unknown ids are left out.
    List<Allocation> lock(Set<EventId> ids) {
        return jdbc.sql(SELECT + "where id = any(:ids::uuid[]) order by id for no key update")
                .param("ids", texts(ids, EventId::value))
                .query(Allocations::allocation)
                .list();
    }

    /// Skips those that another transaction has locked.
    List<Allocation> lockDue(Instant now, int max) {
        return jdbc.sql(
                        SELECT
                                + """
                                where due_at <= :now
                                order by due_at
                                limit :max
                                for no key update skip locked
                                """)
                .param("now", utc(now))
                .param("max", max)
                .query(Allocations::allocation)
                .list();
    }

    /// Newest first.
    List<Allocation> page(Paging paging) {
        return jdbc.sql(
                        SELECT
                                + """
                                where deleted_at is null
                                  and (:after::uuid is null or id < :after::uuid)
                                order by id desc
                                offset :offset
                                limit :size
                                """)
                .param("after", paging.after())
                .param("offset", paging.offset())
                .param("size", paging.size())
                .query(Allocations::allocation)
                .list();
    }

    long count() {
        return jdbc.sql("select count(*) from allocation where deleted_at is null")
                .query(Long.class)
                .single();
    }

    /// Those whose offers were sent and that have the customer on their list, newest first.
    List<Allocation> offeredTo(CustomerId customer) {
        return jdbc.sql(
                        SELECT
                                + """
                                where opened_at is not null
                                  and id in (select allocation_id
                                             from allocation_share
                                             where customer_id = :customer)
                                order by id desc
                                """)
                .param("customer", customer.value())
                .query(Allocations::allocation)
                .list();
    }

    /// @param customer null for all
    Holdings holdings(EventId id, @Nullable CustomerId customer) {
        var only = customer == null ? null : customer.value();
        var shares =
                jdbc.sql(
                                """
                                select customer_id, position, quantity, wished, declined, removed,
                                       left_at is not null as has_left
                                from allocation_share
                                left join former_customer using (customer_id)
                                where allocation_id = :id
                                  and (:customer::uuid is null or customer_id = :customer::uuid)
                                """)
                        .param("id", id.value())
                        .param("customer", only)
                        .query(Allocations::share)
                        .list();
        var draws =
                jdbc.sql(
                                """
                                select log.number, log.action, log.customer_id, log.order_id,
                                       log.quantity, log.request_key, customer_order.status,
                                       customer_order.due_at is not null as is_due
                                from customer_order
                                join allocation_log log on log.order_id = customer_order.id
                                where customer_order.event_id = :id
                                  and (:customer::uuid is null
                                       or customer_order.customer_id = :customer::uuid)
                                order by log.number
                                """)
                        .param("id", id.value())
                        .param("customer", only)
                        .query(Allocations::draw)
                        .list();
        return new Holdings(shares, draws);
    }

    /// The units that its orders may have; as [Draw#hasUnits].
    int drawn(EventId id) {
        return jdbc.sql(
                        """
                        select coalesce(sum(log.quantity), 0)::integer
                        from allocation_log log
                        join customer_order on customer_order.id = log.order_id
                        where log.allocation_id = :id
                          and (customer_order.status not in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED')
                               or customer_order.due_at is not null)
                        """)
                .param("id", id.value())
                .query(Integer.class)
                .single();
    }

    /// Writes the difference between two states of a list.
    void storeShares(EventId id, List<Share> before, List<Share> after) {
        var unchanged = Set.copyOf(before);
        new SqlTable<Share>(
                        "allocation_share",
                        "allocation_id, customer_id",
                        List.of(
                                column("allocation_id", "uuid", _ -> id),
                                column("customer_id", "uuid", Share::customerId),
                                column("position", "integer", Share::position),
                                column("quantity", "integer", Share::quantity),
                                column("wished", "integer", Share::wished),
                                column("declined", "boolean", Share::declined),
                                column("removed", "boolean", Share::removed)))
                .store(jdbc, after.stream().filter(it -> !unchanged.contains(it)).toList());

        var listed = after.stream().map(Share::customerId).collect(Collectors.toSet());
        var dropped = before.stream().filter(it -> !listed.contains(it.customerId())).toList();
        if (!dropped.isEmpty()) {
            jdbc.sql(
                            """
                            delete from allocation_share
                            where allocation_id = :id and customer_id = any(:customers::uuid[])
                            """)
                    .param("id", id.value())
                    .param("customers", texts(dropped, Share::customerId))
                    .update();
        }
    }

    void addToLog(EventId id, List<LogEntry> entries) {
        if (entries.isEmpty()) {
            return;
        }
        var log =
                new SqlTable<LogEntry>(
                        "allocation_log",
                        "allocation_id, number",
                        List.of(
                                column("allocation_id", "uuid", _ -> id),
                                column("number", "bigint", LogEntry::number),
                                column("at", "timestamptz", LogEntry::at),
                                column("action", "text", LogEntry::action),
                                column("customer_id", "uuid", LogEntry::customerId),
                                column("quantity", "integer", LogEntry::quantity),
                                column("order_id", "uuid", LogEntry::orderId),
                                column("request_key", "text", LogEntry::requestKey),
                                column("staff", "text", LogEntry::staff)));
        jdbc.sql(log.insert()).params(log.parameters(entries)).update();
    }

    /// Newest first.
    List<LoggedAction> log(EventId id, Paging paging) {
        return jdbc.sql(
                        """
                        select log.number, log.at, log.action, log.customer_id, log.quantity,
                               log.order_id, customer_order.status as order_status, log.staff
                        from allocation_log log
                        left join customer_order on customer_order.id = log.order_id
                        where log.allocation_id = :id
                        order by log.number desc
                        offset :offset
                        limit :size
                        """)
                .param("id", id.value())
                .param("offset", paging.offset())
                .param("size", paging.size())
                .query(new SimplePropertyRowMapper<>(LoggedAction.class))
                .list();
    }

    /// What customers have paid for orders since then, less refunds; the highest amount first.
    List<Suggestion.Buyer> buyers(Instant since, int max) {
        return jdbc.sql(
                        """
                        select customer_id, sum(payment.amount - payment.refunded) as spent
                        from customer_order
                        join payment on payment.order_id = customer_order.id
                        where placed_at >= :since
                          and customer_order.status
                              in ('PREPARING', 'SHIPPING', 'DELIVERED', 'READY', 'COLLECTED')
                          and customer_id not in (select customer_id from former_customer)
                        group by customer_id
                        having sum(payment.amount - payment.refunded) > 0
                        order by spent desc, customer_id
                        limit :max
                        """)
                .param("since", utc(since))
                .param("max", max)
                .query((row, _) -> new Suggestion.Buyer(customer(row), row.getLong("spent")))
                .list();
    }

    private static Allocation allocation(ResultSet row, int number) throws SQLException {
        var seconds = row.getObject("payment_seconds", Long.class);
        var release = row.getObject("release_id", UUID.class);
        return new Allocation(
                new EventId(row.getObject("id", UUID.class)),
                new AllocationPlan(
                        row.getString("name"),
                        new ProductId(row.getObject("product_id", UUID.class)),
                        row.getInt("quantity"),
                        row.getObject("price", Long.class),
                        instant(row, "starts_at"),
                        instant(row, "ends_at"),
                        seconds == null ? null : Duration.ofSeconds(seconds)),
                new Leftover(
                        Leftover.Destination.valueOf(row.getString("leftover")),
                        release == null ? null : new EventId(release)),
                AllocationStatus.valueOf(row.getString("status")),
                row.getInt("requests"),
                row.getObject("grows_to", Integer.class),
                row.getObject("available", Integer.class),
                instantOrNull(row, "opened_at"),
                row.getBoolean("reminded"),
                row.getLong("logged"),
                instantOrNull(row, "due_at"));
    }

    private static Share share(ResultSet row, int number) throws SQLException {
        return new Share(
                customer(row),
                row.getInt("position"),
                row.getInt("quantity"),
                row.getInt("wished"),
                row.getBoolean("declined"),
                row.getBoolean("removed"),
                row.getBoolean("has_left"));
    }

    private static Draw draw(ResultSet row, int number) throws SQLException {
        return new Draw(
                row.getLong("number"),
                Action.valueOf(row.getString("action")),
                customer(row),
                new OrderId(row.getObject("order_id", UUID.class)),
                row.getInt("quantity"),
                row.getString("request_key"),
                Draw.State.of(
                        OrderStatus.valueOf(row.getString("status")), row.getBoolean("is_due")));
    }

    private static CustomerId customer(ResultSet row) throws SQLException {
        return new CustomerId(row.getObject("customer_id", UUID.class));
    }

    /// An entry of the log, with what has become of its order.
    record LoggedAction(
            long number,
            Instant at,
            Action action,
            @Nullable CustomerId customerId,
            int quantity,
            @Nullable OrderId orderId,
            @Nullable OrderStatus orderStatus,
            @Nullable String staff) {}
}
