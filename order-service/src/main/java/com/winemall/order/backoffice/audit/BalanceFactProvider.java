package com.winemall.order.backoffice.audit;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.audit.AuditQueryRunner;
import com.winemall.audit.ComputedFacts;
import com.winemall.contracts.OrderId;
import com.winemall.order.backoffice.statement.Booking;
import com.winemall.order.backoffice.statement.MoneyMovementRepository;
import com.winemall.order.orders.core.billing.AmountOwed;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/// Provides the sum of each paid order's bookings, as the statement has them, and what is
/// [AmountOwed]. The audit of the whole shop compares the two.
@Component
class BalanceFactProvider implements ComputedFacts {

    /// A payment that is still being captured or returned is checked when that has ended. A live
    /// shop has no bookings for its test payments, and does not refund them.
    private static final String PAGE =
            """
            select order_id,
                   (select coalesce(sum(refund.amount), 0)::bigint from refund
                    where refund.order_id = payment.order_id
                      and state not in ('REFUNDED', 'SETTLED', 'SET_OFF')) as unbooked
            from payment
            where order_id > :after and (:all or order_id = any(:ids::uuid[]))
              and status in ('CAPTURED', 'RETURNED') and captured_at is not null and test = :test
            order by order_id
            limit :limit
            """;

    private static final String IN_SAME_BOXES =
            """
            select id from customer_order
            where box_id in (select box_id from customer_order where id = any(:ids::uuid[]))
            """;

    private final AuditQueryRunner queries;
    private final OrderRepository orders;
    private final MoneyMovementRepository movements;
    private final Supplier<PaymentMode> mode;

    /// All statements of a page see the same moment, so a refund counts exactly once.
    private final TransactionTemplate snapshot;

    BalanceFactProvider(
            AuditQueryRunner queries,
            OrderRepository orders,
            MoneyMovementRepository movements,
            Supplier<PaymentMode> mode,
            PlatformTransactionManager transactions) {
        this.queries = queries;
        this.orders = orders;
        this.movements = movements;
        this.mode = mode;
        this.snapshot = new TransactionTemplate(transactions);
        snapshot.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
    }

    @Override
    public String name() {
        return "balances";
    }

    @Override
    public List<Map<String, @Nullable Object>> page(Map<String, Object> parameters) {
        return snapshot.execute(_ -> queries.run(jdbc -> read(jdbc, parameters)));
    }

    private List<Map<String, @Nullable Object>> read(
            JdbcClient jdbc, Map<String, Object> parameters) {
        var page =
                jdbc.sql(PAGE)
                        .params(parameters)
                        .param("test", mode.get().test())
                        .query(RecordMapper.of(Paid.class))
                        .list();
        var ids = page.stream().map(Paid::orderId).collect(Collectors.toSet());
        var booked = booked(ids);
        var stored = withTheirBoxes(jdbc, ids);
        var owed = owed(stored.values());
        List<Map<String, @Nullable Object>> facts = new ArrayList<>();
        for (var paid : page) {
            Map<String, @Nullable Object> fact = new LinkedHashMap<>();
            fact.put("orderId", paid.orderId().value());
            fact.put("booked", booked.get(paid.orderId()));
            fact.put("unbooked", paid.unbooked());
            var order = Objects.requireNonNull(stored.get(paid.orderId()));
            // The books have nothing for a corrected order until its money arrives.
            fact.put(
                    "owed",
                    order.corrections().isCorrected()
                            ? 0
                            : Objects.requireNonNull(owed.get(paid.orderId())).amount());
            fact.put("since", order.progress().updatedAt());
            facts.add(fact);
        }
        return facts;
    }

    /// Chargebacks do not count, because a bank's decision does not follow from the order's terms.
    private Map<OrderId, Long> booked(Set<OrderId> ids) {
        return movements.bookingsOf(ids).stream()
                .filter(it -> it.kind() != Booking.Kind.CHARGEBACK)
                .collect(Collectors.toMap(Booking::orderId, Booking::amount, Long::sum));
    }

    private Map<OrderId, Order> withTheirBoxes(JdbcClient jdbc, Set<OrderId> ids) {
        Set<OrderId> all = new HashSet<>(ids);
        all.addAll(
                jdbc.sql(IN_SAME_BOXES)
                        .param("ids", texts(ids, OrderId::value))
                        .query(RecordMapper.of(OrderId.class).rename("value", "id"))
                        .list());
        return orders.findAll(all).stream().collect(Collectors.toMap(Order::id, it -> it));
    }

    private static Map<OrderId, AmountOwed> owed(Collection<Order> orders) {
        var boxes =
                orders.stream()
                        .collect(
                                Collectors.groupingBy(it ->
                                        Objects.requireNonNullElse(
                                                it.handover().boxId(), it.id())));
        Map<OrderId, AmountOwed> owed = new HashMap<>();
        boxes.values().forEach(box -> owed.putAll(AmountOwed.of(box)));
        return owed;
    }

    /// @param unbooked the sum of the refunds that were granted and have no booking
    private record Paid(OrderId orderId, long unbooked) {}
}
