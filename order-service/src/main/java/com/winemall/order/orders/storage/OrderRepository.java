package com.winemall.order.orders.storage;

import static com.winemall.order.orders.storage.OrderRowMapper.SELECT;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderState;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.refunds.ReturnedMoney;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.RowMapperResultSetExtractor;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcOperations;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stored orders. Only `OrderChangeService` locks and writes them.
@Repository
public class OrderRepository {

    /// An SQL condition that is true if [#postponedUntil] finds an order at the time `:now`.
    public static final String POSTPONEMENT_IS_DUE =
            "(select min(postponed_until) from customer_order) <= :now";

    public static final SqlTable<Payment> PAYMENTS =
            SqlTable.of("payment", "order_id", Payment.class);

    private static final SqlTable<ReturnedMoney> LEDGER =
            SqlTable.of("returned_money", "order_id", ReturnedMoney.class);

    private static final Update UPDATE_ALL = Update.of(OrderRowMapper.TABLE);
    private static final Update UPDATE_PAYMENT_STEP = Update.of(OrderRowMapper.PAYMENT_STEP);

    /// The subquery lets PostgreSQL reuse the plan, as in [SqlTable#update].
    private static final String WITHOUT_BOX =
            "id = any(array(select unnest(:ids::uuid[]))) and box_id is null";

    /// PostgreSQL keeps a plan that it made for a small table until the next `analyze`, so a new
    /// shop's first sale would scan all orders for each step. This lasts for the transaction.
    private static final String USE_INDEXES = "select set_config('enable_seqscan', 'off', true);";

    /// The driver sends the statements in one round trip. The locks cannot be a join, which after
    /// waiting for an order would return its payment as it was before the wait.
    private static final String LOCK_WITH_PAYMENTS =
            USE_INDEXES
                    + lockOrdersSql(WITHOUT_BOX)
                    + ";"
                    + lockPaymentsSql(
                            "array(select id from customer_order where " + WITHOUT_BOX + ")");

    private static final String WITH_THEIR_BOXES =
            """
            id = any(:ids::uuid[])
            or box_id = any(array(select box_id from customer_order where id = any(:ids::uuid[])))
            """;

    private static final RowMapper<CurrentStatus> CURRENT_STATUS =
            RecordMapper.of(CurrentStatus.class);

    private final JdbcClient jdbc;
    private final NamedParameterJdbcOperations statements;

    OrderRepository(JdbcClient jdbc, NamedParameterJdbcOperations statements) {
        this.jdbc = jdbc;
        this.statements = statements;
    }

    public void insert(Collection<Order> orders) {
        OrderRowMapper.TABLE.insert(jdbc, orders.stream().map(Order::state).toList());
    }

    /// Locks orders. Unknown ids are left out. The other orders in their boxes are locked with
    /// them, but are not returned.
    ///
    /// All transactions lock in the same sequence: first the orders without a box, then whole
    /// boxes, each ordered by id. A payment is locked after its order. Most batches need only the
    /// first round trip.
    public Locked lock(Set<OrderId> ids) {
        if (ids.isEmpty()) {
            return new Locked(List.of(), this::lockPayments);
        }
        var alone =
                Objects.requireNonNull(
                        statements.execute(
                                LOCK_WITH_PAYMENTS,
                                new MapSqlParameterSource("ids", texts(ids, OrderId::value)),
                                this::readOrdersAndPayments));
        if (alone.orders().size() == ids.size()) {
            return alone;
        }
        var boxes = lockWhere(WITH_THEIR_BOXES, ids);
        return new Locked(
                boxes.stream().filter(it -> ids.contains(it.id())).toList(), this::lockPayments);
    }

    private Locked readOrdersAndPayments(PreparedStatement statement) throws SQLException {
        statement.execute();
        statement.getMoreResults();
        List<Order> orders = readResult(statement, OrderRowMapper::order);
        statement.getMoreResults();
        List<Payment> payments = readResult(statement, PAYMENTS);
        var ids = orders.stream().map(Order::id).collect(Collectors.toSet());
        return new Locked(
                orders, wanted -> ids.containsAll(wanted) ? payments : lockPayments(wanted));
    }

