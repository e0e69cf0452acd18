package com.winemall.order.orders.core.rules;

import static com.winemall.order.orders.core.StoredOrder.CARD;
import static com.winemall.order.orders.core.StoredOrder.DUE;
import static com.winemall.order.orders.core.StoredOrder.ID;
import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentProvider.ActionRequired;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.payments.PaymentProvider.NotProcessed;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.order.orders.core.payments.PaymentStatus;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class GraceRulesTest {

    private static final Instant END = DUE.plusSeconds(180);
    private static final ActionRequired CHALLENGE = new ActionRequired(URI.create("/3ds"));

    @Test
    void a_customer_in_3d_secure_gets_a_later_deadline() {
        var it = anOrder().paying().at(DUE.minusSeconds(144)).afterResponse(CHALLENGE);
        assertThat(it.order.progress().dueAt()).isEqualTo(DUE);

        assertThat(it.due().batch.events())
                .containsExactly(new PaymentExtended(ID, it.order.version(), END));
        assertThat(it.at(END.minusMillis(1)).paid().order.status())
                .isEqualTo(OrderStatus.PREPARING);
    }

    @Test
    void a_customer_who_returns_before_the_deadline_has_moved_can_pay() {
        for (var it : List.of(inWindow(), inWindow().due())) {
            assertThat(it.at(DUE.plusSeconds(1)).paid().order.status())
                    .isEqualTo(OrderStatus.PREPARING);
        }
    }

    @Test
    void a_customer_who_returns_before_the_timer_has_fired_can_choose_a_transfer() {
        var transfer =
                new OfflinePaymentRules.Choice(
                        PaymentMethod.TRANSFER, Duration.ofDays(2), "1", null, null, null, null);
        var it = inWindow().at(DUE).then(locked -> locked.offlinePayment().choose(transfer));

        assertThat(it.order.deadline().paymentDueAt())
                .isAfterOrEqualTo(DUE.plus(transfer.within()));
    }

    @Test
    void a_challenge_or_a_missing_response_after_the_deadline_starts_the_grace_period() {
        var challenged = anOrder().paying().at(DUE).afterResponse(CHALLENGE).due();
        var pending = anOrder().paying().at(DUE).afterResponse(new Unknown("timeout"));

        assertThat(List.of(challenged, pending))
                .map(it -> it.order.deadline().paymentDueAt())
                .containsOnly(END);
    }

    @Test
    void a_customer_who_is_declined_before_the_timer_has_fired_can_retry() {
        var it = inWindow().at(DUE.plusSeconds(2)).paying().afterResponse(new Declined("no"));

        assertThat(it.order.status()).isEqualTo(OrderStatus.NOTPAYED);
        assertThat(it.order.deadline().paymentDueAt()).isEqualTo(END);
    }

    @Test
    void an_order_without_a_payment_in_progress_expires_at_its_deadline() {
        var sawTheForm =
                anOrder().paymentRequested().then(it -> it.payment().checkOut(null, null, null));
        var declined = inWindow().paying().afterResponse(new Declined("no"));
        var late =
                anOrder().paymentRequested().at(DUE).then(it -> it.payment().providerPopupOpened());

        for (var it : List.of(sawTheForm, declined, late)) {
            assertThat(it.due().order.status()).isEqualTo(OrderStatus.TIMEOUT);
            assertThat(it.now).isEqualTo(DUE);
        }
    }

    @Test
    void the_grace_period_cannot_be_extended() {
        var it = inWindow().due().at(END.minusSeconds(1));

        it.then(locked -> locked.extension().request(false)).assertUnchanged();
        it.then(locked -> locked.payment().providerPopupOpened()).paying().afterResponse(CHALLENGE);
        it.at(END).then(locked -> locked.payment().start(CARD)).assertUnchanged();

        it.due();
        assertThat(it.afterResponse(new NotProcessed("nothing")).order.status())
                .isEqualTo(OrderStatus.TIMEOUT);
        assertThat(it.now).isEqualTo(END);
    }

    @Test
    void a_payment_that_waits_for_others_gets_the_grace_period() {
        var queued = anOrder().paymentRequested().then(it -> it.payment().queued());
        var rateLimited = anOrder().paying().at(DUE).afterResponse(NotProcessed.RATE_LIMITED);

        assertThat(List.of(queued, rateLimited))
                .map(it -> it.due().order.deadline().paymentDueAt())
                .containsOnly(END);
    }

    @Test
    void the_deadline_moves_on_while_the_payment_waits_for_others() {
        var it = inWindow().due().at(END.minusSeconds(1));

        it.then(locked -> locked.payment().queued());

        assertThat(it.order.deadline().paymentDueAt()).isEqualTo(END.plusSeconds(179));
        assertThat(it.at(END.plusSeconds(178)).paid().order.status())
                .isEqualTo(OrderStatus.PREPARING);
    }

    @Test
    void a_payment_that_joins_the_queue_too_late_gets_no_time() {
        anOrder().paymentRequested().at(DUE).then(it -> it.payment().queued()).assertUnchanged();
    }

    @Test
    void the_final_lookup_is_retried_only_for_a_minute() {
        var it = inWindow().due().due();
        assertThat(it.batch.requestedPaymentSteps())
                .singleElement()
                .matches(Payment::isStatusCheckOnly);

        it.at(END.plusSeconds(59)).afterResponse(new Unknown("down"));
        assertThat(it.order.status()).isEqualTo(OrderStatus.PAYING);

        it.at(END.plusSeconds(60)).afterResponse(new Unknown("down"));
        assertThat(it.order.status()).isEqualTo(OrderStatus.TIMEOUT);
        assertThat(it.payment.status()).isEqualTo(PaymentStatus.RETURNING);
    }

    @Test
    void a_cancellation_returns_what_the_window_may_have_charged() {
        assertThat(inWindow().cancelled().batch.requestedPaymentSteps())
                .extracting(Payment::status)
                .containsExactly(PaymentStatus.RETURNING);
    }

    private static StoredOrder inWindow() {
        return anOrder().paymentRequested().then(it -> it.payment().providerPopupOpened());
    }
}
