package com.winemall.order.providers.stripe;

import static com.winemall.order.providers.InMemoryPaymentProvider.WON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.net.Webhook;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.ActionRequired;
import com.winemall.order.orders.core.payments.PaymentProvider.AlreadyCaptured;
import com.winemall.order.orders.core.payments.PaymentProvider.AmountMismatch;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorized;
import com.winemall.order.orders.core.payments.PaymentProvider.AutoCaptured;
import com.winemall.order.orders.core.payments.PaymentProvider.BadSignature;
import com.winemall.order.orders.core.payments.PaymentProvider.CaptureRejected;
import com.winemall.order.orders.core.payments.PaymentProvider.Captured;
import com.winemall.order.orders.core.payments.PaymentProvider.CardFound;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentNotFound;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.LedgerEntry;
import com.winemall.order.orders.core.payments.PaymentProvider.NotProcessed;
import com.winemall.order.orders.core.payments.PaymentProvider.Opened;
import com.winemall.order.orders.core.payments.PaymentProvider.PaymentPage;
import com.winemall.order.orders.core.payments.PaymentProvider.PaymentUpdated;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundRequest;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.order.orders.core.payments.PaymentProvider.Unreadable;
import com.winemall.order.orders.core.payments.PaymentProvider.Voided;
import com.winemall.order.orders.core.payments.PaymentToken;
import com.winemall.order.providers.client.TestGuard;
import com.winemall.settings.InitialSettings;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.settings.installation.ShopUrl;
import com.winemall.settings.payment.OnlineMethod;
import com.winemall.settings.sections.SectionBuilder;
import com.winemall.starter.secret.Secret;
import com.winemall.test.ScriptedServer;
import com.winemall.test.TestClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The responses have the fields of Stripe's public OpenAPI description (`stripe/openapi`, its
/// fixtures of 2026-07-29, API version 2026-07-29.dahlia) that its client and we read.
class StripeProviderTest {

    private static final OrderId ORDER = new OrderId(new UUID(0, 1));
    private static final Charge CHARGE = new Charge(ORDER, 55_000, 2, "pi_1");
    private static final Charge UNOPENED = CHARGE.withReference(null);
    private static final PaymentToken CARD = new PaymentToken("pm_1");
    private static final RefundRequest PART = new RefundRequest("r-1", 5_000, 55_000);

    private static final String CREATE = "POST /v1/payment_intents";
    private static final String LOOKUP = "GET /v1/payment_intents/pi_1";
    private static final String CONFIRM = "POST /v1/payment_intents/pi_1/confirm";
    private static final String CAPTURE = "POST /v1/payment_intents/pi_1/capture";
    private static final String CANCEL = "POST /v1/payment_intents/pi_1/cancel";
    private static final String REFUND = "POST /v1/refunds";
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(10);
    private static final String SECRET = "whsec_test";

    @AutoClose private final ScriptedServer stripe = new ScriptedServer();
    private final TestClock clock = new TestClock(Instant.parse("2026-12-20T08:05:00Z"));
    private ShopSettings shop = InitialSettings.of(Map.of("winemall.shop.name", "Cave"));
    private Purchase purchase = TestPurchases.DELIVERY;
    private final PaymentProvider provider = provider("pk_live_1", LONG_TIMEOUT);

    @BeforeEach
    void create_the_payment() {
        stripe.respond(CREATE, 200, intent("requires_payment_method", ""));
    }

    @Test
    void our_amount_is_authorised_and_captured_later() {
        stripe.respond(CONFIRM, 200, intent("requires_capture", ""));

        assertThat(provider.open(UNOPENED, CARD)).isEqualTo(new Opened("pi_1"));
        assertThat(provider.authorize(CHARGE, CARD)).isEqualTo(new Authorized("pi_1"));

        var created = stripe.requests().getFirst();
        assertThat(created.header("Authorization")).isEqualTo("Bearer sk_live_1");
        assertThat(created.header("Idempotency-Key")).isEqualTo(ORDER + "/payment/2");
        assertThat(created.body().split("&"))
                .containsExactlyInAnyOrder(
                        "amount=55000",
                        "currency=krw",
                        "description=Cave+" + ORDER.number().replace(' ', '+'),
                        "capture_method=manual",
                        "allowed_payment_method_types[0]=card",
                        "metadata[order_id]=" + ORDER);
        assertThat(stripe.requests().getLast().body())
                .contains("payment_method=pm_1")
                .doesNotContain("shipping", "amount_details");
    }

