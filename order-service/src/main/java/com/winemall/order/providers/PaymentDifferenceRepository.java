package com.winemall.order.providers;

import static com.winemall.starter.database.jdbc.SqlArrays.longs;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.instant;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.OrderId;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/// Stores each difference until it is settled, and lets one instance at a time claim the next
/// nightly comparison.
@Repository
class PaymentDifferenceRepository {

    private static final RecordMapper<PaymentDifference> DIFFERENCE =
            RecordMapper.of(PaymentDifference.class);

    private static final String SELECT =
            """
            select order_id, kind, status, amount, provider_status, provider_amount, reference, found_at,
                   acknowledged
            from payment_difference
            """;

    private final JdbcClient jdbc;

    PaymentDifferenceRepository(JdbcClient jdbc) {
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

    void scheduleNext(Instant next) {
        jdbc.sql("update payment_reconciliation set due_at = :next")
                .param("next", utc(next))
                .update();
    }

    /// @param settled the orders that differed before, and no longer do
    @Transactional
    void store(Collection<PaymentDifference> found, Collection<OrderId> settled, Instant now) {
        jdbc.sql("delete from payment_difference where order_id = any(:orders::uuid[])")
                .param("orders", texts(settled, id -> id))
                .update();
        jdbc.sql(
                        """
                        insert into payment_difference (
                            order_id, kind, status, amount, provider_status, provider_amount, reference,
                            found_at)
                        select order_id, kind, status, amount, money, provider_amount, reference, :now
                        from unnest(:orders::uuid[], :kinds::text[], :statuses::text[],
                                    :amounts::bigint[], :monies::text[],
                                    :provider_amounts::bigint[], :references::text[])
                            as found (order_id, kind, status, amount, money, provider_amount, reference)
                        on conflict (order_id) do update
                        set kind = excluded.kind,
                            status = excluded.status,
                            amount = excluded.amount,
                            provider_status = excluded.provider_status,
                            provider_amount = excluded.provider_amount,
                            reference = coalesce(excluded.reference, payment_difference.reference)
                        """)
                .param("now", utc(now))
                .param("orders", texts(found, PaymentDifference::orderId))
                .param("kinds", texts(found, PaymentDifference::kind))
                .param("statuses", texts(found, PaymentDifference::status))
                .param("amounts", longs(found, PaymentDifference::amount))
                .param("monies", texts(found, PaymentDifference::providerStatus))
                .param("provider_amounts", longs(found, PaymentDifference::providerAmount))
                .param("references", texts(found, PaymentDifference::reference))
                .update();
    }

    List<PaymentDifference> all() {
        return jdbc.sql(SELECT).query(DIFFERENCE).list();
    }

    Optional<PaymentDifference> of(OrderId order) {
        return jdbc.sql(SELECT + "where order_id = :order")
                .param("order", order.value())
                .query(DIFFERENCE)
                .optional();
    }

    /// Marks the differences of exactly these orders as accepted by an operator.
    void setAcknowledged(Collection<OrderId> orders) {
        jdbc.sql(
                        """
                        update payment_difference set acknowledged = not acknowledged
                        where acknowledged <> (order_id = any(:orders::uuid[]))
                        """)
                .param("orders", texts(orders, id -> id))
                .update();
    }

    /// Returns the orders whose differences no operator has accepted.
    Set<OrderId> open() {
        return jdbc.sql("select order_id from payment_difference where not acknowledged")
                .query(RecordMapper.column(OrderId.class))
                .set();
    }

    /// Lists the differences, those of the newest orders first.
    ///
    /// @param after the list starts behind this order; null for the start
    List<Listed> list(@Nullable UUID after, long offset, int size) {
        return jdbc.sql(
                        SELECT
                                + """
                                where :after::uuid is null or order_id < :after::uuid
                                order by order_id desc
                                offset :offset limit :size
                                """)
                .param("after", after)
                .param("offset", offset)
                .param("size", size)
                .query((row, number) ->
                        new Listed(
                                DIFFERENCE.mapRow(row, number),
                                instant(row, "found_at"),
                                row.getBoolean("acknowledged")))
                .list();
    }

    long count() {
        return jdbc.sql("select count(*) from payment_difference").query(Long.class).single();
    }

    /// A discrepancy found by payment reconciliation.
    ///
    /// @param difference the discrepancy details
    /// @param foundAt when the discrepancy was detected
    /// @param acknowledged whether staff have acknowledged the discrepancy
    record Listed(
            @JsonUnwrapped PaymentDifference difference, Instant foundAt, boolean acknowledged) {}
}
