package com.winemall.order.backoffice.today;

import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Counts the paid orders awaiting fulfilment.
@Repository
class WorkloadRepository {

    private final JdbcClient jdbc;

    WorkloadRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    PaidOrders inShop() {
        return jdbc.sql(
                        """
                        select count(*) filter (where is_to_pack) as to_pack,
                               min(captured_at) filter (where is_to_pack) as oldest_paid_at,
                               count(*) filter (where not is_held and in_shop.status = 'PREPARING'
                                                  and not is_to_pack) as packed,
                               count(*) filter (where not is_held and in_shop.status = 'READY')
                                   as ready,
                               count(*) filter (where is_held) as on_hold
                        from (select id as order_id, status, is_held,
                                     not is_held and status = 'PREPARING' and packed_at is null as is_to_pack
                              from customer_order
                              cross join lateral (
                                  select payment_hold is not null or held_for_review or held_for_blocked_mailbox
                                             or in_doubt or is_short or held_for_withdrawal
                                             or money_balance < 0 as is_held) as holds
                              where status in ('PREPARING', 'READY')) as in_shop
                        -- The limit forces a lookup per order. A hash join would read all payments.
                        left join lateral (select captured_at from payment
                                           where order_id = in_shop.order_id limit 1) as paid on true
                        """)
                .query(RecordMapper.of(PaidOrders.class))
                .single();
    }

    /// Counts of paid orders awaiting fulfilment. Each order counts once.
    ///
    /// @param toPack the number of orders to pack
    /// @param oldestPaidAt the earliest payment time among the orders to pack
    /// @param packed the number of packed orders
    /// @param ready the number of orders ready for pick-up
    /// @param onHold the number of orders on hold
    record PaidOrders(
            long toPack, @Nullable Instant oldestPaidAt, long packed, long ready, long onHold) {}
}