    @Test
    void methods_that_all_allow_it_keep_manual_capture() {
        offer(OnlineMethod.CARD, OnlineMethod.PAYPAL, OnlineMethod.IDEAL);

        var page = (PaymentPage) provider.begin(UNOPENED, URI.create("https://shop.example"));
        provider.open(UNOPENED, CARD);

        // iDEAL cannot charge won.
        assertThat(page.parameters())
                .containsEntry("paymentMethodTypes", "card,paypal")
                .containsEntry("captureMethod", "manual");
        assertThat(stripe.requests().getFirst().body())
                .contains("capture_method=manual", "allowed_payment_method_types[1]=paypal")
                .doesNotContain("payment_method_options", "ideal");
    }

    @Test
    void beside_an_immediate_method_the_others_are_still_captured_manually() {
        offer(OnlineMethod.CARD, OnlineMethod.PAYPAL, OnlineMethod.KLARNA, OnlineMethod.IDEAL);
        var inEuros = provider("pk_live_1", new PaymentMode("EUR", false));

        var page = (PaymentPage) inEuros.begin(UNOPENED, URI.create("https://shop.example"));
        inEuros.open(UNOPENED, CARD);

        assertThat(page.parameters())
                .containsEntry("paymentMethodTypes", "card,paypal,klarna,ideal")
                .containsEntry("captureMethod", "automatic");
        assertThat(stripe.requests().getFirst().body().split("&"))
                .contains(
                        "capture_method=automatic",
                        "allowed_payment_method_types[3]=ideal",
                        "payment_method_options[card][capture_method]=manual",
                        "payment_method_options[paypal][capture_method]=manual",
                        "payment_method_options[klarna][capture_method]=manual");
    }

    @Test
    void an_unused_payment_intent_is_replaced_if_it_lacks_a_new_method() {
        offer(OnlineMethod.CARD, OnlineMethod.PAYPAL);
        stripe.respond(
                LOOKUP,
                200,
                intent("requires_payment_method", "\"allowed_payment_method_types\": [\"card\"],"));
        stripe.respond(CANCEL, 200, intent("canceled", ""));

        provider.open(CHARGE, CARD);

        assertThat(stripe.requests())
                .extracting(ScriptedServer.Request::line)
                .containsExactly(LOOKUP, CANCEL, CREATE);
    }

    @ParameterizedTest
    @EnumSource(names = {"PAYPAL", "KLARNA"})
    void paypal_and_klarna_get_the_address_and_lines_that_add_up(OnlineMethod method) {
        offer(method);
        stripe.respond(CONFIRM, 200, intent("requires_capture", ""));

        provider.authorize(new Charge(ORDER, 5_000, 1, "pi_1"), CARD);

        assertThat(stripe.requests().getLast().body().split("&"))
                .filteredOn(it -> it.startsWith("shipping") || it.startsWith("amount_details"))
                .containsExactlyInAnyOrder(
                        "shipping[name]=Jenny+Rosen",
                        "shipping[address][line1]=Weinweg+1",
                        "shipping[address][line2]=",
                        "shipping[address][postal_code]=10115",
                        "shipping[address][city]=Berlin",
                        "shipping[address][country]=DE",
                        "amount_details[enforce_arithmetic_validation]=false",
                        "amount_details[line_items][0][product_name]=Riesling",
                        "amount_details[line_items][0][quantity]=3",
                        "amount_details[line_items][0][unit_cost]=1000",
                        "amount_details[line_items][0][discount_amount]=500",
                        "amount_details[line_items][1][product_name]=Rioja",
                        "amount_details[line_items][1][quantity]=1",
                        "amount_details[line_items][1][unit_cost]=1900",
                        "amount_details[shipping][amount]=600");
    }

    @Test
    void a_pick_up_removes_the_address_of_an_earlier_attempt() {
        offer(OnlineMethod.PAYPAL);
        purchase = new Purchase(purchase.bill(), null, null);
        stripe.respond(CONFIRM, 200, intent("requires_capture", ""));

        provider.authorize(CHARGE, CARD);

        assertThat(stripe.requests().getLast().body().split("&")).contains("shipping=");
    }