    private static <T> List<T> readResult(PreparedStatement statement, RowMapper<T> mapper)
            throws SQLException {
        try (var rows = statement.getResultSet()) {
            return new RowMapperResultSetExtractor<>(mapper).extractData(rows);
        }
    }

    private static String lockOrdersSql(String condition) {
        return SELECT + "where " + condition + " order by id for update";
    }

    private static String lockPaymentsSql(String orderIds) {
        return "select %s from payment where order_id = any(%s) order by order_id for update"
                .formatted(PAYMENTS.names(), orderIds);
    }

    /// Locks the orders in these boxes, ordered by id.
    public List<Order> lockBoxes(Set<OrderId> boxIds) {
        return lockWhere("box_id = any(:ids::uuid[])", boxIds);
    }

    private List<Order> lockWhere(String condition, Set<OrderId> ids) {
        return jdbc.sql(lockOrdersSql(condition))
                .param("ids", texts(ids, OrderId::value))
                .query(OrderRowMapper::order)
                .list();
    }

    /// Returns postponed orders whose day has come, without locking them.
    public Set<OrderId> postponedUntil(Instant now, int max) {
        return jdbc.sql(
                        "select id from customer_order where postponed_until <= :now order by postponed_until limit :max")
                .param("now", utc(now))
                .param("max", max)
                .query(RecordMapper.column(OrderId.class))
                .set();
    }

    /// Returns the orders in these boxes, the oldest first.
    public List<Order> inBoxes(Set<OrderId> boxIds) {
        return jdbc.sql(SELECT + "where box_id = any(:ids::uuid[]) order by id")
                .param("ids", texts(boxIds, OrderId::value))
                .query(OrderRowMapper::order)
                .list();
    }

    /// Locks orders that are due, skipping those that another transaction has locked.
    ///
    /// @param resendsDueBy the cut-off used instead of `now` for orders waiting on the saga rather
    ///   than a customer
    public List<Order> lockDue(Instant deadlinesDueBy, Instant resendsDueBy, int max) {
        return jdbc.sql(
                        SELECT
                                + """
                                where due_at <= greatest(:deadlinesDueBy::timestamptz, :resendsDueBy::timestamptz)
                                  and due_at <= case when status in ('NOTPAYED', 'READY')
                                                     then :deadlinesDueBy::timestamptz
                                                     else :resendsDueBy::timestamptz end
                                order by due_at
                                limit :max
                                for update skip locked
                                """)
                .param("deadlinesDueBy", utc(deadlinesDueBy))
                .param("resendsDueBy", utc(resendsDueBy))
                .param("max", max)
                .query(OrderRowMapper::order)
                .list();
    }

    /// Locks the payments of orders that are already locked. Payments need their own lock, because
    /// their leases and references change without the order's lock.
    public List<Payment> lockPayments(Set<OrderId> ids) {
        return jdbc.sql(lockPaymentsSql(":ids::uuid[]"))
                .param("ids", texts(ids, OrderId::value))
                .query(PAYMENTS)
                .list();
    }

    /// Updates orders, and inserts or replaces payments.
    public void update(List<Order> orders, List<Payment> payments) {
        var update =
                orders.stream().allMatch(OrderRowMapper::isPaymentStep)
                        ? UPDATE_PAYMENT_STEP
                        : UPDATE_ALL;
        var states = orders.stream().map(Order::state).toList();
        if (orders.isEmpty()) {
            PAYMENTS.store(jdbc, payments);
        } else if (payments.isEmpty()) {
            jdbc.sql(update.sql()).params(update.table().parameters(states)).update();
        } else {
            jdbc.sql(update.sqlWithPayments())
                    .params(update.table().parameters(states))
                    .params(PAYMENTS.parameters(payments))
                    .update();
        }
    }

    /// Returns the order that was placed last, of any customer.
    public Optional<Order> newest() {
        return jdbc.sql(SELECT + "order by number desc, id desc limit 1")
                .query(OrderRowMapper::order)
                .optional();
    }

