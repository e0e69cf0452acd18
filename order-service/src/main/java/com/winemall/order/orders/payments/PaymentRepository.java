package com.winemall.order.orders.payments;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.core.payments.PaymentSteps;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stored payments. These methods read and lease them without locking their orders.
@Repository
public class PaymentRepository implements PaymentSteps.StoredPayments {

    private static final SqlTable<Payment> TABLE = OrderRepository.PAYMENTS;

    private final JdbcClient jdbc;
    private final Clock clock;

    PaymentRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    @Override
    public boolean storeReference(Charge charge) {
        return jdbc.sql(
"""
update payment
set reference = :reference
where order_id = :order and attempt = :attempt and status = 'AUTHORIZING'
""")
                        .param("order", charge.orderId().value())
                        .param("attempt", charge.attempt())
                        .param("reference", charge.reference())
                        .update()
                == 1;
    }

    public Map<OrderId, Payment> of(Set<OrderId> orders) {
        return byOrder(
                jdbc.sql(TABLE.select() + "where order_id = any(:ids::uuid[])")
                        .param("ids", texts(orders, OrderId::value)));
    }

    /// Leases payments that are due, skipping those that another transaction has locked.
    public List<Payment> lease(Instant now, Instant until, int max) {
        return jdbc.sql(
                        """
                        update payment
                        set due_at = :until
                        where order_id = any(array(
                            select order_id
                            from payment
                            where due_at <= :now
                            order by due_at
                            limit :max
                            for update skip locked))
                        returning %s
                        """
                                .formatted(TABLE.names()))
                .param("now", utc(now))
                .param("until", utc(until))
                .param("max", max)
                .query(TABLE)
                .list();
    }

    /// Returns the payments whose last change was in this period, except those of free orders.
    ///
    /// @param until the end of the range (exclusive)
    public Map<OrderId, Payment> changed(Instant from, Instant until) {
        return byOrder(
                jdbc.sql(
                                """
                                select %s
                                from payment
                                where updated_at >= :from and updated_at < :until and amount > 0
                                """
                                        .formatted(TABLE.names()))
                        .param("from", utc(from))
                        .param("until", utc(until)));
    }

    /// Returns whether any money was ever taken, even if it was refunded later.
    ///
    /// @param test whether to look for test payments or for real ones
    public boolean anyCaptured(boolean test) {
        return jdbc.sql(
"""
select exists (select 1 from payment
               where captured_at is not null and amount > 0 and test = :test)
""")
                .param("test", test)
                .query(Boolean.class)
                .single();
    }

    /// Makes a payment due now if it is waiting for a retry after a failed request.
    public void retryNow(OrderId order) {
        jdbc.sql(
                        """
                        update payment
                        set due_at = :now
                        where order_id = :order and failures > 0 and due_at > :now
                        """)
                .param("order", order.value())
                .param("now", utc(clock.instant()))
                .update();
    }

    /// Counts the payments that await a provider request, by status.
    ///
    /// An offline payment that closes an earlier attempt counts as RETURNING.
    public List<InFlightPayments> countInFlight() {
        return jdbc.sql(
                        """
                        select case method when 'PROVIDER' then status else 'RETURNING' end as status,
                               count(*) as payments,
                               count(*) filter (where failures > 0) as retrying,
                               min(updated_at) as oldest
                        from payment
                        where due_at is not null
                        group by 1
                        """)
                .query(RecordMapper.of(InFlightPayments.class))
                .list();
    }

    private static Map<OrderId, Payment> byOrder(JdbcClient.StatementSpec statement) {
        return statement.query(TABLE).list().stream()
                .collect(Collectors.toMap(Payment::orderId, payment -> payment));
    }

    @Override
    public Optional<Payment> find(OrderId order) {
        return Optional.ofNullable(of(Set.of(order)).get(order));
    }

    /// @param retrying the number of payments whose last provider request got no response
    /// @param oldest the earliest time at which one of them last changed
    public record InFlightPayments(
            PaymentStatus status, long payments, long retrying, Instant oldest) {}
}