    @ParameterizedTest
    @CsvSource({"PAYPAL, 1, paypal", "PAYPAL, 0, 'klarna,paypal'", "KLARNA, 1, card"})
    void klarna_is_not_offered_for_an_order_that_ships_later(
            OnlineMethod other, int days, String offered) {
        offer(Stream.of(OnlineMethod.KLARNA, other).distinct().toArray(OnlineMethod[]::new));
        postponeBy(days);

        var page = (PaymentPage) provider.begin(UNOPENED, URI.create("https://shop.example"));

        assertThat(page.parameters()).containsEntry("paymentMethodTypes", offered);
    }

    @Test
    void a_postponement_replaces_an_unused_payment_intent_that_allows_klarna() {
        offer(OnlineMethod.CARD, OnlineMethod.KLARNA);
        postponeBy(30);
        var allowed = "\"allowed_payment_method_types\": [\"card\", \"klarna\"],";
        stripe.respond(LOOKUP, 200, intent("requires_payment_method", allowed));
        stripe.respond(CANCEL, 200, intent("canceled", ""));

        provider.open(CHARGE, CARD);

        assertThat(stripe.requests())
                .extracting(ScriptedServer.Request::line)
                .containsExactly(LOOKUP, CANCEL, CREATE);
        assertThat(stripe.requests().getLast().body()).doesNotContain("klarna");
    }

    @ParameterizedTest
    @CsvSource({
        "payment_intent,            500, api_error,        Unknown",
        "payment_intent,            404, resource_missing, Irrelevant",
        "v2.core.event_destination, 500, api_error,        Irrelevant"
    })
    void a_thin_event_is_sent_again_only_if_its_payment_cannot_be_retrieved_now(
            String type, int status, String code, String meaning) throws Exception {
        stripe.respond(LOOKUP, status, error(code, "null"));
        var thin =
                """
                {"object": "v2.core.event", "related_object": {"id": "pi_1", "type": "%s"}}\
                """
                        .formatted(type);

        var webhook = provider.parseWebhook(signed(thin), thin.getBytes(UTF_8));

        assertThat(webhook.getClass().getSimpleName()).isEqualTo(meaning);
    }

    @Test
    void success_is_an_approval_so_that_a_paid_order_needs_no_lookup() throws Exception {
        var captured = event("payment_intent.succeeded", intent("succeeded", ""));

        assertThat(provider.parseWebhook(signed(captured), captured.getBytes(UTF_8)))
                .isEqualTo(new PaymentUpdated(ORDER, new PaymentToken("pi_1")));
    }

    @Test
    void an_immediate_payment_counts_only_for_the_total_that_it_took() {
        stripe.respond(LOOKUP, 200, intent("succeeded", ""));
        var returned = new PaymentToken("pi_1");

        assertThat(provider.authorize(CHARGE, returned)).isEqualTo(new AutoCaptured("pi_1"));
        assertThat(provider.authorize(new Charge(ORDER, 58_000, 3, "pi_1"), returned))
                .isEqualTo(new AmountMismatch());
    }

    @Test
    void an_earlier_total_that_the_bank_is_processing_is_awaited() {
        stripe.respond(LOOKUP, 200, intent("processing", ""));

        assertThat(
                        provider.authorize(
                                new Charge(ORDER, 58_000, 3, "pi_1"), new PaymentToken("pi_1")))
                .isEqualTo(Unknown.PROCESSING);
    }

    @Test
    void a_payment_that_the_bank_is_processing_differs_from_a_lost_response() {
        stripe.respond(LOOKUP, 200, intent("processing", ""));

        assertThat(provider.authorize(CHARGE, new PaymentToken("pi_1")))
                .isEqualTo(Unknown.PROCESSING);
        assertThat(provider.find(CHARGE)).isEqualTo(Unknown.PROCESSING);
    }

