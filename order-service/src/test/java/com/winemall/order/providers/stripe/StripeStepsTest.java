package com.winemall.order.providers.stripe;

import static com.winemall.order.Concurrently.atOnce;
import static com.winemall.order.providers.InMemoryPaymentProvider.WON;
import static com.winemall.order.providers.stripe.StripeStub.ACCEPTED_CARD;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.stripe.net.Webhook;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.ActionRequired;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorization;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorized;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.payments.PaymentProvider.Disputed;
import com.winemall.order.orders.core.payments.PaymentProvider.NotProcessed;
import com.winemall.order.orders.core.payments.PaymentProvider.PaymentUpdated;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundResponse;
import com.winemall.order.orders.core.payments.PaymentProvider.Refunded;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.core.payments.PaymentSteps;
import com.winemall.order.orders.core.payments.PaymentToken;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.RefundSteps;
import com.winemall.order.providers.client.TestGuard;
import com.winemall.settings.InitialSettings;
import com.winemall.settings.installation.ShopUrl;
import com.winemall.starter.secret.Secret;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The steps of payments and refunds, through the adapter and against [StripeStub].
class StripeStepsTest {

    private static final OrderId ORDER = new OrderId(new UUID(0, 1));
    private static final long TOTAL = 55_000;
    private static final Instant NOW = Instant.parse("2026-12-20T08:05:00Z");

    @AutoClose private final StripeStub stripe = new StripeStub(Duration.ZERO);
    private final PaymentProvider provider = provider();
    private final Attempts attempts = new Attempts();

    StripeStepsTest() throws IOException {}

    @Test
    void more_payments_at_once_than_stripe_takes_in_a_second_all_succeed() {
        pay(ORDER, ACCEPTED_CARD);

        var results = atOnce(50, _ -> pay(new OrderId(UUID.randomUUID()), ACCEPTED_CARD));

        assertThat(results).hasOnlyElementsOfType(Authorized.class);
    }

    @Test
    void a_return_from_the_bank_takes_one_lookup() {
        assertThat(pay(ORDER, StripeStub.THREE_D_SECURE_CARD)).isInstanceOf(ActionRequired.class);

        assertThat(pay(ORDER, stripe.approve(ORDER))).isInstanceOf(Authorized.class);

        assertThat(stripe.requestsTo(StripeStub.LOOKUP)).isOne();
    }

    @Test
    void a_return_without_money_takes_one_lookup() {
        pay(ORDER, StripeStub.DECLINED_CARD);

        assertThat(pay(ORDER, Objects.requireNonNull(attempts.of(ORDER).reference())))
                .isEqualTo(new Declined("Your card has insufficient funds."));

        assertThat(stripe.requestsTo(StripeStub.LOOKUP)).isOne();
    }

    @Test
    void a_stored_server_error_ends_the_attempt_and_the_next_one_pays() {
        assertThat(pay(ORDER, StripeStub.ERROR_BEFORE_BANK)).isInstanceOf(NotProcessed.class);

        assertThat(pay(ORDER, ACCEPTED_CARD)).isInstanceOf(Authorized.class);
        assertThat(stripe.authorizations()).hasSize(1);
    }

    @Test
    void a_stored_server_error_does_not_hide_an_authorisation() {
        assertThat(pay(ORDER, StripeStub.ERROR_AFTER_BANK)).isInstanceOf(Authorized.class);

        var replayed =
                provider.authorize(
                        attempts.of(ORDER).charge(), new PaymentToken(StripeStub.ERROR_AFTER_BANK));

        assertThat(replayed).isInstanceOf(Authorized.class);
    }

    @Test
    void money_that_stripe_recovers_after_a_server_error_is_not_taken_again() {
        pay(ORDER, StripeStub.ERROR_BEFORE_BANK);
        stripe.approve(ORDER);

        assertThat(pay(ORDER, ACCEPTED_CARD)).isInstanceOf(Authorized.class);
        assertThat(stripe.authorizations()).hasSize(1);
    }

    @Test
    void a_payment_is_refunded_during_an_inquiry_and_not_once_that_is_a_chargeback() {
        pay(ORDER, ACCEPTED_CARD);
        provider.capture(attempts.of(ORDER).charge());

        stripe.dispute(ORDER, "warning_needs_response");
        assertThat(refund()).isEqualTo(new Refunded());

        stripe.dispute(ORDER, "needs_response");
        assertThat(refund()).isEqualTo(new Disputed());
    }

