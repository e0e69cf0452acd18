package com.winemall.order.orders.core.payments;

import static com.winemall.order.orders.core.StoredOrder.ALMAVIVA;
import static com.winemall.order.orders.core.StoredOrder.BAROLO;
import static com.winemall.order.orders.core.StoredOrder.DUE;
import static com.winemall.order.orders.core.StoredOrder.ID;
import static com.winemall.order.orders.core.StoredOrder.NOON;
import static com.winemall.order.orders.core.StoredOrder.TOTAL;
import static com.winemall.order.orders.core.StoredOrder.WON;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.completed;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorized;
import com.winemall.order.orders.core.payments.PaymentProvider.AutoCaptured;
import com.winemall.order.orders.core.payments.PaymentProvider.Captured;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.payments.PaymentProvider.NotProcessed;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundDue;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundFailed;
import com.winemall.order.orders.core.payments.PaymentProvider.Refunded;
import com.winemall.order.orders.core.payments.PaymentProvider.Rejected;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.order.orders.core.payments.PaymentProvider.Voided;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.RefundSteps;
import com.winemall.order.providers.InMemoryPaymentProvider;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PaymentStepsTest {

    private final InMemoryPaymentProvider provider = new InMemoryPaymentProvider();
    private final StoredOrder it = anOrder().paymentRequested();

    @Test
    void a_lost_response_is_looked_up_and_charges_once() {
        assertThat(steps().authorizeOrRecover(start("tok_lost_reply")))
                .isEqualTo(new Authorized("pay_1"));
        assertThat(provider.callsAbout(ID)).containsExactly(ID + "/authorization/1");
    }

    @Test
    void after_a_crash_a_payment_that_the_provider_has_declined_is_not_sent_again() {
        steps().authorizeOrRecover(start("tok_declined"));

        assertThat(steps().next(it.payment)).isInstanceOf(Declined.class);
        assertThat(provider.callsAbout(ID)).hasSize(1);
    }

    @Test
    void after_a_crash_a_payment_that_the_provider_has_not_seen_is_sent_until_the_deadline() {
        var payment = start("tok_ok");

        it.at(DUE);
        assertThat(steps().next(payment)).isInstanceOf(NotProcessed.class);
        it.at(DUE.minusMillis(1));
        assertThat(steps().next(payment)).isEqualTo(new Authorized("pay_1"));
    }

    @Test
    void a_rate_limit_ends_an_attempt_only_while_the_customer_can_retry_it() {
        var payment = start("tok_rate_limited");

        assertThat(steps().authorizeOrRecover(payment)).isEqualTo(NotProcessed.RATE_LIMITED);
        assertThat(steps().next(payment)).isInstanceOf(Unknown.class);
    }

    @Test
    void an_attempt_is_not_declined_if_an_earlier_one_has_paid() {
        it.afterResponse(steps().authorizeOrRecover(start("tok_declined")));
        provider.chargeLate(ID, TOTAL);

        assertThat(steps().authorizeOrRecover(start("tok_ok")))
                .isEqualTo(new AutoCaptured("pay_1"));
    }

    @Test
    void money_that_was_charged_at_once_is_not_captured_and_is_refunded() {
        provider.chargesAtOnce(true);
        it.afterResponse(steps().authorizeOrRecover(start("tok_ok"))).committed();

        assertThat(steps().next(it.payment)).isEqualTo(new Captured());
        assertThat(steps().next(it.afterResponse(new Captured()).cancelled().payment))
                .isEqualTo(new RefundDue(TOTAL));
        assertThat(provider.callsAbout(ID)).hasSize(1);
    }

    @Test
    void what_was_captured_without_our_knowledge_is_refunded_whatever_its_amount() {
        it.afterResponse(steps().authorizeOrRecover(start("tok_declined"))).cancelled();
        provider.chargeLate(ID, 500);

        assertThat(steps().next(it.payment)).isEqualTo(new RefundDue(500));
    }

    @Test
    void a_free_order_and_a_test_payment_from_before_need_no_provider() {
        var free = anOrder().after(completed(2, 80_000, 0));
        free.afterResponse(steps().next(free.payment));
        it.mode = new PaymentMode("KRW", true);
        it.authorized();

        for (var order : List.of(free, it)) {
            order.afterResponse(steps().next(order.committed().payment));
            assertThat(order.order.status()).isEqualTo(OrderStatus.PREPARING);
            assertThat(steps().next(order.cancelled().payment)).isEqualTo(new Voided());
        }
        assertThat(provider.callsAbout(ID)).isEmpty();
    }

    @Test
    void a_refund_that_the_provider_has_is_not_requested_again() {
        var refund = refundOfCancelledOrder();

        assertThat(refundSteps().next(refund, it.payment, () -> List.of(refund), false))
                .isEqualTo(new Refunded());
        assertThat(refundSteps().next(refund, it.payment, () -> List.of(refund), false))
                .isEqualTo(new Refunded());

        assertThat(provider.callsAbout(ID)).containsExactly(ID + "/refund/rest");
    }

    @Test
    void a_refund_of_a_payment_that_the_provider_does_not_know_fails_unless_it_was_confirmed() {
        var refund = refundOfCancelledOrder();
        var confirmed = refund.after(new Refunded(), StoredOrder.PAYMENTS, NOON);
        provider.remove(ID);

        assertThat(refundSteps().next(refund, it.payment, () -> List.of(refund), false))
                .isInstanceOf(RefundFailed.class);
        assertThat(refundSteps().next(confirmed, it.payment, () -> List.of(confirmed), false))
                .isEqualTo(new Refunded());
    }

    @Test
    void a_test_payment_or_one_that_was_closed_pays_no_order() {
        var payment = start("tok_ok");
        provider.chargeLate(ID, TOTAL);
        provider.paysIn(ID, new PaymentMode("KRW", true));
        assertThat(steps().next(payment))
                .isEqualTo(new Rejected("this shop takes no test payments"));

        provider.refundByHand(ID);
        assertThat(steps().next(payment)).isEqualTo(new Rejected("the payment was closed"));
    }

    @Test
    void no_money_is_reserved_under_an_id_that_could_not_be_stored() {
        provider.opensAs("pi_1");
        var over = start("tok_ok");
        it.afterResponse(new Declined("no"));
        var current = start("tok_ok");

        assertThat(steps().authorizeOrRecover(over)).isInstanceOf(NotProcessed.class);
        assertThat(steps().authorizeOrRecover(current)).isInstanceOf(Authorized.class);
        assertThat(provider.callsAbout(ID)).containsExactly(ID + "/authorization/2");
    }

    @Test
    void a_card_token_does_not_appear_in_logs() {
        assertThat(start("tok_ok").toString()).contains("secret").doesNotContain("tok_ok");
    }

    @Test
    void a_test_payment_from_before_is_refunded_without_the_provider() {
        it.mode = new PaymentMode("KRW", true);
        var refund = refundOfCancelledOrder();

        assertThat(refundSteps().next(refund, it.payment, () -> List.of(refund), false))
                .isEqualTo(new Refunded());
        assertThat(provider.callsAbout(ID)).isEmpty();
    }

    @Test
    void a_payment_that_staff_have_refunded_at_the_provider_is_not_refunded_again() {
        var refund = refundOfCancelledOrder();
        provider.refundByHand(ID);

        assertThat(refundSteps().next(refund, it.payment, () -> List.of(refund), false))
                .isEqualTo(new Refunded());
        assertThat(provider.callsAbout(ID)).isEmpty();
    }

    @Test
    void a_partial_refund_fails_if_the_provider_has_one_that_the_shop_lacks() {
        var waiting = firstOfTwoRefundsWhoseSecondIsPaid();

        assertThat(refundSteps().next(waiting, it.payment, () -> List.of(waiting), false))
                .isEqualTo(new RefundFailed(RefundSteps.MAY_BE_PAID));
        assertThat(provider.callsAbout(ID)).hasSize(1);
    }

    @Test
    void a_partial_refund_is_retried_if_another_one_was_made_during_its_lookup() {
        var waiting = firstOfTwoRefundsWhoseSecondIsPaid();
        var readings = List.of(List.of(waiting), it.refunds.values()).iterator();

        assertThat(refundSteps().next(waiting, it.payment, readings::next, false))
                .isInstanceOf(Unknown.class);
        assertThat(provider.callsAbout(ID)).hasSize(1);
        assertThat(refundSteps().next(waiting, it.payment, it.refunds::values, false))
                .isEqualTo(new Refunded());
        assertThat(provider.callsAbout(ID)).hasSize(2);
    }

    private Refund firstOfTwoRefundsWhoseSecondIsPaid() {
        provider.chargeLate(ID, TOTAL);
        it.paid().refund(BAROLO, 1, true);
        it.refund(ALMAVIVA, 1, true);
        var refunds = List.copyOf(it.refunds.values());
        assertThat(refundSteps().next(refunds.getLast(), it.payment, () -> refunds, false))
                .isEqualTo(new Refunded());
        return refunds.getFirst();
    }

    private Refund refundOfCancelledOrder() {
        provider.chargeLate(ID, TOTAL);
        return it.paid()
                .cancelled()
                .afterResponse(new RefundDue(TOTAL))
                .batch
                .requestedRefunds()
                .getFirst();
    }

    private Payment start(String token) {
        return it.change(locked -> locked.payment().start(new PaymentToken(token))).orElseThrow();
    }

    private RefundSteps refundSteps() {
        return new RefundSteps(provider, WON, (_, reported) -> reported);
    }

    private PaymentSteps steps() {
        var attempts =
                new PaymentSteps.StoredPayments() {
                    @Override
                    public Optional<Payment> find(OrderId order) {
                        return Optional.of(it.payment);
                    }

                    @Override
                    public boolean storeReference(Charge charge) {
                        return charge.attempt() == it.payment.attempt();
                    }
                };
        return new PaymentSteps(provider, attempts, WON, () -> it.now);
    }
}
