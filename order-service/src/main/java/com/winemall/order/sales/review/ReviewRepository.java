package com.winemall.order.sales.review;

import static com.winemall.starter.database.jdbc.SqlArrays.booleans;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.order.orders.OrderBatchListener;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.order.orders.payments.PayerListener;
import com.winemall.order.sales.SaleCache;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `order_review`. Each change of a paid order of a reviewed release makes its row due
/// for [OrderReviewJob]. An order that awaits an offline payment counts as paid here, because it
/// can leave the shop seconds after its money.
@Repository
class ReviewRepository implements OrderBatchListener, PayerListener, RetentionPolicyProvider {

    /// Rows are kept for longer than the orders of a release take to leave the shop.
    private static final Duration RETENTION = Duration.ofDays(90);

    /// Joins each paid order with the paid orders of other customers in the same release that share
    /// an attribute with it.
    private static final String MATCHES =
            """
            from order_review one
            join order_review other
              on other.sale_id = one.sale_id and other.customer_id <> one.customer_id
             and other.paid
             and (other.mailbox_hash = one.mailbox_hash or other.phone_hash = one.phone_hash
                  or other.address_hash = one.address_hash or other.card_hash = one.card_hash)
            where one.paid
            """;

    private final JdbcClient jdbc;
    private final SaleCache sales;
    private final Clock clock;

    ReviewRepository(JdbcClient jdbc, SaleCache sales, Clock clock) {
        this.jdbc = jdbc;
        this.sales = sales;
        this.clock = clock;
    }

    private boolean isReviewed(Order order) {
        var sale = order.terms().saleId();
        return sale != null
                && sales.find(sale)
                        .filter(it -> it.plan().safeguards().reviewed() != null)
                        .isPresent();
    }

    /// Stores the mailbox hash if the order belongs to a reviewed release.
    @Override
    public void paying(Order order, @Nullable String mailboxHash) {
        if (mailboxHash == null || !isReviewed(order)) {
            return;
        }
        jdbc.sql(
                        """
                        insert into order_review (order_id, sale_id, customer_id, mailbox_hash, created_at)
                        values (:order, :sale, :customer, :mailboxHash, :now)
                        on conflict (order_id) do update
                        set mailbox_hash = excluded.mailbox_hash, revision = order_review.revision + 1,
                            due_at = case when order_review.paid then excluded.created_at end
                        where order_review.mailbox_hash is null
                        """)
                .param("order", order.id().value())
                .param("sale", saleOf(order).value())
                .param("customer", order.customerId().value())
                .param("mailboxHash", MatchAttribute.hash(saleOf(order), mailboxHash))
                .param("now", utc(clock.instant()))
                .update();
    }