    @Test
    void the_ledger_names_the_order_of_a_new_dispute() {
        pay(ORDER, ACCEPTED_CARD);
        stripe.dispute(ORDER, "needs_response");

        assertThat(provider.ledger(NOW, NOW, null).disputed()).containsExactly(ORDER);
    }

    @Test
    void a_confirmation_token_pays_and_3d_secure_is_still_a_redirect() {
        assertThat(pay(ORDER, stripe.confirmationToken(StripeStub.THREE_D_SECURE_CARD)))
                .isInstanceOf(ActionRequired.class);

        assertThat(pay(ORDER, stripe.confirmationToken(ACCEPTED_CARD)))
                .isInstanceOf(Authorized.class);
    }

    @Test
    void a_confirmation_token_that_is_sent_again_pays_once() {
        var token = stripe.confirmationToken(ACCEPTED_CARD);
        pay(ORDER, token);

        assertThat(pay(ORDER, token)).isInstanceOf(Authorized.class);
        assertThat(stripe.authorizations()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "v1.payment_intent.amount_capturable_updated, payment_intent, true",
        "v1.payment_intent.succeeded,                 payment_intent, true",
        "v1.payment_intent.canceled,                  payment_intent, false",
        "v1.charge.refunded,                          charge,         false",
        "v1.refund.failed,                            refund,         false",
        "v1.charge.dispute.created,                   dispute,        false"
    })
    void a_thin_event_leads_to_its_order(String type, String object, boolean isApproval)
            throws Exception {
        pay(ORDER, ACCEPTED_CARD);
        provider.capture(attempts.of(ORDER).charge());
        refund();
        stripe.dispute(ORDER, "needs_response");
        var event = stripe.thinEvent(type, object, ORDER);
        var signature =
                Webhook.Signature.generateSignatureHeader(
                        event, "whsec_1", Instant.now().getEpochSecond());

        var webhook =
                provider.parseWebhook(Map.of("stripe-signature", signature), event.getBytes(UTF_8));

        var intent = new PaymentToken(Objects.requireNonNull(attempts.of(ORDER).reference()));
        assertThat(webhook).isEqualTo(new PaymentUpdated(ORDER, isApproval ? intent : null));
    }

    private Authorization pay(OrderId order, String token) {
        return new PaymentSteps(provider, attempts, WON, () -> NOW)
                .authorizeOrRecover(attempts.start(order, token));
    }

    private RefundResponse refund() {
        var refund = Refund.requested(UUID.randomUUID(), ORDER, 5_000, NOW, NOW);
        return new RefundSteps(provider, WON, (_, reported) -> reported)
                .next(refund, attempts.of(ORDER), () -> List.of(refund), false);
    }

    private PaymentProvider provider() {
        var shop = InitialSettings.of(Map.of("winemall.shop.name", "Cave"));
        return new StripeProvider(
                new StripeSettings(
                        stripe.url(),
                        new Secret("sk_live_1"),
                        new Secret("whsec_1"),
                        "pk_live_1",
                        25),
                new ShopUrl("https://shop.example"),
                () -> shop,
                () -> WON,
                _ -> TestPurchases.DELIVERY,
                TestGuard.of(Duration.ofSeconds(10), new SimpleMeterRegistry()),
                Clock.systemUTC());
    }

    private static final class Attempts implements PaymentSteps.StoredPayments {

        private final Map<OrderId, Payment> latest = new ConcurrentHashMap<>();

        Payment start(OrderId order, String token) {
            var before = find(order);
            latest.put(
                    order,
                    new Payment(
                            order,
                            TOTAL,
                            PaymentStatus.AUTHORIZING,
                            before.map(Payment::attempt).orElse(0) + 1,
                            new PaymentToken(token),
                            NOW.plusSeconds(300),
                            null,
                            null,
                            0,
                            null,
                            NOW,
                            0,
                            before.map(Payment::reference).orElse(null),
                            false,
                            PaymentMethod.PROVIDER));
            return of(order);
        }

        Payment of(OrderId order) {
            return find(order).orElseThrow();
        }

        @Override
        public Optional<Payment> find(OrderId order) {
            return Optional.ofNullable(latest.get(order));
        }

        @Override
        public boolean storeReference(Charge charge) {
            var order = charge.orderId();
            latest.put(order, of(order).withReferenceIfAbsent(charge.reference()));
            return true;
        }
    }
}
