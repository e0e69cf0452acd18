package com.winemall.order.backoffice.statement;

import static com.winemall.starter.jdbc.Rows.instant;
import static com.winemall.starter.jdbc.Rows.utc;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.PaymentMode;
import com.winemall.spreadsheets.Days;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads when money was taken and given back.
@Repository
public class MoneyMovements {

    /// A live shop sees only its real payments, and a shop in trial mode only its test payments.
    private static final String MOVEMENTS =
            """
            from (
                -- A late charge may have another amount; its refund tells which.
                select captured_at as at, 'PAYMENT' as kind, payment.order_id,
                       coalesce(refund.amount + refunded, payment.amount) as amount
                from payment
                left join refund on refund.id = payment.order_id
                union all
                select at, kind, order_id, -amount
                from returned_money) as movement
            join payment using (order_id)
            where at >= :start and at < :end and movement.amount <> 0 and test = :test
            """;

    private final JdbcClient jdbc;
    private final PaymentMode mode;

    MoneyMovements(JdbcClient jdbc, PaymentMode mode) {
        this.jdbc = jdbc;
        this.mode = mode;
    }

    /// Returns the movements of these days, ordered by time.
    List<Movement> in(Days days) {
        return select(
                        "at, kind, movement.amount, order_id, reference",
                        "order by at, order_id",
                        days)
                .query((row, _) ->
                        new Movement(
                                instant(row, "at"),
                                Kind.valueOf(row.getString("kind")),
                                row.getLong("amount"),
                                new OrderId(row.getObject("order_id", UUID.class)),
                                row.getString("reference")))
                .list();
    }

    public Sales sales(Days days) {
        return select(
                        """
                        count(*) filter (where kind = 'PAYMENT') as orders,
                        coalesce(sum(movement.amount) filter (where kind = 'PAYMENT'), 0) as paid,
                        coalesce(-sum(movement.amount) filter (where kind <> 'PAYMENT'), 0) as back
                        """,
                        "",
                        days)
                .query((row, _) ->
                        new Sales(row.getLong("orders"), row.getLong("paid"), row.getLong("back")))
                .single();
    }

    private JdbcClient.StatementSpec select(String columns, String order, Days days) {
        return jdbc.sql("select " + columns + " " + MOVEMENTS + order)
                .param("start", utc(Objects.requireNonNull(days.start())))
                .param("end", utc(Objects.requireNonNull(days.end())))
                .param("test", mode.test());
    }

    /// The sums of the statement, in minor units.
    ///
    /// @param orders that were paid
    /// @param returned by refunds and chargebacks, also of earlier payments
    public record Sales(long orders, long paid, long returned) {}

    /// @param amount in minor units; negative if the money left the shop
    /// @param reference the provider's own id of the payment
    record Movement(
            Instant at, Kind kind, long amount, OrderId orderId, @Nullable String reference) {}

    enum Kind {
        PAYMENT,
        /// The provider has confirmed a refund. The amount is positive if the customer's bank sent
        /// the refund back.
        REFUND,
        /// Staff paid the refund in another way, so it is not in the provider's ledger.
        REFUND_BY_STAFF,
        /// A dispute was lost. It is listed on the day on which the shop learnt of the decision.
        CHARGEBACK
    }
}
