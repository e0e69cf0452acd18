package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.StoredOrder.DUE;
import static com.winemall.order.orders.core.StoredOrder.NOON;
import static com.winemall.order.orders.core.StoredOrder.TOTAL;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.dispute;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.order.OrderEvent.PaymentChargedBack;
import com.winemall.contracts.order.OrderEvent.PaymentDisputed;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.Refunded;
import com.winemall.order.orders.core.refunds.ReturnedMoney;
import com.winemall.order.orders.core.refunds.ReturnedMoney.Kind;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisputeRulesTest {

    private final StoredOrder it = anOrder().paid();

    @ParameterizedTest
    @CsvSource({"CLOSED,", "LOST, CHARGEBACK"})
    void an_order_is_held_until_the_shop_has_won(DisputeStatus decision, FulfilmentHold hold) {
        assertThat(
                        it.disputed(dispute(DisputeStatus.OPEN))
                                .event(PaymentDisputed.class)
                                .respondBy())
                .isEqualTo(DUE);
        assertThat(it.order.hold()).isEqualTo(FulfilmentHold.DISPUTE);
        it.disputed(dispute(DisputeStatus.OPEN)).assertUnchanged();

        assertThat(it.disputed(dispute(decision)).batch.events())
                .noneMatch(PaymentDisputed.class::isInstance);
        assertThat(it.order.hold()).isEqualTo(hold);
    }

    @Test
    void
            staff_are_notified_again_of_a_new_deadline_or_a_reopened_dispute_and_not_of_another_amount() {
        it.disputed(dispute(DisputeStatus.CLOSED));

        assertThat(it.disputed(dispute(DisputeStatus.OPEN)).batch.events()).hasSize(1);
        assertThat(it.disputed(open(5_000, DUE)).batch.events()).isEmpty();
        assertThat(it.disputes.get("dp_1").dispute())
                .extracting(Dispute::amount, Dispute::openedAt)
                .containsExactly(5_000L, NOON);
        assertThat(it.disputed(open(5_000, DUE.plusSeconds(1))).batch.events()).hasSize(1);
    }

    @Test
    void the_ledger_has_a_chargeback_without_what_was_refunded_and_reverses_it_if_the_shop_wins() {
        it.refund(StoredOrder.BAROLO, 1, true);
        var refund = it.batch.requestedRefunds().getFirst();
        it.then(locked -> locked.refunds().applyResponse(refund, new Refunded()));
        assertThat(it.disputed(dispute(DisputeStatus.OPEN)).batch.refundLedgerEntries()).isEmpty();

        it.then(locked -> locked.disputes().decide(DisputeStatus.LOST, "Lee"));

        assertThat(it.batch.refundLedgerEntries())
                .containsExactly(new ReturnedMoney(NOON, StoredOrder.ID, Kind.CHARGEBACK, 59_250));
        assertThat(it.disputed(dispute(DisputeStatus.CLOSED)).batch.refundLedgerEntries())
                .containsExactly(new ReturnedMoney(NOON, StoredOrder.ID, Kind.CHARGEBACK, -59_250));
    }

    @ParameterizedTest
    @CsvSource({"5000", "59250"})
    void a_dispute_of_a_part_is_booked_with_its_amount_if_staff_record_its_loss(long amount) {
        it.refund(StoredOrder.BAROLO, 1, true);
        var refund = it.batch.requestedRefunds().getFirst();
        it.then(locked -> locked.refunds().applyResponse(refund, new Refunded()));
        it.disputed(open(amount, DUE));

        it.then(locked -> locked.disputes().decide(DisputeStatus.LOST, "Lee"));

        assertThat(it.batch.refundLedgerEntries())
                .containsExactly(new ReturnedMoney(NOON, StoredOrder.ID, Kind.CHARGEBACK, amount));
    }

    @Test
    void the_ledger_follows_a_lost_dispute_whose_amount_is_corrected() {
        it.disputed(open(5_000, DUE).with(DisputeStatus.LOST, NOON));

        it.disputed(open(7_000, DUE).with(DisputeStatus.LOST, NOON));

        assertThat(it.batch.events()).isEmpty();
        assertThat(it.batch.refundLedgerEntries())
                .containsExactly(new ReturnedMoney(NOON, StoredOrder.ID, Kind.CHARGEBACK, 2_000));
        assertThat(it.disputed(dispute(DisputeStatus.CLOSED)).batch.refundLedgerEntries())
                .containsExactly(new ReturnedMoney(NOON, StoredOrder.ID, Kind.CHARGEBACK, -7_000));
    }

    @Test
    void a_decision_of_staff_stays_while_the_provider_reports_none() {
        assertThat(
                        it.then(locked -> locked.disputes().opened())
                                .event(PaymentDisputed.class)
                                .amount())
                .isEqualTo(TOTAL);
        var open = it.disputes.get(Dispute.idAt(0)).dispute();

        assertThat(decide()).isTrue();

        it.disputed(open).assertUnchanged();
        it.then(locked -> locked.disputes().opened()).assertUnchanged();
        assertThat(decide()).isFalse();
        assertThat(it.disputed(open.with(DisputeStatus.LOST, NOON)).order.hold())
                .isEqualTo(FulfilmentHold.CHARGEBACK);
    }

    @Test
    void a_test_order_stays_on_hold_whatever_becomes_of_a_dispute() {
        var test = anOrder();
        test.mode = new PaymentMode("KRW", true);

        test.paid().disputed(dispute(DisputeStatus.OPEN)).disputed(dispute(DisputeStatus.CLOSED));

        assertThat(test.order.hold()).isEqualTo(FulfilmentHold.TEST_PAYMENT);
    }

    @ParameterizedTest
    @CsvSource({"79000, true", "5000, false"})
    void a_lost_dispute_is_published_once(long amount, boolean inFull) {
        var lost = open(amount, DUE).with(DisputeStatus.LOST, NOON);

        assertThat(it.disputed(lost).event(PaymentChargedBack.class))
                .extracting(PaymentChargedBack::amount, PaymentChargedBack::inFull)
                .containsExactly(amount, inFull);
        it.disputed(lost).assertUnchanged();
    }

    @Test
    void an_order_is_held_while_one_of_its_disputes_is_open() {
        it.then(locked -> locked.disputes().opened());

        it.disputed(dispute(DisputeStatus.OPEN)).event(PaymentDisputed.class);
        it.disputed(dispute(DisputeStatus.CLOSED));

        assertThat(it.disputes).containsOnlyKeys("dispute-1", "dp_1");
        assertThat(it.order.hold()).isEqualTo(FulfilmentHold.DISPUTE);
    }

    private boolean decide() {
        return it.change(locked -> locked.disputes().decide(DisputeStatus.CLOSED, "Lee"));
    }

    private static Dispute open(long amount, Instant respondBy) {
        return new Dispute("dp_1", DisputeStatus.OPEN, amount, "fraudulent", respondBy, DUE);
    }
}
