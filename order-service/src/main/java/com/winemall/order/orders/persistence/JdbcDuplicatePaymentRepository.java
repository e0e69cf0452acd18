package com.winemall.order.orders.persistence;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.DuplicatePaymentRepository;
import com.winemall.order.orders.OrderChildRepository;
import com.winemall.order.orders.core.payments.DuplicatePayment;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlArrays;
import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

@Repository
class JdbcDuplicatePaymentRepository
        implements DuplicatePaymentRepository, OrderChildRepository<DuplicatePayment> {

    /// If the offline payment is withdrawn before the refund, the charge is no longer a second
    /// payment, but the order's own attempt.
    private static final String LISTED =
            "from duplicate_payment join payment using (order_id) where method <> 'PROVIDER' or not is_unrefunded";

    private final JdbcClient jdbc;

    JdbcDuplicatePaymentRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<DuplicatePayment> of(Set<OrderId> orders) {
        return jdbc.sql(
                        """
                        select order_id, amount, is_unrefunded, found_at from duplicate_payment
                        where order_id = any(:ids::uuid[])
                        """)
                .param("ids", SqlArrays.texts(orders, OrderId::value))
                .query(RecordMapper.of(DuplicatePayment.class))
                .list();
    }

    @Override
    public void store(List<DuplicatePayment> payments) {
        for (var payment : payments) {
            jdbc.sql(
                            """
                            insert into duplicate_payment (order_id, amount, is_unrefunded, found_at)
                            values (:order, :amount, :unrefunded, :at)
                            on conflict (order_id) do update
                            set amount = excluded.amount, is_unrefunded = excluded.is_unrefunded
                            """)
                    .param("order", payment.orderId().value())
                    .param("amount", payment.amount())
                    .param("unrefunded", payment.isUnrefunded())
                    .param("at", utc(payment.foundAt()))
                    .update();
        }
    }

    /// The order's own payment is due until the provider has responded to the refund request.
    @Override
    public List<DuplicatePaymentView> list(long offset, int size) {
        return jdbc.sql(
                        """
                        select order_id, duplicate_payment.amount, found_at,
                               case when due_at is not null then 'REFUNDING'
                                    when is_unrefunded then 'FAILED' else 'REFUNDED' end as state
                        %s
                        order by due_at is null and not is_unrefunded, found_at desc, order_id
                        offset :offset limit :size
                        """
                                .formatted(LISTED))
                .param("offset", offset)
                .param("size", size)
                .query(RecordMapper.of(DuplicatePaymentView.class))
                .list();
    }

    @Override
    public long count() {
        return jdbc.sql("select count(*) " + LISTED).query(Long.class).single();
    }
}