    public Set<OrderId> inDoubt() {
        return jdbc.sql("select id from customer_order where in_doubt")
                .query(RecordMapper.column(OrderId.class))
                .set();
    }

    public boolean anyExists() {
        return jdbc.sql("select exists (select 1 from customer_order)")
                .query(Boolean.class)
                .single();
    }

    /// Returns the unfinished orders that are to be collected in these stores.
    public Set<OrderId> awaitingPickupIn(Collection<StoreId> stores) {
        if (stores.isEmpty()) {
            return Set.of();
        }
        return jdbc.sql(
                        """
                        select id
                        from customer_order
                        where status in ('PENDING', 'BACKORDERED', 'NOTPAYED', 'PAYING', 'PREPARING', 'READY')
                          and coalesce(pickup ->> 'storeId', fulfilment ->> 'storeId')::uuid in (:stores)
                        """)
                .param("stores", stores.stream().map(StoreId::value).toList())
                .query((row, _) -> new OrderId(row.getObject(1, UUID.class)))
                .set();
    }

    /// Returns the orders that are paid by transfer, and are unpaid or lack money.
    public Set<OrderId> awaitingTransfer() {
        return jdbc.sql(
                        """
                        select id
                        from customer_order
                        where offline_payment is not null and offline_payment ->> 'method' = 'TRANSFER'
                          and (status in ('NOTPAYED', 'PAYING') or money_balance < 0)
                        """)
                .query((row, _) -> new OrderId(row.getObject(1, UUID.class)))
                .set();
    }

    /// Returns the addresses of the orders of these customers, in no particular order.
    public Map<CustomerId, List<Fulfilment.Address>> addressesOf(Collection<CustomerId> customers) {
        Map<CustomerId, List<Fulfilment.Address>> addresses = new HashMap<>();
        jdbc.sql(
                        """
                        select customer, fulfilment
                        from unnest(:customers::uuid[]) as wanted (customer)
                        cross join lateral (
                            select distinct fulfilment
                            from customer_order
                            where customer_id = customer and fulfilment ->> 'type' = 'DELIVERY'
                        ) as delivery
                        """)
                .param("customers", texts(customers, CustomerId::value))
                .query(row -> {
                    var customer = new CustomerId(row.getObject("customer", UUID.class));
                    var fulfilment = Objects.requireNonNull(OrderRowMapper.fulfilment(row));
                    addresses
                            .computeIfAbsent(customer, _ -> new ArrayList<>())
                            .add(Objects.requireNonNull(fulfilment.address()));
                });
        return addresses;
    }

    /// Returns the statuses of the orders that are active, or have changed since a time.
    ///
    /// @param max the number of orders for each customer; the newest are chosen
    public List<CurrentStatus> currentStatuses(
            Collection<CustomerId> customers, Instant since, int max) {
        return jdbc.sql(
                        """
                        select %1$s
                        from unnest(:customers::uuid[]) as wanted (customer)
                        cross join lateral (
                            select %1$s
                            from customer_order
                            where customer_id = customer
                              and (status not in ('DELIVERED', 'COLLECTED', 'STOCK_OUT',
                                                  'TIMEOUT', 'CANCELLED')
                                   or updated_at > :since)
                            order by id desc
                            limit :each
                        ) as shown
                        order by id
                        """
                                .formatted(
                                        "id, customer_id, status, reason, position::bigint, sale_id, version, updated_at"))
                .param("customers", texts(customers, CustomerId::value))
                .param("since", utc(since))
                .param("each", max)
                .query(CURRENT_STATUS)
                .list();
    }

    /// Adds entries to the ledger, in the transaction that stores their refunds or disputes.
    public void addLedgerEntries(List<ReturnedMoney> entries) {
        LEDGER.insert(jdbc, entries);
    }

    /// Unknown ids are left out.
    public List<Order> findAll(Set<OrderId> ids) {
        return jdbc.sql(SELECT + "where id = any(:ids::uuid[])")
                .param("ids", texts(ids, OrderId::value))
                .query(OrderRowMapper::order)
                .list();
    }