    @ParameterizedTest
    @CsvSource({"card, fingerprint, F1", "paypal, payer_id, F1", "ideal, bank,"})
    void a_payer_is_recognised_by_card_or_paypal_account(
            String type, String field, @Nullable String fingerprint) {
        var paid =
                """
                "latest_charge": {"id": "ch_1", "object": "charge",
                  "payment_method_details": {"%s": {"%s": "F1"}}},
                """
                        .formatted(type, field);
        stripe.respond(LOOKUP, 200, intent("succeeded", paid));

        assertThat(provider.cardOf(CHARGE)).isEqualTo(new CardFound(fingerprint));
    }

    @Test
    void the_bank_may_want_to_see_the_customer_first() {
        stripe.respond(
                CONFIRM,
                200,
                intent(
                        "requires_action",
                        """
                        "next_action": {"type": "redirect_to_url", "redirect_to_url":
                          {"url": "https://hooks.stripe.com/3d", "return_url": "https://shop"}},\
                        """));
        stripe.respond(LOOKUP, 200, intent("requires_capture", ""));

        assertThat(provider.authorize(CHARGE, CARD))
                .isEqualTo(new ActionRequired(URI.create("https://hooks.stripe.com/3d")));
        assertThat(stripe.requests().getLast().body())
                .contains("return_url=https%3A%2F%2Fshop.example%2Fpay%2F" + ORDER);

        // The browser comes back with the payment's own id.
        assertThat(provider.authorize(CHARGE, new PaymentToken("pi_1")))
                .isEqualTo(new Authorized("pi_1"));
        assertThat(stripe.requests().getLast().line()).isEqualTo(LOOKUP);
    }

    @Test
    void declined_cards_do_not_count_against_stripe() {
        stripe.respond(
                CONFIRM,
                402,
                error(
                        "card_declined",
                        intent(
                                "requires_payment_method",
                                """
                                "last_payment_error": {"type": "card_error",
                                  "message": "Your card has insufficient funds."},\
                                """)));

        var respondsWith = IntStream.range(0, 200).mapToObj(_ -> provider.authorize(CHARGE, CARD));

        assertThat(respondsWith).containsOnly(new Declined("Your card has insufficient funds."));
    }

    @Test
    void a_retried_confirmation_keeps_its_idempotency_key_and_a_new_attempt_gets_another() {
        stripe.respond(CONFIRM, 409, error("idempotency_key_in_use", "null"));

        assertThat(provider.authorize(CHARGE, CARD)).isInstanceOf(Unknown.class);
        provider.authorize(CHARGE, CARD);
        provider.authorize(new Charge(ORDER, 55_000, 3, "pi_1"), CARD);

        assertThat(stripe.requests())
                .extracting(request -> request.header("Idempotency-Key"))
                .containsExactly("pi_1/confirm/2", "pi_1/confirm/2", "pi_1/confirm/3");
    }

    @Test
    void a_request_that_is_still_in_flight_does_not_count_against_stripe() {
        stripe.respond(CONFIRM, 409, error("idempotency_key_in_use", "null"));

        var responses = IntStream.range(0, 30).mapToObj(_ -> provider.authorize(CHARGE, CARD));

        assertThat(responses).containsOnly(new Unknown("idempotency_key_in_use"));
    }

    @Test
    void a_rate_limited_confirmation_is_retried_with_its_idempotency_key() {
        stripe.respond(CONFIRM, 429, error("rate_limit", "null"));
        stripe.respond(CONFIRM, 200, intent("requires_capture", ""));

        assertThat(provider.authorize(CHARGE, CARD)).isEqualTo(new Authorized("pi_1"));

        assertThat(stripe.requests())
                .extracting(request -> request.header("Idempotency-Key"))
                .containsExactly("pi_1/confirm/2", "pi_1/confirm/2");
    }

    @Test
    void a_lasting_rate_limit_differs_from_an_outage() {
        stripe.respond(CONFIRM, 429, error("rate_limit", "null"));
        stripe.respond(LOOKUP, 429, error("lock_timeout", "null"));

        assertThat(provider.authorize(CHARGE, CARD)).isEqualTo(NotProcessed.RATE_LIMITED);
        assertThat(provider.open(CHARGE, CARD)).isEqualTo(NotProcessed.RATE_LIMITED);
    }

    @Test
    void a_second_window_does_not_pay_twice() {
        stripe.respond(
                CONFIRM,
                400,
                error("payment_intent_unexpected_state", intent("requires_capture", "")));

        assertThat(provider.authorize(CHARGE, CARD)).isEqualTo(new Authorized("pi_1"));
    }

