package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.StoredOrder.ID;
import static com.winemall.order.orders.core.StoredOrder.TOTAL;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.dispute;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundDue;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundFailed;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundPending;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundResponse;
import com.winemall.order.orders.core.payments.PaymentProvider.Refunded;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.order.orders.core.refunds.ReturnedMoney;
import com.winemall.order.orders.core.refunds.ReturnedMoney.Kind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RefundRulesTest {

    private final StoredOrder it = anOrder();

    @Test
    void the_customer_is_notified_once_and_staff_are_notified_of_a_later_failure() {
        var submitted = requested();
        respond(new Refunded());
        assertThat(it.event(OrderRefunded.class).amount()).isEqualTo(TOTAL);
        assertThat(it.event(OrderRefunded.class).inFull()).isTrue();
        assertThat(it.batch.ordersToNotifyAbout()).hasSize(1);
        assertThat(respond(new Refunded()).batch.events()).isEmpty();
        it.then(locked -> locked.refunds().applyResponse(submitted, new RefundPending()))
                .assertUnchanged();

        respond(new RefundFailed("card closed"));

        assertThat(it.event(OrderEvent.RefundFailed.class).wasConfirmed()).isTrue();
    }

    @Test
    void the_ledger_reverses_a_refund_that_fails_later_and_has_what_staff_pay_instead() {
        requested();

        assertThat(respond(new RefundPending()).batch.refundLedgerEntries()).isEmpty();
        assertThat(respond(new Refunded()).batch.refundLedgerEntries())
                .containsExactly(new ReturnedMoney(it.now, ID, Kind.REFUND, TOTAL));
        assertThat(respond(new Refunded()).batch.refundLedgerEntries()).isEmpty();
        assertThat(respond(new RefundFailed("card closed")).batch.refundLedgerEntries())
                .containsExactly(new ReturnedMoney(it.now, ID, Kind.REFUND, -TOTAL));
        settle();
        assertThat(it.batch.refundLedgerEntries())
                .containsExactly(new ReturnedMoney(it.now, ID, Kind.REFUND_BY_STAFF, TOTAL));
    }

    @Test
    void the_event_names_the_wines_that_are_refunded_and_those_that_stay() {
        var request =
                new AdjustOrder(
                        List.of(new OrderLine(StoredOrder.ALMAVIVA, 1)), null, "cork", null, false);
        var submitted =
                it.delivered()
                        .then(locked -> locked.adjustments().refund(request))
                        .batch
                        .requestedRefunds()
                        .getFirst();

        var event =
                it.then(locked -> locked.refunds().applyResponse(submitted, new Refunded()))
                        .event(OrderRefunded.class);

        var almaviva =
                new PricedLine(StoredOrder.ALMAVIVA, LocalizedText.of("Almaviva"), 30_000, 1);
        assertThat(event.removed()).containsExactly(almaviva);
        assertThat(event.kept())
                .containsExactly(
                        almaviva,
                        new PricedLine(StoredOrder.BAROLO, LocalizedText.of("Barolo"), 20_000, 1));
    }

    @Test
    void the_refund_of_a_cancelled_order_is_for_all_its_wines() {
        requested();

        var event = respond(new Refunded()).event(OrderRefunded.class);

        assertThat(event.removed())
                .extracting(line -> line.title().en())
                .containsExactly("Almaviva", "Barolo");
        assertThat(event.kept()).isEmpty();
    }

    @Test
    void staff_retry_or_settle_only_a_refund_that_has_failed() {
        requested();
        assertThat(retry()).isEmpty();
        assertThat(settle()).isEmpty();

        assertThat(
                        respond(new RefundFailed("no"))
                                .event(OrderEvent.RefundFailed.class)
                                .wasConfirmed())
                .isFalse();
        assertThat(retry()).map(Refund::attempt).contains(2);
        respond(new RefundFailed("no"));
        assertThat(settle()).map(Refund::state).contains(RefundState.SETTLED);
        assertThat(it.event(OrderRefunded.class).settlement()).isEqualTo("Cash");
    }

    @Test
    void the_refund_that_leaves_nothing_of_the_payment_says_so() {
        it.paid();

        assertThat(refunded(TOTAL - 1).inFull()).isFalse();
        assertThat(refunded(1).inFull()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_refund_cannot_be_settled_during_a_dispute(boolean isTestPayment) {
        it.mode = new PaymentMode("KRW", isTestPayment);
        requested();
        respond(new RefundFailed("no"));

        it.disputed(dispute(DisputeStatus.OPEN));
        assertThat(settle()).isEmpty();
        it.disputed(dispute(DisputeStatus.CLOSED));
        assertThat(settle()).isPresent();
    }

    private Refund requested() {
        return it.paid()
                .cancelled()
                .afterResponse(new RefundDue(TOTAL))
                .batch
                .requestedRefunds()
                .getFirst();
    }

    private OrderRefunded refunded(long amount) {
        var request = new AdjustOrder(List.of(), amount, "goodwill", null, false);
        var submitted =
                it.then(locked -> locked.adjustments().refund(request))
                        .batch
                        .requestedRefunds()
                        .getFirst();
        return it.then(locked -> locked.refunds().applyResponse(submitted, new Refunded()))
                .event(OrderRefunded.class);
    }

    private StoredOrder respond(RefundResponse response) {
        return it.then(
                locked -> locked.refunds().applyResponse(it.refunds.get(ID.value()), response));
    }

    private Optional<Refund> retry() {
        return it.change(locked -> locked.refunds().retry(ID.value()));
    }

    private Optional<Refund> settle() {
        return it.change(locked -> locked.refunds().settle(ID.value(), "Cash", "Lee"));
    }
}
