package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.StoredOrder.CARD;
import static com.winemall.order.orders.core.StoredOrder.CUSTOMER;
import static com.winemall.order.orders.core.StoredOrder.DUE;
import static com.winemall.order.orders.core.StoredOrder.ID;
import static com.winemall.order.orders.core.StoredOrder.NOON;
import static com.winemall.order.orders.core.StoredOrder.SEOUL;
import static com.winemall.order.orders.core.StoredOrder.STORE;
import static com.winemall.order.orders.core.StoredOrder.TOTAL;
import static com.winemall.order.orders.core.StoredOrder.WON;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.canceled;
import static com.winemall.order.orders.core.StoredOrder.completed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.order.OrderEvent.PaymentPageOpened;
import com.winemall.contracts.order.OrderEvent.PaymentTimedOut;
import com.winemall.contracts.order.Purchase;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PayOrder.Outcome;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentProvider.AmountMismatch;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorized;
import com.winemall.order.orders.core.payments.PaymentProvider.AutoCaptured;
import com.winemall.order.orders.core.payments.PaymentProvider.AwaitingStockCommit;
import com.winemall.order.orders.core.payments.PaymentProvider.CaptureRejected;
import com.winemall.order.orders.core.payments.PaymentProvider.Captured;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.ProviderResponse;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundDue;
import com.winemall.order.orders.core.payments.PaymentProvider.Rejected;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.order.orders.core.payments.PaymentProvider.Voided;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.settings.delivery.Tariff;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PaymentRulesTest {

    @Test
    void no_more_is_charged_than_the_customer_was_shown() {
        var it = anOrder().paymentRequested();
        long total = it.order.total();

        it.then(locked -> locked.payment().start(StoredOrder.CARD, total - 1)).assertUnchanged();
        assertThat(PaymentRules.totalIncreaseRejection(it.order, total - 1))
                .containsInstanceOf(Outcome.TotalIncreased.class);
        assertThat(PaymentRules.totalIncreaseRejection(it.order, total)).isEmpty();

        var payment = it.change(locked -> locked.payment().start(StoredOrder.CARD, total + 1));
        assertThat(payment.orElseThrow().amount()).isEqualTo(total);
    }

    @Test
    void money_that_was_taken_for_an_earlier_total_ends_the_order_and_is_refunded() {
        var it = anOrder().paying().afterResponse(new AmountMismatch());

        assertThat(it.order.status()).isEqualTo(OrderStatus.CANCELLED);
        assertThat(it.event(OrderCancelRequested.class).reason())
                .isEqualTo(CancelReason.AMOUNT_MISMATCH);
        assertThat(it.batch.requestedPaymentSteps())
                .extracting(Payment::status)
                .containsExactly(PaymentStatus.RETURNING);
        assertThat(it.afterResponse(new RefundDue(500)).refunds.values())
                .extracting(Refund::amount)
                .containsExactly(500L);
    }

    @Test
    void a_payment_that_the_bank_is_processing_is_awaited_for_a_minute_after_the_deadline() {
        var it = anOrder().paying().afterResponse(Unknown.PROCESSING);
        assertThat(it.order.status()).isEqualTo(OrderStatus.PAYING);

        it.at(DUE.plusSeconds(60)).afterResponse(Unknown.PROCESSING);

        assertThat(it.order.status()).isEqualTo(OrderStatus.TIMEOUT);
        assertThat(it.afterResponse(Unknown.PROCESSING).payment.status())
                .isEqualTo(PaymentStatus.RETURNING);
        assertThat(it.afterResponse(new RefundDue(TOTAL)).refunds.values())
                .extracting(Refund::amount)
                .containsExactly(TOTAL);
    }

    @Test
    void money_is_captured_only_after_the_stock_is_committed() {
        var it = anOrder(Fulfilment.pickup(STORE.id())).authorized();
        assertThat(it.batch.events()).containsExactly(new PaymentAuthorized(ID, 4, NOON));
        assertThat(it.batch.requestedPaymentSteps()).isEmpty();

        assertThat(it.committed().batch.requestedPaymentSteps())
                .extracting(Payment::status)
                .containsExactly(PaymentStatus.CAPTURING);
        assertThat(it.order.progress().dueAt()).isNull();
        it.committed().assertUnchanged();
        assertThat(it.after(new OrderStockCommitted(ID, 6, CUSTOMER)).batch.requestedPaymentSteps())
                .isEmpty();

        var purchase =
                new Purchase(
                        completed(2, 0, 0).lines(),
                        1_000,
                        null,
                        SEOUL,
                        SEOUL,
                        false,
                        null,
                        null,
                        null,
                        7,
                        null,
                        null,
                        null,
                        null);
        assertThat(it.afterResponse(new Captured()).batch.events())
                .containsExactly(new OrderPaid(ID, 5, CUSTOMER, 3, TOTAL, NOON, purchase));
        assertThat(it.batch.paid()).containsExactly(it.order);
        assertThat(it.order.hold()).isNull();
    }

    @Test
    void a_checkout_sets_the_address_and_the_terms_and_reports_that_the_customer_is_paying() {
        var it = anOrder().paymentRequested().at(NOON.plusSeconds(15));
        it.fulfilment =
                new FulfilmentSettings(
                        false, true, Duration.ZERO, List.of(), Tariff.flat(3_000, null, List.of()));

        var rejection =
                it.change(order -> order.payment().checkOut(StoredOrder.TO_ADDRESS, "v1", 18));

        assertThat(rejection).isEmpty();
        assertThat(it.order.status()).isEqualTo(OrderStatus.NOTPAYED);
        assertThat(it.order.total()).isEqualTo(TOTAL + 3_000);
        assertThat(it.order.checkout().termsVersion()).isEqualTo("v1");
        assertThat(it.event(PaymentPageOpened.class))
                .isEqualTo(new PaymentPageOpened(ID, 3, it.now, DUE));
    }

    @Test
    void a_checkout_sends_no_webhook_of_its_own() {
        var it = anOrder().paymentRequested();
        var pickup = Fulfilment.pickup(STORE.id());

        it.change(order -> order.payment().checkOut(pickup, "v1", 18));

        assertThat(it.order.fulfilment()).isEqualTo(pickup);
        assertThat(it.batch.ordersToNotifyAbout()).containsExactly(it.order);
        assertThat(it.batch.orderUpdatedEvents()).isEmpty();
    }

    @Test
    void the_first_confirmation_of_age_stays_with_the_order() {
        var it = anOrder().paymentRequested();
        var pickup = Fulfilment.pickup(STORE.id());

        it.change(order -> order.payment().checkOut(pickup, null, 18));
        it.change(order -> order.payment().checkOut(null, "v1", null));
        it.change(order -> order.payment().checkOut(null, null, 21));

        assertThat(it.order.checkout().confirmedAge()).isEqualTo(18);
    }

    @Test
    void a_rejected_checkout_changes_nothing() {
        var late = anOrder().paymentRequested().at(DUE);
        var tooCheap = anOrder().after(completed(2, 79_901, 3_000));

        for (var it : List.of(late, tooCheap, anOrder().paying())) {
            var rejection =
                    it.change(order ->
                            order.payment().checkOut(Fulfilment.pickup(STORE.id()), "v1", 18));

            assertThat(rejection).isPresent();
            it.assertUnchanged();
        }
    }

    @Test
    void a_paid_delivery_publishes_its_address_without_name_and_phone() {
        var it =
                anOrder(StoredOrder.TO_ADDRESS)
                        .authorized()
                        .committed()
                        .afterResponse(new Captured());

        assertThat(it.batch.events())
                .singleElement()
                .extracting("purchase.deliveryAddress")
                .isEqualTo("Seoul 04524");
    }

    @Test
    void a_payment_cannot_begin_at_the_deadline_or_twice_or_before_the_saga_has_decided() {
        var onlySent = anOrder().paymentRequested();
        onlySent.fulfilment =
                new FulfilmentSettings(
                        false, true, Duration.ZERO, List.of(), Tariff.flat(0, null, List.of()));

        assertThat(rejection(anOrder().paymentRequested().at(DUE)))
                .isInstanceOf(Outcome.DeadlinePassed.class);
        assertThat(rejection(anOrder().paymentRequested().due()))
                .isInstanceOf(Outcome.DeadlinePassed.class);
        assertThat(rejection(anOrder().paying())).isInstanceOf(Outcome.NotPayable.class);
        assertThat(rejection(anOrder())).isInstanceOf(Outcome.NotPayable.class);
        assertThat(rejection(onlySent)).isInstanceOf(Outcome.AddressMissing.class);
    }

    @Test
    void a_payment_that_began_in_time_counts_if_it_is_confirmed_after_the_deadline() {
        var it = anOrder().paymentRequested().at(DUE.minusMillis(1)).paying();

        it.at(DUE.plusSeconds(5)).afterResponse(new AutoCaptured("pay_1"));

        var event = it.event(PaymentAuthorized.class);
        assertThat(it.payment)
                .extracting(Payment::reference, Payment::capturedAt)
                .containsExactly("pay_1", it.now);
        it.afterResponse(new AwaitingStockCommit());
        assertThat(it.due().batch.events()).as("until the saga reacts").containsExactly(event);
    }

    @Test
    void the_orders_timer_takes_over_when_the_lease_of_an_authorised_payment_expires() {
        var it = anOrder().authorized();

        it.at(it.payment.dueAt()).afterResponse(new AwaitingStockCommit());

        assertThat(it.payment.dueAt()).isNull();
        assertThat(it.order.progress().dueAt())
                .isEqualTo(NOON.plus(StoredOrder.TIMES.outcomeTimeout()));
        assertThat(it.committed().payment.dueAt()).isEqualTo(it.now.plus(Payment.LEASE));
        assertThat(it.order.progress().dueAt()).isNull();
    }

    @Test
    void a_capture_renews_the_lease_only_if_little_of_it_is_left() {
        var prompt = anOrder().authorized().at(NOON.plusSeconds(9)).committed();
        var late = anOrder().authorized().at(NOON.plusSeconds(10)).committed();

        assertThat(prompt.payment.dueAt()).isEqualTo(NOON.plus(Payment.LEASE));
        assertThat(late.payment.dueAt()).isEqualTo(late.now.plus(Payment.LEASE));
    }

    @Test
    void money_charged_for_stock_that_is_lost_is_refunded() {
        var it = anOrder().paying().afterResponse(new AutoCaptured("pay_1"));

        it.after(canceled(6, CancelReason.STOCK_LOST));

        assertThat(it.batch.requestedPaymentSteps())
                .extracting(Payment::status)
                .containsExactly(PaymentStatus.RETURNING);
        assertThat(it.afterResponse(new RefundDue(TOTAL)).batch.requestedRefunds())
                .extracting(Refund::id, Refund::amount)
                .containsExactly(tuple(ID.value(), TOTAL));
        assertThat(it.payment.status()).isEqualTo(PaymentStatus.RETURNED);
    }

    @Test
    void a_declined_payment_may_be_tried_again_until_the_deadline() {
        for (var failure : List.<ProviderResponse>of(new Declined("no"), new Rejected("no"))) {
            var it = anOrder().paying().at(DUE.minusMillis(1)).afterResponse(failure);
            assertThat(it.order)
                    .extracting(Order::status, each -> each.progress().dueAt())
                    .containsExactly(OrderStatus.NOTPAYED, DUE);
            assertThat(it.paying().payment.attempt()).isEqualTo(2);

            assertThat(it.at(DUE).afterResponse(failure).batch.events())
                    .hasExactlyElementsOfTypes(PaymentTimedOut.class);
            assertThat(it.payment.status()).isEqualTo(PaymentStatus.RETURNING);
        }
    }

    @Test
    void a_response_to_an_earlier_attempt_changes_nothing() {
        var it = anOrder().paying();
        var first = it.payment;
        it.afterResponse(new Declined("no")).paying();

        boolean isApplied =
                it.change(locked -> locked.payment().applyResponse(first, new Authorized("pay_1")));

        assertThat(isApplied).isFalse();
        it.assertUnchanged();
        it.then(locked ->
                assertThat(locked.payment().applyResponse(it.payment, new Authorized(null)))
                        .isTrue());
    }

    @Test
    void a_provider_that_does_not_respond_is_retried_with_backoff() {
        var it = anOrder().paying();

        var delays =
                Stream.generate(() -> it.afterResponse(new Unknown("down")).payment.dueAt())
                        .limit(5)
                        .map(due -> Duration.between(NOON, due).toMillis());

        assertThat(delays).containsExactly(500L, 1_000L, 2_000L, 4_000L, 5_000L);
    }

    @Test
    void a_rejected_capture_ends_the_order() {
        var it = anOrder().authorized().committed().afterResponse(new CaptureRejected("expired"));

        assertThat(it.event(OrderCancelRequested.class).reason()).isEqualTo(CancelReason.OVERDUE);
        assertThat(it.payment)
                .extracting(Payment::status, Payment::lastError)
                .containsExactly(PaymentStatus.RETURNING, "expired");
    }

    @Test
    void a_free_order_begins_its_payment_at_once() {
        var it = anOrder().after(completed(2, 80_000, 0));

        assertThat(it.order.status()).isEqualTo(OrderStatus.PAYING);
        assertThat(it.batch.requestedPaymentSteps())
                .extracting(Payment::amount)
                .containsExactly(0L);
    }

    @Test
    void a_charge_that_we_never_confirmed_is_refunded_once_its_order_has_ended() {
        var it = anOrder().paymentRequested();
        assertThat(report(it, IntentStatus.CAPTURED)).isTrue();
        it.assertUnchanged();
        assertThat(report(it.due(), IntentStatus.AUTHORIZED)).isTrue();
        it.assertUnchanged();

        assertThat(report(it, IntentStatus.CAPTURED)).isTrue();

        assertThat(it.batch.requestedPaymentSteps())
                .extracting(Payment::status, Payment::amount)
                .containsExactly(tuple(PaymentStatus.RETURNING, TOTAL));
    }

    @Test
    void a_charge_that_arrives_during_the_release_has_to_be_reported_again_and_is_refunded_once() {
        var it = anOrder().paying().afterResponse(new Declined("no")).cancelled();
        assertThat(report(it, IntentStatus.CAPTURED)).isFalse();
        it.assertUnchanged();

        assertThat(report(it.afterResponse(new Voided()), IntentStatus.CAPTURED)).isTrue();

        assertThat(it.batch.requestedPaymentSteps())
                .extracting(Payment::status)
                .containsExactly(PaymentStatus.RETURNING);
        assertThat(report(it.afterResponse(new RefundDue(TOTAL)), IntentStatus.CAPTURED)).isTrue();
        it.assertUnchanged();
    }

    private static boolean report(StoredOrder it, IntentStatus intentStatus) {
        var intent = new Intent(intentStatus, 1, "pay_1", TOTAL, 0, WON, Map.of(), List.of());
        return it.change(locked -> locked.payment().applyProviderRecord(intent));
    }

    private static Outcome rejection(StoredOrder it) {
        it.then(locked -> locked.payment().start(CARD)).assertUnchanged();
        return PaymentRules.rejection(it.order, it.fulfilment, it.now).orElseThrow();
    }
}