    @Test
    void a_lost_response_is_unknown() {
        stripe.neverRespond(CONFIRM);
        var withShortTimeout = provider("pk_live_1", Duration.ofMillis(300));
        assertThat(withShortTimeout.authorize(CHARGE, CARD)).isInstanceOf(Unknown.class);

        stripe.respond(CAPTURE, 500, "{\"error\": {\"type\": \"api_error\"}}");
        assertThat(provider.capture(CHARGE)).isInstanceOf(Unknown.class);
    }

    @ParameterizedTest
    @CsvSource({"401, true", "403, true", "500, false"})
    void a_ledger_that_cannot_be_read_says_whether_the_key_is_invalid(
            int status, boolean isKeyRejected) {
        stripe.respond("GET /v1/events", status, "{\"error\": {\"type\": \"api_error\"}}");

        assertThatThrownBy(() -> provider.ledger(Instant.EPOCH, Instant.EPOCH, null))
                .isInstanceOfSatisfying(
                        PaymentProvider.LedgerUnavailableException.class,
                        e -> assertThat(e.isKeyRejected()).isEqualTo(isKeyRejected));
    }

    @Test
    void an_invalid_key_is_not_the_customers_fault() {
        stripe.respond(CONFIRM, 401, "{\"error\": {\"type\": \"invalid_request_error\"}}");

        assertThat(provider.authorize(CHARGE, CARD))
                .isEqualTo(new NotProcessed("AuthenticationException"));
    }

    @Test
    void money_is_captured_or_its_authorisation_has_ended() {
        stripe.respond(CAPTURE, 200, intent("succeeded", ""));
        stripe.respond(
                CAPTURE, 400, error("payment_intent_unexpected_state", intent("canceled", "")));

        assertThat(provider.capture(CHARGE)).isEqualTo(new Captured());
        assertThat(provider.capture(CHARGE)).isInstanceOf(CaptureRejected.class);
    }

    @Test
    void a_payment_is_closed_unless_it_was_captured() {
        stripe.respond(CANCEL, 200, intent("canceled", ""));
        stripe.respond(
                CANCEL, 400, error("payment_intent_unexpected_state", intent("succeeded", "")));

        assertThat(provider.voidAuthorization(CHARGE)).isEqualTo(new Voided());
        assertThat(provider.voidAuthorization(CHARGE)).isEqualTo(new AlreadyCaptured());
    }

    /// The examples of https://docs.stripe.com/currencies: 10 USD, 500 JPY, 5 ISK, 5 UGX, 10.45
    /// HUF.
    @ParameterizedTest
    @CsvSource({
        "USD, 1000, 1000",
        "EUR, 84000, 84000",
        "JPY, 500, 500",
        "ISK, 5, 500",
        "UGX, 5, 500",
        "HUF, 1045, 1045"
    })
    void page_charge_and_ledger_count_the_shops_currency_as_stripe_does(
            String currency, long shopAmount, long stripeAmount) {
        var mode = new PaymentMode(currency, false);
        var abroad = provider("pk_live_1", mode);
        var charge = new Charge(ORDER, shopAmount, 1, null);
        var code = currency.toLowerCase(Locale.ROOT);
        stripe.respond(
                LOOKUP,
                200,
                intent("requires_capture", "")
                        .replace("55000", "" + stripeAmount)
                        .replace("krw", code));

        var page = (PaymentPage) abroad.begin(charge, URI.create("https://shop.example"));
        abroad.open(charge, CARD);

        assertThat(page.parameters())
                .containsEntry("amount", "" + stripeAmount)
                .containsEntry("currency", code);
        assertThat(stripe.requests().getFirst().body().split("&"))
                .contains("amount=" + stripeAmount, "currency=" + code);
        assertThat(((Intent) abroad.find(charge.withReference("pi_1"))).entry(ORDER))
                .isEqualTo(new LedgerEntry(ORDER, IntentStatus.AUTHORIZED, shopAmount, 0, mode));
    }

