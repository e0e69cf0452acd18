package com.winemall.order.backoffice.today;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.order.OrderServiceTest;
import com.winemall.order.backoffice.statement.MoneyMovementRepository;
import com.winemall.order.backoffice.statement.MoneyMovementRepository.Sales;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.settings.CurrentSettings;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/// Each test sees one snapshot of the database, and its rows are rolled back.
@OrderServiceTest
class TodayIT {

    /// 2 March has begun in Seoul.
    private static final Instant NOW = Instant.parse("2001-03-01T15:30:00Z");

    private final JdbcClient jdbc;
    private final Supplier<PaymentMode> mode;
    private final TodayController controller;
    private final TransactionTemplate transaction;

    TodayIT(
            JdbcClient jdbc,
            Supplier<PaymentMode> mode,
            MoneyMovementRepository money,
            WorkloadRepository workload,
            CurrentSettings settings,
            PlatformTransactionManager transactions) {
        this.jdbc = jdbc;
        this.mode = mode;
        controller =
                new TodayController(money, workload, settings, Clock.fixed(NOW, ZoneOffset.UTC));
        transaction = new TransactionTemplate(transactions);
        transaction.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
    }

    @Test
    void the_day_begins_at_midnight_in_the_shops_zone() {
        transaction.executeWithoutResult(status -> {
            status.setRollbackOnly();
            var yesterdays = paid(10_000, "2001-03-01T14:59:59Z");
            paid(20_000, "2001-03-01T15:00:00Z");
            paid(40_000, "2001-03-01T15:20:00Z");
            jdbc.sql(
                            "insert into returned_money (at, order_id, kind, amount) values ('2001-03-01T15:10:00Z', ?, 'REFUND', 3000)")
                    .param(yesterdays)
                    .update();

            var today = controller.find();

            assertThat(today.day()).isEqualTo(LocalDate.of(2001, 3, 2));
            assertThat(today.sales()).isEqualTo(new Sales(2, 60_000, 3_000));
            assertThat(today.yesterday()).isEqualTo(new Sales(1, 10_000, 0));
        });
    }

    @Test
    void an_order_that_is_packed_or_on_hold_is_not_to_be_packed() {
        transaction.executeWithoutResult(status -> {
            status.setRollbackOnly();
            var before = controller.find().inShop();
            for (var hold : FulfilmentHold.values()) {
                change(paid(10_000, "2001-02-01T00:00:00Z"), assignmentOf(hold));
            }
            change(paid(10_000, "2001-02-02T00:00:00Z"), "packed_at = now()");
            change(paid(10_000, "2001-02-03T00:00:00Z"), "status = 'READY', pickup = '{}'");
            paid(10_000, "2001-02-04T00:00:00Z");
            paid(10_000, "2001-02-05T00:00:00Z");

            assertThat(controller.find().inShop())
                    .isEqualTo(
                            new WorkloadRepository.PaidOrders(
                                    before.toPack() + 2,
                                    Instant.parse("2001-02-04T00:00:00Z"),
                                    before.packed() + 1,
                                    before.ready() + 1,
                                    // A postponed order needs no decision.
                                    before.onHold() + FulfilmentHold.values().length - 1));
        });
    }

    /// The switch is exhaustive, so a new hold fails the build until the query counts it.
    private static String assignmentOf(FulfilmentHold hold) {
        return switch (hold) {
            case TEST_PAYMENT, DISPUTE, CHARGEBACK -> "payment_hold = '" + hold + "'";
            case REVIEW -> "held_for_review = true";
            case BLOCKED_MAILBOX -> "held_for_blocked_mailbox = true";
            case IN_DOUBT -> "in_doubt = true";
            case SHORT -> "is_short = true";
            case WITHDRAWAL -> "held_for_withdrawal = true";
            case REDIRECTED -> "held_for_redirection = true";
            case UNPAID -> "money_balance = -1";
            case POSTPONED -> "postponed_until = now() + interval '1 day'";
        };
    }

    private void change(UUID order, String change) {
        jdbc.sql("update customer_order set " + change + " where id = ?").param(order).update();
    }

    private UUID paid(long amount, String at) {
        var id = UUID.randomUUID();
        jdbc.sql(
                        """
                        with placed as (
                            insert into customer_order (id, customer_id, status, lines,
                                when_out_of_stock, wait_until, version, placed_at, updated_at,
                                delivery_rate, withdrawal_days)
                            values (:id, :id, 'PREPARING', '[]', 'CANCEL', now(), 1, now(), now(), '{"prices":[{"cost":0}]}', 7))
                        insert into payment (order_id, amount, status, attempt, authorize_until,
                            captured_at, updated_at, test)
                        values (:id, :amount, 'CAPTURED', 1, now(), :at::timestamptz, now(), :test)
                        """)
                .param("id", id)
                .param("amount", amount)
                .param("at", at)
                .param("test", mode.get().test())
                .update();
        return id;
    }
}
