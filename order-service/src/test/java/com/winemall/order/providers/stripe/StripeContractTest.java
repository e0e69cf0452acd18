package com.winemall.order.providers.stripe;

import static com.winemall.order.providers.stripe.StripeStub.ACCEPTED_CARD;
import static com.winemall.order.providers.stripe.StripeStub.DECLINED_CARD;
import static com.winemall.order.providers.stripe.StripeStub.THREE_D_SECURE_CARD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.Stripe;
import com.stripe.StripeClient;
import com.stripe.exception.StripeException;
import com.stripe.param.PaymentMethodCreateParams;
import com.stripe.param.PaymentMethodCreateParams.BillingDetails;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.ActionRequired;
import com.winemall.order.orders.core.payments.PaymentProvider.AlreadyCaptured;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorization;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorized;
import com.winemall.order.orders.core.payments.PaymentProvider.CaptureRejected;
import com.winemall.order.orders.core.payments.PaymentProvider.Captured;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.LedgerEntry;
import com.winemall.order.orders.core.payments.PaymentProvider.Opened;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundRejected;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundRequest;
import com.winemall.order.orders.core.payments.PaymentProvider.Refunded;
import com.winemall.order.orders.core.payments.PaymentProvider.Voided;
import com.winemall.order.orders.core.payments.PaymentToken;
import com.winemall.order.providers.client.TestGuard;
import com.winemall.settings.InitialSettings;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.installation.ShopUrl;
import com.winemall.settings.payment.OnlineMethod;
import com.winemall.settings.sections.SectionBuilder;
import com.winemall.starter.secret.Secret;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the adapter relies on from Stripe. Runs against Stripe's test mode if the environment
/// variable `STRIPE_CONTRACT_KEY` is set, and otherwise against [StripeStub].
class StripeContractTest {

    private static final String KEY_VARIABLE = "STRIPE_CONTRACT_KEY";
    private static final PaymentMode MODE = new PaymentMode("EUR", true);
    private static final long TOTAL = 5_000;

    @AutoClose private final StripeStub stub;
    private final PaymentProvider stripe;
    private final StripeClient browser;
    private ShopSettings shop = InitialSettings.of(Map.of("winemall.shop.name", "Contract test"));

    /// Random, because Stripe remembers the idempotency keys of earlier runs.
    private final OrderId order = new OrderId(UUID.randomUUID());

    StripeContractTest() throws IOException {
        var key = System.getenv(KEY_VARIABLE);
        stub = new StripeStub(Duration.ZERO);
        var url = key == null ? stub.url() : Stripe.LIVE_API_BASE;
        var secretKey = key == null ? "sk_test_stub" : key;
        stripe = provider(url, secretKey);
        browser = StripeClient.builder().setApiKey(secretKey).setApiBase(url).build();
    }

    @Test
    void a_card_is_authorised_and_then_captured_once() {
        var charge = open(1, null);

        assertThat(pay(charge, ACCEPTED_CARD)).isEqualTo(new Authorized(charge.reference()));
        assertMoney(charge, IntentStatus.AUTHORIZED, 0);

        assertThat(stripe.capture(charge)).isEqualTo(new Captured());
        assertThat(stripe.capture(charge)).isEqualTo(new Captured());
        assertThat(stripe.voidAuthorization(charge)).isEqualTo(new AlreadyCaptured());
        assertMoney(charge, IntentStatus.CAPTURED, 0);
    }

    @Test
    void a_payment_is_refunded_in_parts_and_never_beyond_its_total() {
        var charge = authorised();
        assertThat(stripe.capture(charge)).isEqualTo(new Captured());
        var first = new RefundRequest("first", 2_000, TOTAL);

        assertThat(stripe.refund(charge, first)).isEqualTo(new Refunded());
        assertThat(stripe.refund(charge, first)).isEqualTo(new Refunded());
        assertThat(stripe.refund(charge, new RefundRequest("excess", 3_001, 3_000)))
                .isInstanceOf(RefundRejected.class);
        assertMoney(charge, IntentStatus.CAPTURED, 2_000);

        assertThat(stripe.refund(charge, new RefundRequest("rest", 3_000, 3_000)))
                .isEqualTo(new Refunded());
        assertMoney(charge, IntentStatus.RETURNED, TOTAL);
        assertThat(find(charge).refunds()).containsOnlyKeys("first", "rest");
    }

    @Test
    void all_refunds_are_found_although_a_charge_embeds_only_ten() {
        var charge = authorised();
        stripe.capture(charge);
        var names = IntStream.range(0, 12).mapToObj(it -> "bottle-" + it).toList();

        names.forEach(name -> stripe.refund(charge, new RefundRequest(name, 100, TOTAL)));

        assertThat(find(charge).refunds()).containsOnlyKeys(names);
    }

    @Test
    void a_declined_card_has_a_reason_and_another_card_pays() {
        var charge = open(1, null);

        assertThat(pay(charge, DECLINED_CARD))
                .isInstanceOfSatisfying(
                        Declined.class,
                        it -> assertThat(it.reason()).contains("insufficient funds"));

        assertAnotherCardPays(charge);
    }