    /// Returns the orders that replace bottles of these, the oldest first.
    public List<Order> replacementsOf(Set<OrderId> ids) {
        return jdbc.sql(SELECT + "where replaces = any(:ids::uuid[]) order by id")
                .param("ids", texts(ids, OrderId::value))
                .query(OrderRowMapper::order)
                .list();
    }

    /// Returns orders whose deadline to pay or to collect was not moved for all closed days up to
    /// `closedUntil`, or up to `stoppedUntil` for a short payment window, which ignores holidays.
    public Set<OrderId> withDeadlineCountingBefore(
            Instant closedUntil, Instant stoppedUntil, int max) {
        return jdbc.sql(
                        """
                        select id from customer_order
                        where due_at is not null and status in ('NOTPAYED', 'READY')
                          and deadline_counts_from < case
                              when status = 'READY' or payment_due_at - placed_at >= interval '1 hour'
                              then :closedUntil::timestamptz else :stoppedUntil::timestamptz end
                        limit :max
                        """)
                .param("closedUntil", utc(closedUntil))
                .param("stoppedUntil", utc(stoppedUntil))
                .param("max", max)
                .query(RecordMapper.column(OrderId.class))
                .set();
    }

    /// A backorder has one line, and its timer always runs.
    public boolean hasBackordersForWinesOf(Order order) {
        return jdbc.sql(
                        """
                        select exists (select from customer_order
                                       where due_at is not null and status = 'BACKORDERED'
                                         and lines -> 0 ->> 'productId' = any(:wines::text[]))
                        """)
                .param("wines", texts(order.bill().remainingLines(), LineItem::productId))
                .query(Boolean.class)
                .single();
    }

    public Optional<Order> find(OrderId id) {
        return jdbc.sql(SELECT + "where id = :id")
                .param("id", id.value())
                .query(OrderRowMapper::order)
                .optional();
    }

    /// A customer's orders, newest first.
    ///
    /// @param status the status filter, or null for all statuses
    /// @param after the list starts behind this order; null for the newest
    public List<Order> of(
            CustomerId customer,
            @Nullable OrderStatus status,
            @Nullable OrderId after,
            long offset,
            int size) {
        return jdbc.sql(
                        SELECT
                                + """
                                where customer_id = :customer
                                  and (:status::text is null or status = :status::text)
                                  and (:after::uuid is null or id < :after::uuid)
                                order by id desc
                                offset :offset
                                limit :size
                                """)
                .param("customer", customer.value())
                .param("status", Objects.toString(status, null))
                .param("after", after == null ? null : after.value())
                .param("offset", offset)
                .param("size", size)
                .query(OrderRowMapper::order)
                .list();
    }

    public long count(CustomerId customer, @Nullable OrderStatus status) {
        return jdbc.sql(
                        """
                        select count(*)
                        from customer_order
                        where customer_id = :customer
                          and (:status::text is null or status = :status::text)
                        """)
                .param("customer", customer.value())
                .param("status", Objects.toString(status, null))
                .query(Long.class)
                .single();
    }

    private record Update(SqlTable<OrderState> table, String sql, String sqlWithPayments) {

        /// Repeats the join condition, so that no plan reads the whole primary key index.
        private static final String AMONG_IDS =
                " and customer_order.id = any(array(select unnest(:customer_order_id::uuid[])))";

        static Update of(SqlTable<OrderState> table) {
            var sql = table.update() + AMONG_IDS;
            return new Update(table, sql, "with orders as (" + sql + ") " + PAYMENTS.upsert());
        }
    }

    /// @param orders the locked orders, ordered by id
    /// @param payments [#lockPayments], without a query if they were locked with the orders
    public record Locked(List<Order> orders, OrderBatch.Source<Payment> payments) {}

    /// @param position the 1-based position in the backorder queue
    public record CurrentStatus(
            OrderId id,
            CustomerId customerId,
            OrderStatus status,
            @Nullable CancelReason reason,
            @Nullable Long position,
            @Nullable SaleId saleId,
            long version,
            Instant updatedAt) {}
}