    @ParameterizedTest
    @CsvSource({
        "pk_live_1, KWD, false, winemall.shop.currency has a smaller unit than Stripe can charge",
        "pk_live_1, MGA, false, winemall.shop.currency has a smaller unit than Stripe can charge",
        "pk_test_1, EUR, false, winemall.payments.stripe.publishable-key is a test key",
        "pk_test_1, EUR, true, winemall.payments.stripe.secret-key is a live key"
    })
    void keys_and_currency_have_to_suit_the_shop(
            String key, String currency, boolean trial, String message) {
        assertThatThrownBy(() -> provider(key, new PaymentMode(currency, trial)))
                .hasMessage(message);
    }

    @Test
    void another_attempt_uses_the_same_payment_intent() {
        stripe.respond(LOOKUP, 200, intent("requires_action", ""));

        assertThat(provider.open(CHARGE, CARD)).isEqualTo(new Opened("pi_1"));

        assertThat(stripe.requests())
                .extracting(ScriptedServer.Request::line)
                .containsExactly(LOOKUP);
    }

    @ParameterizedTest
    @ValueSource(strings = {"requires_action", "requires_capture"})
    void an_authorisation_of_an_earlier_total_is_released_before_the_next_one(String status) {
        stripe.respond(LOOKUP, 200, intent(status, ""));
        stripe.respond(CANCEL, 500, "{\"error\": {\"type\": \"api_error\"}}");
        stripe.respond(CANCEL, 200, intent("canceled", ""));
        var moreExpensive = new Charge(ORDER, 58_000, 3, "pi_1");

        assertThat(provider.open(moreExpensive, CARD)).isInstanceOf(NotProcessed.class);
        assertThat(provider.open(moreExpensive, CARD)).isInstanceOf(Opened.class);

        assertThat(stripe.requests())
                .extracting(ScriptedServer.Request::line)
                .containsExactly(LOOKUP, CANCEL, LOOKUP, CANCEL, CREATE);
        assertThat(stripe.requests().getLast().body()).contains("amount=58000");
    }

    @Test
    void a_payment_that_was_never_opened_is_not_made_by_looking_for_it() {
        assertThat(provider.find(UNOPENED)).isEqualTo(new IntentNotFound());
        assertThat(provider.voidAuthorization(UNOPENED)).isEqualTo(new Voided());

        assertThat(stripe.requests()).isEmpty();
    }

    @Test
    void live_keys_do_not_know_test_payments() {
        stripe.respond(LOOKUP, 404, error("resource_missing", "null"));
        stripe.respond(CANCEL, 404, error("resource_missing", "null"));

        assertThat(provider.find(CHARGE)).isEqualTo(new IntentNotFound());
        assertThat(provider.voidAuthorization(CHARGE)).isEqualTo(new Voided());
    }

    @ParameterizedTest
    @CsvSource({
        "succeeded, Refunded",
        "pending, RefundPending",
        "requires_action, RefundPending",
        "failed, RefundFailed",
        "canceled, RefundFailed"
    })
    void a_refund_is_found_again_by_its_name_in_each_of_its_statuses(
            String status, String meaning) {
        stripe.respond(REFUND, 200, refund(status, "r-1"));
        stripe.respond(LOOKUP, 200, intent("succeeded", charge(5_000, refund(status, "r-1"))));

        var response = provider.refund(CHARGE, PART);

        assertThat(response.getClass().getSimpleName()).isEqualTo(meaning);
        assertThat(((Intent) provider.find(CHARGE)).refunds())
                .containsExactly(Map.entry("r-1", response));
        var request = stripe.requests().getFirst();
        assertThat(request.body().split("&"))
                .containsExactlyInAnyOrder(
                        "amount=5000",
                        "metadata[part]=r-1",
                        "metadata[order_id]=" + ORDER,
                        "payment_intent=pi_1");
        assertThat(request.header("Idempotency-Key")).isEqualTo(ORDER + "/refund/r-1");
    }

    @ParameterizedTest
    @CsvSource({
        "400, charge_not_refundable, RefundFailed",
        "400, charge_disputed, RefundRejected",
        "400, balance_insufficient, RefundRejected",
        "429, rate_limit, Unknown",
        "409, idempotency_key_in_use, Unknown"
    })
    void a_rejection_shows_whether_another_attempt_may_work(
            int status, String code, String meaning) {
        stripe.respond(REFUND, status, error(code, "null"));

        assertThat(provider.refund(CHARGE, PART).getClass().getSimpleName()).isEqualTo(meaning);
    }

