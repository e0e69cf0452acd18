package com.winemall.order.payments.reconciliation;

import static com.winemall.starter.jdbc.Rows.instant;
import static com.winemall.starter.jdbc.Rows.utc;
import static com.winemall.starter.jdbc.SqlArrays.longs;
import static com.winemall.starter.jdbc.SqlArrays.texts;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.OrderId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/// Stores the differences that the last comparison found, and lets one instance at a time claim the
/// next comparison.
@Repository
class PaymentDifferences {

    private static final SimplePropertyRowMapper<PaymentDifference> DIFFERENCE =
            new SimplePropertyRowMapper<>(PaymentDifference.class);

    private final JdbcClient jdbc;

    PaymentDifferences(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// @return false if no comparison is due, or another instance makes it
    boolean claim(Instant now, Instant retryAt) {
        return jdbc.sql("update payment_reconciliation set due_at = :retry where due_at <= :now")
                        .param("now", utc(now))
                        .param("retry", utc(retryAt))
                        .update()
                == 1;
    }

    /// Replaces the differences found before, and sets when the next comparison is due.
    @Transactional
    void store(Collection<PaymentDifference> found, Instant now, Instant next) {
        jdbc.sql("delete from payment_difference where order_id <> all(:orders::uuid[])")
                .param("orders", texts(found, PaymentDifference::orderId))
                .update();
        jdbc.sql(
                        """
                        insert into payment_difference (
                            order_id, kind, status, amount, provider_money, provider_amount,
                            found_at)
                        select order_id, kind, status, amount, money, provider_amount, :now
                        from unnest(:orders::uuid[], :kinds::text[], :statuses::text[],
                                    :amounts::bigint[], :monies::text[],
                                    :provider_amounts::bigint[])
                            as found (order_id, kind, status, amount, money, provider_amount)
                        on conflict (order_id) do update
                        set kind = excluded.kind,
                            status = excluded.status,
                            amount = excluded.amount,
                            provider_money = excluded.provider_money,
                            provider_amount = excluded.provider_amount
                        """)
                .param("now", utc(now))
                .param("orders", texts(found, PaymentDifference::orderId))
                .param("kinds", texts(found, PaymentDifference::kind))
                .param("statuses", texts(found, PaymentDifference::status))
                .param("amounts", longs(found, PaymentDifference::amount))
                .param("monies", texts(found, PaymentDifference::providerMoney))
                .param("provider_amounts", longs(found, PaymentDifference::providerAmount))
                .update();
        jdbc.sql("update payment_reconciliation set due_at = :next")
                .param("next", utc(next))
                .update();
    }

    Set<OrderId> orders() {
        return jdbc.sql("select order_id from payment_difference")
                .query((row, _) -> new OrderId(row.getObject("order_id", UUID.class)))
                .set();
    }

    /// Lists the differences, those of the newest orders first.
    ///
    /// @param after the list starts behind this order; null for the start
    List<Listed> list(@Nullable UUID after, long offset, int size) {
        return jdbc.sql(
                        """
                        select order_id, kind, status, amount, provider_money, provider_amount,
                               found_at
                        from payment_difference
                        where :after::uuid is null or order_id < :after::uuid
                        order by order_id desc
                        offset :offset limit :size
                        """)
                .param("after", after)
                .param("offset", offset)
                .param("size", size)
                .query((row, number) ->
                        new Listed(DIFFERENCE.mapRow(row, number), instant(row, "found_at")))
                .list();
    }

    long count() {
        return jdbc.sql("select count(*) from payment_difference").query(Long.class).single();
    }

    record Listed(@JsonUnwrapped PaymentDifference difference, Instant foundAt) {}
}
