package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.Refusals.heldFor;
import static com.winemall.order.orders.core.Refusals.refusedFor;
import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.BAROLO;
import static com.winemall.order.orders.core.StoredOrder.BY_CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.PARCEL;
import static com.winemall.order.orders.core.StoredOrder.TOTAL;
import static com.winemall.order.orders.core.StoredOrder.WON;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.dispute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.actions.Obstacle;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundResponse;
import com.winemall.order.orders.core.payments.PaymentProvider.Refunded;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome.Done;
import com.winemall.order.orders.core.rules.RepairRules.KeepOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RepairRulesTest {

    @Test
    void after_a_data_loss_an_order_that_waits_in_a_store_is_not_handed_over() {
        var it = anOrder().paid().then(order -> order.pickup().ready(null, "123456"));

        it.isShippingStopped = true;

        it.then(order ->
                assertThat(order.pickup().collect("123456", StoredOrder.CUSTOMER, "Choi"))
                        .satisfies(refusedFor(Obstacle.SHIPPING_STOPPED)));
        assertThat(it.order.status()).isEqualTo(OrderStatus.READY);
    }

    @Test
    void a_short_order_is_not_sent_also_after_a_doubt_has_ended() {
        var it = inDoubt(anOrder().paid(), true).then(order -> order.holds().setShort(true));

        assertThat(ship(inDoubt(it, false))).satisfies(heldFor(FulfilmentHold.SHORT));
        assertThat(ship(it.then(order -> order.holds().setShort(false)))).isInstanceOf(Done.class);
    }

    @Test
    void an_order_in_doubt_is_neither_sent_nor_refunded_until_the_doubt_ends() {
        var it = inDoubt(anOrder().paid(), true);

        assertThat(ship(it)).satisfies(heldFor(FulfilmentHold.IN_DOUBT));
        assertThat(it.refund(BAROLO, 1, true)).isInstanceOf(AdjustOrder.Outcome.NotPossible.class);
        assertThat(it.cancel(BY_CUSTOMER, BAROLO, 1))
                .isInstanceOf(AdjustOrder.Outcome.NotPossible.class);
        assertThat(ship(inDoubt(it, false))).isInstanceOf(Done.class);
    }

    @Test
    void the_doubt_and_other_holds_do_not_end_each_other() {
        var it = inDoubt(anOrder().paid(), true).disputed(dispute(DisputeStatus.OPEN));

        assertThat(it.disputed(dispute(DisputeStatus.CLOSED)).order.hold())
                .isEqualTo(FulfilmentHold.IN_DOUBT);
        it.then(locked -> locked.holds().holdForReview());
        assertThat(inDoubt(it, false).order.hold()).isEqualTo(FulfilmentHold.REVIEW);
        assertThat(it.then(locked -> locked.holds().endReview()).order.hold()).isNull();
    }

    @Test
    void an_order_is_kept_only_if_the_provider_has_its_money() {
        assertThat(keepOption(anOrder().paid(), taken(0))).isEqualTo(KeepOption.AS_IT_IS);
        assertThat(keepOption(anOrder().paid(), taken(500))).isEqualTo(KeepOption.RECORD_REFUND);
        assertThat(keepOption(anOrder().paid(), taken(TOTAL))).isEqualTo(KeepOption.NOT_POSSIBLE);
        assertThat(keepOption(anOrder().paid(), null)).isEqualTo(KeepOption.NOT_POSSIBLE);
        assertThat(keepOption(anOrder().delivered(), taken(TOTAL)))
                .isEqualTo(KeepOption.RECORD_REFUND);
        assertThat(keepOption(anOrder().paymentRequested(), taken(500)))
                .isEqualTo(KeepOption.NOT_POSSIBLE);
        assertThat(keepOption(anOrder().paid().cancelled(), taken(0)))
                .isEqualTo(KeepOption.NOT_POSSIBLE);
    }

    @Test
    void a_payment_that_only_the_provider_knows_makes_the_order_paid() {
        for (var it :
                List.of(anOrder().paymentRequested(), anOrder().paying(), anOrder().authorized())) {
            it.then(locked -> locked.repairs().keep(taken(0), List.of(), true));

            assertThat(it.order.status()).isEqualTo(OrderStatus.PREPARING);
            assertThat(it.payment.status()).isEqualTo(PaymentStatus.CAPTURED);
            assertThat(it.payment.reference()).isEqualTo("pay_1");
            assertThat(it.event(OrderPaid.class).total()).isEqualTo(TOTAL);
            assertThat(it.batch.requestedPaymentSteps()).isEmpty();
        }
    }

    @Test
    void a_refund_that_only_the_provider_knows_is_recorded_without_a_call() {
        var it = inDoubt(anOrder().paid(), true);

        it.then(locked ->
                locked.repairs().keep(taken(19_750), List.of(new OrderLine(BAROLO, 1)), true));

        assertThat(it.order.bill().units()).isEqualTo(2);
        assertThat(it.payment.refunded()).isEqualTo(19_750);
        assertThat(it.refunds.values())
                .extracting(Refund::state)
                .containsExactly(RefundState.REFUNDED);
        assertThat(it.batch.events()).hasAtLeastOneElementOfType(OrderRefunded.class);
        assertThat(it.batch.requestedRefunds()).isEmpty();
    }

    @Test
    void ending_an_order_returns_money_that_it_knows_nothing_of() {
        for (var it :
                List.of(
                        anOrder(),
                        anOrder().paymentRequested(),
                        anOrder().paymentRequested().due())) {
            it.then(locked -> locked.repairs().end(taken(0), "Sorry."));

            assertThat(it.order.status().isEnded()).isTrue();
            assertThat(it.batch.requestedPaymentSteps())
                    .extracting(Payment::status, Payment::reference)
                    .containsExactly(tuple(PaymentStatus.RETURNING, "pay_1"));
        }
    }

    @Test
    void an_order_that_has_left_the_shop_is_not_ended() {
        var it = anOrder().delivered();

        boolean isEnded = it.change(locked -> locked.repairs().end(taken(0), "Sorry."));

        assertThat(isEnded).isFalse();
        it.assertUnchanged();
    }

    @Test
    void a_partial_refund_may_be_paid_already_if_the_provider_has_one_that_the_shop_lacks() {
        var it = anOrder().paid();
        it.refund(BAROLO, 1, true);
        it.refund(ALMAVIVA, 1, true);
        var refunds = List.copyOf(it.refunds.values());
        var first = refunds.getFirst();
        var second = refunds.getLast();
        var ofLost = taken(first.amount(), Map.of("lost", new Refunded()));
        var ofFirst = taken(first.amount(), Map.of(first.id().toString(), new Refunded()));

        assertThat(first.mayBePaidAlready(ofLost, refunds)).isTrue();
        assertThat(first.retried(it.now).mayBePaidAlready(ofLost, refunds)).isFalse();
        assertThat(second.mayBePaidAlready(ofFirst, refunds)).isFalse();
        assertThat(
                        second.mayBePaidAlready(
                                ofLost, List.of(first.settled("", "Choi", it.now), second)))
                .isFalse();
    }

    /// Other services have seen versions that the database has lost, and would ignore lower ones.
    @Test
    void each_repair_skips_the_versions_that_may_be_lost() {
        var unpaid = anOrder().paymentRequested();
        var refunded = anOrder().paid();
        var ended = anOrder().paid();
        long before = ended.order.version();

        assertThat(keep(unpaid, taken(0))).isTrue();
        assertThat(keep(refunded, taken(500))).isTrue();
        assertThat(ended.<Boolean>change(it -> it.repairs().end(taken(0), "Sorry."))).isTrue();

        assertThat(List.of(unpaid, refunded, ended))
                .allSatisfy(it -> assertThat(it.order.version()).isGreaterThan(before + 10));
    }

    @Test
    void an_order_is_not_kept_if_a_lost_refund_has_taken_all_its_bottles() {
        var it = anOrder().paid();

        assertThat(keep(it, taken(500), new OrderLine(ALMAVIVA, 2), new OrderLine(BAROLO, 1)))
                .isFalse();

        it.assertUnchanged();
    }

    @Test
    void a_refund_that_the_shop_has_recorded_is_not_recorded_again() {
        var it = anOrder().paid();
        keep(it, taken(500));

        assertThat(keepOption(it, taken(500))).isEqualTo(KeepOption.AS_IT_IS);
        keep(it, taken(800));

        assertThat(it.refunds.values()).extracting(Refund::amount).containsExactly(500L, 300L);
    }

    @Test
    void ending_an_order_returns_no_money_that_the_provider_has_returned_already() {
        var it = anOrder().paymentRequested();

        it.then(locked -> locked.repairs().end(taken(TOTAL), "Sorry."));

        assertThat(it.order.status().isEnded()).isTrue();
        assertThat(it.batch.requestedPaymentSteps()).isEmpty();
    }

    @Test
    void keeping_changes_neither_a_sound_order_nor_one_without_money() {
        var it = anOrder().paid();

        it.then(order -> assertThat(order.repairs().keep(taken(0), List.of(), false)).isTrue());
        it.assertUnchanged();
        it.then(order -> assertThat(order.repairs().keep(null, List.of(), false)).isFalse());
        it.assertUnchanged();
    }

    private static boolean keep(StoredOrder order, Intent intent, OrderLine... refunded) {
        return order.change(it -> it.repairs().keep(intent, List.of(refunded), true));
    }

    private static StoredOrder inDoubt(StoredOrder order, boolean inDoubt) {
        return order.then(it -> it.holds().setInDoubt(inDoubt));
    }

    private static FulfilmentRules.Outcome ship(StoredOrder order) {
        return order.change(it -> it.box().ship(PARCEL));
    }

    private static KeepOption keepOption(StoredOrder order, Intent intent) {
        return order.change(it -> it.repairs().keepOption(intent));
    }

    private static Intent taken(long refunded) {
        return taken(refunded, Map.of());
    }

    private static Intent taken(long refunded, Map<String, RefundResponse> refunds) {
        return new Intent(
                refunded == TOTAL ? IntentStatus.RETURNED : IntentStatus.CAPTURED,
                1,
                "pay_1",
                TOTAL,
                refunded,
                WON,
                refunds,
                List.of());
    }
}