    /// The statuses of API version 2026-12-16.endive.
    @ParameterizedTest
    @CsvSource({
        "needs_response, OPEN",
        "under_review, OPEN",
        "warning_needs_response, OPEN",
        "warning_under_review, OPEN",
        "appeal_needs_response, OPEN",
        "appeal_under_review, OPEN",
        "warning_closed, CLOSED",
        "won, CLOSED",
        "lost, LOST",
        "prevented, LOST"
    })
    void a_dispute_leads_to_its_order_and_has_a_deadline(
            String stripeStatus, DisputeStatus expected) throws Exception {
        var dispute =
"""
{"id": "dp_1", "object": "dispute", "amount": 55000, "currency": "krw", "charge": "ch_1",
 "payment_intent": "pi_1", "created": 1000, "evidence_details": {"due_by": 2000},
 "is_charge_refundable": false, "metadata": {}, "reason": "fraudulent", "status": "%s"}\
"""
                        .formatted(stripeStatus);
        var created = event("charge.dispute.created", dispute);
        stripe.respond(LOOKUP, 500, "{\"error\": {\"type\": \"api_error\"}}");
        stripe.respond(
                LOOKUP,
                200,
                intent(
                        "succeeded",
                        charge(0, "").replace("\"disputed\": false", "\"disputed\": true")));
        stripe.respond(
                "GET /v1/disputes",
                200,
                "{\"object\": \"list\", \"data\": [%s]}".formatted(dispute));

        assertThat(provider.parseWebhook(signed(created), created.getBytes(UTF_8)))
                .isInstanceOf(Unknown.class);
        assertThat(provider.parseWebhook(signed(created), created.getBytes(UTF_8)))
                .isEqualTo(new PaymentUpdated(ORDER, null));
        assertThat(((Intent) provider.find(CHARGE)).disputes())
                .containsExactly(
                        new Dispute(
                                "dp_1",
                                expected,
                                55_000,
                                "fraudulent",
                                Instant.ofEpochSecond(2_000),
                                Instant.ofEpochSecond(1_000)));
    }

    @ParameterizedTest
    @CsvSource({
        "requires_payment_method, NONE, 0",
        "requires_capture, AUTHORIZED, 0",
        "succeeded, CAPTURED, 5000",
        "succeeded, RETURNED, 55000",
        "canceled, RETURNED, 0"
    })
    void a_payment_shows_where_its_money_is(
            String status, IntentStatus intentStatus, long refunded) {
        stripe.respond(LOOKUP, 200, intent(status, charge(refunded, "")));

        assertThat(provider.find(CHARGE))
                .isEqualTo(
                        new Intent(
                                intentStatus,
                                0,
                                "pi_1",
                                55_000,
                                refunded,
                                WON,
                                Map.of(),
                                List.of()));
    }

    @Test
    void the_books_are_read_by_time_and_cursor() {
        stripe.respond(
                "GET /v1/events",
                200,
                """
                {"object": "list", "url": "/v1/events", "has_more": true, "data": [%s, %s, %s]}\
                """
                        .formatted(
                                event("charge.refunded", refundedCharge()),
                                event("payment_intent.succeeded", intent("succeeded", "")),
                                event("payment_intent.succeeded", "{\"metadata\": {}}")));
        var from = Instant.ofEpochSecond(1_000);

        var page = provider.ledger(from, from.plusSeconds(600), "evt_0");

        assertThat(page.next()).isEqualTo("evt_1");
        assertThat(page.entries())
                .containsExactly(
                        new LedgerEntry(ORDER, IntentStatus.CAPTURED, 55_000, 5_000, WON, "pi_1"),
                        new LedgerEntry(ORDER, IntentStatus.CAPTURED, 55_000, 0, WON, "pi_1"));
        assertThat(stripe.requests().getLast().query())
                .contains("created[gte]=1000", "created[lte]=1600", "starting_after=evt_0");
    }

