package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.StoredOrder.CARD;
import static com.winemall.order.orders.core.StoredOrder.DUE;
import static com.winemall.order.orders.core.StoredOrder.NOON;
import static com.winemall.order.orders.core.StoredOrder.TIMES_TO_PAY;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static com.winemall.order.orders.core.StoredOrder.day;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.contracts.order.OrderEvent.PaymentRequestRevised;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.payments.PaymentProvider.NotProcessed;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LostTimeRulesTest {

    private static final NotProcessed REFUSED = new NotProcessed("unavailable");
    private static final Duration UNATTENDED = TIMES_TO_PAY.unattendedPaymentWindow();

    private final StoredOrder it = anOrder();

    @Test
    void a_refusal_with_enough_time_left_moves_nothing() {
        it.paying().at(NOON.plusSeconds(60)).afterResponse(REFUSED);

        assertThat(deadline()).isEqualTo(DUE);
    }

    @Test
    void a_customer_who_is_refused_at_the_deadline_is_told_of_three_more_minutes() {
        it.paying().at(DUE.plusSeconds(5)).afterResponse(REFUSED);

        assertThat(it.order.status()).isEqualTo(OrderStatus.NOTPAYED);
        assertThat(it.order.deadline().hasLostTime()).isTrue();
        assertThat(it.event(PaymentExtended.class).paymentDueAt()).isEqualTo(DUE.plusSeconds(185));
        assertThat((PaymentRequestRevised) it.batch.events().getLast())
                .extracting(PaymentRequestRevised::paymentDueAt, PaymentRequestRevised::afterOutage)
                .containsExactly(DUE.plusSeconds(185), true);
    }

    @Test
    void a_customer_who_had_to_wait_for_a_decline_can_try_another_card() {
        it.paying()
                .afterResponse(new Unknown("timeout"))
                .at(day(1))
                .afterResponse(new Declined("no"));

        assertThat(it.paid().order.status()).isEqualTo(OrderStatus.PREPARING);
    }

    @Test
    void provoked_refusals_hold_a_bottle_for_an_hour_and_count_as_a_lapse() {
        it.paymentRequested();

        while (it.order.status() == OrderStatus.NOTPAYED) {
            it.at(deadline().minusSeconds(1)).paying().at(deadline()).afterResponse(REFUSED);
        }

        assertThat(it.now).isEqualTo(DUE.plus(Duration.ofHours(1)));
        assertThat(it.order.progress().reason()).isEqualTo(CancelReason.PAYMENT_TIMEOUT);
    }

    @Test
    void a_payment_after_an_outage_is_accepted_before_any_job_has_moved_the_deadline() {
        it.paymentRequested().stopped(DUE.minusSeconds(5), day(1)).at(day(1));

        it.then(locked -> locked.payment().start(CARD));

        assertThat(it.order.status()).isEqualTo(OrderStatus.PAYING);
        assertThat(deadline()).isEqualTo(day(1).plusSeconds(120));
    }

    @Test
    void an_order_that_expires_after_an_outage_is_our_fault() {
        it.paymentRequested().stopped(NOON, DUE).due().due();

        assertThat(it.order.progress().reason()).isEqualTo(CancelReason.OVERDUE);
    }

    @Test
    void an_order_that_expires_after_a_restart_is_a_lapse() {
        it.paymentRequested().stopped(NOON, NOON.plusSeconds(30)).due().due();

        assertThat(it.now).isEqualTo(DUE.plusSeconds(30));
        assertThat(it.order.progress().reason()).isEqualTo(CancelReason.PAYMENT_TIMEOUT);
    }

    @Test
    void the_window_of_a_late_outcome_starts_when_it_arrives() {
        it.at(day(1)).paymentRequested();

        assertThat(deadline()).isEqualTo(day(1).plus(TIMES_TO_PAY.paymentWindow()));
        assertThat(it.due().order.progress().reason()).isEqualTo(CancelReason.OVERDUE);
    }

    @Test
    void the_window_of_an_offer_starts_with_the_first_report_of_its_email() {
        var sent = NOON.plusSeconds(90);

        notified(it.offered(), sent);

        assertThat(it.batch.events()).hasExactlyElementsOfTypes(PaymentExtended.class);
        assertThat(deadline()).isEqualTo(sent.plus(UNATTENDED));
        notified(it, sent.plusSeconds(60)).assertUnchanged();
        assertThat(it.due().order.progress().reason()).isEqualTo(CancelReason.PAYMENT_TIMEOUT);
    }

    @Test
    void an_email_promises_the_deadline_that_its_report_sets() {
        var sent = DUE.plusSeconds(100);
        var promised =
                LostTimeRules.deadlineToEmail(it.offered().due().order, it.batch.settings, sent);

        notified(it, sent);

        assertThat(deadline()).isEqualTo(promised).isEqualTo(sent.plus(UNATTENDED));
    }

    @Test
    void a_report_that_overtakes_the_saga_still_counts() {
        notified(it, NOON).offered().due();

        assertThat(it.order.progress().reason()).isEqualTo(CancelReason.PAYMENT_TIMEOUT);
    }

    @Test
    void an_offer_that_cannot_be_emailed_ends_after_three_days_as_our_fault() {
        it.offered();

        while (it.order.status() == OrderStatus.NOTPAYED) {
            it.due();
        }

        assertThat(it.now).isEqualTo(day(3).plus(UNATTENDED));
        assertThat(it.order.progress().reason()).isEqualTo(CancelReason.OVERDUE);
    }

    private static StoredOrder notified(StoredOrder order, Instant at) {
        return order.at(at).then(locked -> locked.lostTime().customerNotified(at));
    }

    private Instant deadline() {
        return it.order.deadline().paymentDueAt();
    }
}