    @Test
    void a_cancelled_authorisation_cannot_be_captured() {
        var charge = authorised();

        assertThat(stripe.voidAuthorization(charge)).isEqualTo(new Voided());
        assertThat(stripe.voidAuthorization(charge)).isEqualTo(new Voided());

        assertThat(stripe.capture(charge)).isInstanceOf(CaptureRejected.class);
        assertMoney(charge, IntentStatus.RETURNED, 0);
    }

    @Test
    void a_retry_continues_the_same_3d_secure_challenge_and_another_card_replaces_it() {
        var charge = open(1, null);
        var challenge = pay(charge, THREE_D_SECURE_CARD);

        assertThat(open(1, null)).isEqualTo(charge);
        assertThat(pay(charge, THREE_D_SECURE_CARD))
                .isInstanceOf(ActionRequired.class)
                .isEqualTo(challenge);

        assertAnotherCardPays(charge);
    }

    @Test
    void beside_an_immediate_method_a_card_is_still_only_authorised() {
        offerCardsAnd(OnlineMethod.IDEAL);

        var charge = authorised();

        assertMoney(charge, IntentStatus.AUTHORIZED, 0);
        assertThat(stripe.capture(charge)).isEqualTo(new Captured());
    }

    @ParameterizedTest
    @EnumSource(names = {"PAYPAL", "KLARNA", "IDEAL", "BANCONTACT", "EPS"})
    void a_method_needs_only_a_redirect_and_can_be_cancelled_meanwhile(OnlineMethod method)
            throws StripeException {
        var charge = redirectedTo(method);

        assertThat(stripe.voidAuthorization(charge)).isEqualTo(new Voided());
        assertMoney(charge, IntentStatus.RETURNED, 0);
    }

    @Test
    void a_customer_who_comes_back_from_the_bank_unpaid_can_pay_by_card() throws StripeException {
        assertAnotherCardPays(redirectedTo(OnlineMethod.IDEAL));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sk_live_1", "rk_live_1", "sk_live_test_1", "pk_test_1", ""})
    void only_a_secret_test_key_is_accepted(String key) {
        assertThatThrownBy(() -> provider(stub.url(), key))
                .hasMessage("STRIPE_CONTRACT_KEY must start with sk_test_ or rk_test_");
    }

    private void offerCardsAnd(OnlineMethod method) {
        shop =
                shop.with(
                        SectionBuilder.from(shop.paymentMethods())
                                .set("onlineMethods", List.of(OnlineMethod.CARD, method))
                                .build());
    }

    /// Creates the payment method as the Payment Element would, and pays with it.
    private Charge redirectedTo(OnlineMethod method) throws StripeException {
        offerCardsAnd(method);
        var params =
                PaymentMethodCreateParams.builder()
                        .setType(PaymentMethodCreateParams.Type.valueOf(method.name()))
                        .setBillingDetails(
                                BillingDetails.builder()
                                        .setName("Jenny Rosen")
                                        .setEmail("jenny@example.com")
                                        .setAddress(
                                                BillingDetails.Address.builder()
                                                        .setCountry("DE")
                                                        .build())
                                        .build())
                        .build();
        var charge = open(1, null);
        assertThat(pay(charge, browser.v1().paymentMethods().create(params).getId()))
                .isInstanceOf(ActionRequired.class);
        return charge;
    }

    private void assertAnotherCardPays(Charge unpaid) {
        assertMoney(unpaid, IntentStatus.NONE, 0);
        var next = open(2, unpaid.reference());

        assertThat(pay(next, ACCEPTED_CARD)).isEqualTo(new Authorized(unpaid.reference()));
        assertThat(stripe.voidAuthorization(next)).isEqualTo(new Voided());
    }

    private void assertMoney(Charge charge, IntentStatus intentStatus, long refunded) {
        assertThat(find(charge).entry(order))
                .isEqualTo(new LedgerEntry(order, intentStatus, TOTAL, refunded, MODE));
    }

    private Charge authorised() {
        var charge = open(1, null);
        assertThat(pay(charge, ACCEPTED_CARD)).isInstanceOf(Authorized.class);
        return charge;
    }

    private Charge open(int attempt, @Nullable String earlier) {
        var charge = new Charge(order, TOTAL, attempt, earlier);
        return charge.withReference(
                expect(Opened.class, stripe.open(charge, new PaymentToken(ACCEPTED_CARD)))
                        .reference());
    }

    private Authorization pay(Charge charge, String card) {
        return stripe.authorize(charge, new PaymentToken(card));
    }

    private Intent find(Charge charge) {
        return expect(Intent.class, stripe.find(charge));
    }

    /// Unlike a cast, this reports Stripe's error code when it fails.
    private static <T> T expect(Class<T> type, Object response) {
        assertThat(response).isInstanceOf(type);
        return type.cast(response);
    }

    private PaymentProvider provider(String url, String key) {
        // An assertion would print the key.
        if (!key.matches("[sr]k_test_\\w+")) {
            throw new IllegalArgumentException(
                    KEY_VARIABLE + " must start with sk_test_ or rk_test_");
        }
        return new StripeProvider(
                new StripeSettings(
                        url, new Secret(key), new Secret("whsec_unused"), "pk_test_unused", 25),
                new ShopUrl("https://example.com"),
                () -> shop,
                () -> MODE,
                _ -> TestPurchases.DELIVERY,
                TestGuard.of(Duration.ofSeconds(30), new SimpleMeterRegistry()),
                Clock.systemUTC());
    }
}
