package com.winemall.order.orders.persistence;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.PaymentRepository;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.provider.Charge;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Payments in PostgreSQL, one statement for a whole batch.
@Repository
class JdbcPaymentRepository implements PaymentRepository {

    static final SqlTable<Payment> TABLE = SqlTable.of("payment", "order_id", Payment.class);

    private final JdbcClient jdbc;

    JdbcPaymentRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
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

    @Override
    public Map<OrderId, Payment> of(Set<OrderId> orders) {
        return byOrder(
                jdbc.sql(TABLE.select() + "where order_id = any(:ids::uuid[])")
                        .param("ids", texts(orders, OrderId::value)));
    }

    @Override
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

    @Override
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

    @Override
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

    @Override
    public void retryNow(OrderId order, Instant now) {
        jdbc.sql(
                        """
                        update payment
                        set due_at = :now
                        where order_id = :order and failures > 0 and due_at > :now
                        """)
                .param("order", order.value())
                .param("now", utc(now))
                .update();
    }

    /// An offline payment that closes an earlier attempt counts as RETURNING.
    @Override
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
}