    /// An order that staff have cleared is reviewed again if it gets another address or phone
    /// number.
    @Override
    public void stored(OrderBatch batch) {
        var orders =
                batch.ordersToNotifyAbout().stream()
                        .filter(it ->
                                isPaid(it.status())
                                        || isPaid(it.stateBefore().progress().status())
                                        || it.offlinePayment() != null)
                        .filter(this::isReviewed)
                        .toList();
        if (orders.isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        insert into order_review as review
                            (order_id, sale_id, customer_id, phone_hash, address_hash, paid, due_at, created_at)
                        select *, :now::timestamptz, :now::timestamptz
                        from unnest(:orders::uuid[], :sales::uuid[], :customers::uuid[],
                                    :phones::text[], :addresses::text[], :paid)
                        on conflict (order_id) do update
                        set phone_hash = excluded.phone_hash, address_hash = excluded.address_hash, paid = excluded.paid,
                            due_at = excluded.due_at, revision = review.revision + 1,
                            cleared_by = case when (review.phone_hash, review.address_hash)
                                                   is not distinct from (excluded.phone_hash, excluded.address_hash)
                                              then review.cleared_by end
                        """)
                .param("orders", texts(orders, Order::id))
                .param("sales", texts(orders, it -> it.terms().saleId()))
                .param("customers", texts(orders, Order::customerId))
                .param(
                        "phones",
                        texts(orders, it -> MatchAttribute.phoneOf(saleOf(it), addressOf(it))))
                .param(
                        "addresses",
                        texts(orders, it -> MatchAttribute.addressOf(saleOf(it), addressOf(it))))
                .param(
                        "paid",
                        booleans(orders, it -> isPaid(it.status()) || it.offline().isAwaited()))
                .param("now", utc(clock.instant()))
                .update();
    }

    private static boolean isPaid(OrderStatus status) {
        return status.isInShop() || status.isDispatched();
    }

    private static SaleId saleOf(Order order) {
        return Objects.requireNonNull(order.terms().saleId());
    }

    private static Fulfilment.@Nullable Address addressOf(Order order) {
        var fulfilment = order.fulfilment();
        return fulfilment == null ? null : fulfilment.address();
    }

    List<Due> lease(Instant now, Instant until, int max) {
        return jdbc.sql(
                        """
                        update order_review
                        set due_at = :until
                        where order_id = any(array(select order_id
                                                   from order_review
                                                   where due_at <= :now
                                                   order by due_at
                                                   limit :max
                                                   for update skip locked))
                        returning order_id, is_card_known, revision
                        """)
                .param("now", utc(now))
                .param("until", utc(until))
                .param("max", max)
                .query(RecordMapper.of(Due.class))
                .list();
    }

    /// @param fingerprint the card fingerprint, or null if the order has no card to compare
    void storeCard(Due due, @Nullable String fingerprint) {
        jdbc.sql(
                        "update order_review set card_hash = :card, is_card_known = true where order_id = :order")
                .param("order", due.orderId().value())
                .param("card", fingerprint == null ? null : MatchAttribute.cardOf(fingerprint))
                .update();
    }

    /// The row stays due if its order has changed since it was leased.
    void complete(Due due) {
        jdbc.sql(
                        "update order_review set due_at = null where order_id = :order and revision = :revision")
                .param("order", due.orderId().value())
                .param("revision", due.revision())
                .update();
    }

    /// The orders that this one has something in common with.
    Set<OrderId> relatedTo(OrderId order) {
        return jdbc.sql("select other.order_id " + MATCHES + "and one.order_id = :order")
                .param("order", order.value())
                .query(RecordMapper.of(OrderId.class).rename("value", "order_id"))
                .set();
    }

    /// Returns those of the orders that staff have not cleared. Call it with the orders locked,
    /// because staff clear an order under its lock.
    Set<OrderId> uncleared(Set<OrderId> orders) {
        return jdbc.sql(
                        "select order_id from order_review where order_id = any(:ids::uuid[]) and cleared_by is null")
                .param("ids", texts(orders, OrderId::value))
                .query(RecordMapper.of(OrderId.class).rename("value", "order_id"))
                .set();
    }

    void clear(OrderId order, String staffName) {
        jdbc.sql("update order_review set cleared_by = :staff where order_id = :order")
                .param("order", order.value())
                .param("staff", staffName)
                .update();
    }

    /// Returns all orders of the release that were ever paid, including those that were cancelled
    /// since.
    List<Row> of(SaleId sale) {
        return jdbc.sql(
                        """
                        select order_id, mailbox_hash, phone_hash, address_hash, card_hash, cleared_by
                        from order_review
                        where sale_id = :sale and (paid or is_card_known)
                        order by order_id
                        """)
                .param("sale", sale.value())
                .query((row, _) -> {
                    Map<MatchAttribute, String> attributes = new EnumMap<>(MatchAttribute.class);
                    for (var attribute : MatchAttribute.values()) {
                        var value = row.getString(attribute.name() + "_hash");
                        if (value != null) {
                            attributes.put(attribute, value);
                        }
                    }
                    return new Row(
                            new OrderId(row.getObject("order_id", UUID.class)),
                            attributes,
                            row.getString("cleared_by"));
                })
                .list();
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(RetentionPolicy.forTable("order_review", "created_at < :before", RETENTION));
    }

    record Due(OrderId orderId, boolean isCardKnown, long revision) {}

    /// @param attributes the attribute hashes, usable only for comparison
    /// @param clearedBy the name of a member of staff
    record Row(
            OrderId orderId, Map<MatchAttribute, String> attributes, @Nullable String clearedBy) {}
}