    @Test
    void webhooks_are_verified_and_say_what_the_customer_approved_at_the_bank() throws Exception {
        var approved =
                event("payment_intent.amount_capturable_updated", intent("requires_capture", ""));
        var refunded = event("charge.refunded", refundedCharge());

        assertThat(provider.parseWebhook(signed(approved), approved.getBytes(UTF_8)))
                .isEqualTo(new PaymentUpdated(ORDER, new PaymentToken("pi_1")));
        assertThat(provider.parseWebhook(signed(refunded), refunded.getBytes(UTF_8)))
                .isEqualTo(new PaymentUpdated(ORDER, null));
        assertThat(provider.parseWebhook(signed("{}"), "{}".getBytes(UTF_8)))
                .isEqualTo(new Unreadable());
        assertThat(provider.parseWebhook(signed("{}"), refunded.getBytes(UTF_8)))
                .isEqualTo(new BadSignature());
        assertThat(provider.parseWebhook(Map.of(), refunded.getBytes(UTF_8)))
                .isEqualTo(new BadSignature());
    }

    @Test
    void without_its_settings_there_are_no_payments() {
        assertThatThrownBy(() -> provider(null, LONG_TIMEOUT))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessage("winemall.payments.stripe.publishable-key is not set");
    }

    private void postponeBy(int days) {
        var until = clock.instant().plus(Duration.ofDays(days));
        purchase = new Purchase(purchase.bill(), purchase.address(), until);
    }

    private void offer(OnlineMethod... methods) {
        shop =
                shop.with(
                        SectionBuilder.from(shop.paymentMethods())
                                .set("onlineMethods", List.of(methods))
                                .build());
    }

    private Map<String, String> signed(String body) throws Exception {
        var now = clock.instant().getEpochSecond();
        return Map.of(
                "stripe-signature", Webhook.Signature.generateSignatureHeader(body, SECRET, now));
    }

    private static String intent(String status, String more) {
        return """
        {"id": "pi_1", "object": "payment_intent", "amount": 55000, "currency": "krw",
         "livemode": true,
         "capture_method": "manual", %s "metadata": {"order_id": "%s"}, "status": "%s"}\
        """
                .formatted(more, ORDER, status);
    }

    private static String charge(long refunded, String refund) {
        return """
        "latest_charge": {"id": "ch_1", "object": "charge", "amount": 55000,
          "disputed": false, "amount_captured": 55000, "amount_refunded": %d, "refunded": %s,
          "refunds": {"object": "list", "has_more": false, "data": [%s]}},\
        """
                .formatted(refunded, refunded == 55_000, refund);
    }

    private static String refundedCharge() {
        return """
        {"id": "ch_1", "object": "charge", "amount": 55000, "amount_refunded": 5000,
         "currency": "krw", "livemode": true,
         "refunded": false, "payment_intent": "pi_1", "metadata": {"order_id": "%s"}}\
        """
                .formatted(ORDER);
    }

    private static String refund(String status, String part) {
        return """
        {"id": "re_1", "object": "refund", "amount": 5000, "payment_intent": "pi_1",
         "metadata": {"part": "%s"}, "status": "%s"}\
        """
                .formatted(part, status);
    }

    private static String event(String type, String object) {
        return """
        {"id": "evt_1", "object": "event", "created": 1234567890, "type": "%s",
         "api_version": "2025-01-27.acacia", "data": {"object": %s}}\
        """
                .formatted(type, object);
    }

    private static String error(String code, String intent) {
        return """
        {"error": {"type": "invalid_request_error", "code": "%s", "payment_intent": %s}}\
        """
                .formatted(code, intent);
    }

    private PaymentProvider provider(@Nullable String publishableKey, Duration timeLimit) {
        return provider(publishableKey, timeLimit, WON);
    }

    private PaymentProvider provider(String publishableKey, PaymentMode mode) {
        return provider(publishableKey, LONG_TIMEOUT, mode);
    }

    private PaymentProvider provider(
            @Nullable String publishableKey, Duration timeLimit, PaymentMode mode) {
        var settings =
                new StripeSettings(
                        stripe.url(),
                        new Secret("sk_live_1"),
                        new Secret(SECRET),
                        publishableKey,
                        1_000);
        return new StripeProvider(
                settings,
                new ShopUrl("https://shop.example"),
                () -> shop,
                () -> mode,
                _ -> purchase,
                TestGuard.of(timeLimit, new SimpleMeterRegistry()),
                clock);
    }
}
