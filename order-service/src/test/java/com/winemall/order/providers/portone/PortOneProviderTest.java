package com.winemall.order.providers.portone;

import static com.winemall.order.providers.InMemoryPaymentProvider.WON;
import static com.winemall.order.providers.portone.PortOneResponses.cancellation;
import static com.winemall.order.providers.portone.PortOneResponses.cancelled;
import static com.winemall.order.providers.portone.PortOneResponses.event;
import static com.winemall.order.providers.portone.PortOneResponses.events;
import static com.winemall.order.providers.portone.PortOneResponses.payment;
import static com.winemall.order.providers.portone.PortOneResponses.read;
import static com.winemall.order.providers.portone.PortOneResponses.rejectedConfirmation;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.AlreadyCaptured;
import com.winemall.order.orders.core.payments.PaymentProvider.AmountMismatch;
import com.winemall.order.orders.core.payments.PaymentProvider.AutoCaptured;
import com.winemall.order.orders.core.payments.PaymentProvider.BadSignature;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeOpened;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentNotFound;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.Irrelevant;
import com.winemall.order.orders.core.payments.PaymentProvider.LedgerEntry;
import com.winemall.order.orders.core.payments.PaymentProvider.NotProcessed;
import com.winemall.order.orders.core.payments.PaymentProvider.PaymentPage;
import com.winemall.order.orders.core.payments.PaymentProvider.PaymentUpdated;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundRequest;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.order.orders.core.payments.PaymentProvider.Unreadable;
import com.winemall.order.orders.core.payments.PaymentProvider.Voided;
import com.winemall.order.orders.core.payments.PaymentToken;
import com.winemall.order.providers.client.TestGuard;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.secret.Secret;
import com.winemall.test.ScriptedServer;
import com.winemall.test.TestClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.portone.sdk.server.payment.CancelPaymentBody;
import io.portone.sdk.server.payment.ConfirmPaymentBody;
import io.portone.sdk.server.payment.GetAllPaymentEventsByCursorBody;
import io.portone.sdk.server.webhook.WebhookTransactionPaid;
import io.portone.sdk.server.webhook.WebhookVerifier;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.client.RestClient;

/// Requests and responses are read by the types of PortOne's own client.
class PortOneProviderTest {

    private static final OrderId ORDER = new OrderId(new UUID(0, 1));
    private static final String ID = "00000000000000000000000000000001";
    private static final Charge CHARGE = new Charge(ORDER, 55_000, 2, ID);
    private static final PaymentToken TOKEN = new PaymentToken("approved");

    private static final RefundRequest PART = new RefundRequest("r-1", 5_000, 55_000);

    private static final String PAYMENT = "GET /payments/" + ID;
    private static final String CONFIRM = "POST /payments/" + ID + "/confirm";
    private static final String CANCEL = "POST /payments/" + ID + "/cancel";
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(10);
    private static final byte[] KEY = "a key of sixteen".getBytes(UTF_8);

    @AutoClose private final ScriptedServer portOne = new ScriptedServer();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final TestClock clock = new TestClock(Instant.parse("2026-12-20T08:05:00Z"));
    private final PaymentProvider provider = provider("store-1", LONG_TIMEOUT);

    @Test
    void the_page_gets_the_parameters_of_the_window() {
        var started = provider.begin(CHARGE, URI.create("https://shop.example/orders/" + ORDER));

        assertThat(started)
                .isEqualTo(
                        new PaymentPage(
                                URI.create("/pay/" + ORDER),
                                Map.of(
                                        "provider",
                                        "PORTONE",
                                        "storeId",
                                        "store-1",
                                        "channelKey",
                                        "channel-1",
                                        "paymentId",
                                        ID,
                                        "payMethod",
                                        "CARD",
                                        "currency",
                                        "KRW")));
    }

    @Test
    void a_payment_is_confirmed_with_our_amount_and_charged_at_once() {
        portOne.respond(CONFIRM, 200, PortOneResponses.confirmed());
        portOne.respond(PAYMENT, 200, payment("PAID", 55_000, 0, ""));

        assertThat(provider.authorize(CHARGE, TOKEN)).isEqualTo(new AutoCaptured(ID));

        var request = portOne.requests().getFirst();
        var body = read(ConfirmPaymentBody.Companion.serializer(), request.body());
        assertThat(body.getStoreId()).isEqualTo("store-1");
        assertThat(body.getPaymentToken()).isEqualTo("approved");
        assertThat(body.getTotalAmount()).isEqualTo(55_000);
        assertThat(body.isTest()).isFalse();
        assertThat(body.getCurrency())
                .isEqualTo(io.portone.sdk.server.common.Currency.Krw.INSTANCE);
        assertThat(request.header("Authorization")).isEqualTo("PortOne secret");
        assertThat(request.header("Idempotency-Key")).isEqualTo("\"" + ID + "-confirm-2\"");
    }

    @Test
    void declined_cards_do_not_count_against_portone() {
        portOne.respond(CONFIRM, 502, PortOneResponses.declinedByBank());
        portOne.respond(PAYMENT, 200, payment("FAILED", 55_000, 0, ""));

        var respondsWith = IntStream.range(0, 20).mapToObj(_ -> provider.authorize(CHARGE, TOKEN));

        assertThat(respondsWith).containsOnly(new Declined("한도초과"));
    }

    @Test
    void failures_of_a_gateway_open_the_circuit_breaker() {
        portOne.respond(CONFIRM, 502, "<html>");

        var respondsWith = IntStream.range(0, 11).mapToObj(_ -> provider.authorize(CHARGE, TOKEN));

        assertThat(respondsWith).endsWith(new NotProcessed("CallNotPermittedException"));
    }

    @Test
    void what_an_earlier_confirmation_charged_counts() {
        portOne.respond(CONFIRM, 409, rejectedConfirmation("ALREADY_PAID"));
        portOne.respond(PAYMENT, 200, payment("PAID", 55_000, 0, ""));

        assertThat(provider.authorize(CHARGE, TOKEN)).isEqualTo(new AutoCaptured(ID));
    }

    @Test
    void a_payment_of_another_amount_does_not_pay_the_order() {
        portOne.respond(CONFIRM, 409, rejectedConfirmation("ALREADY_PAID"));
        portOne.respond(PAYMENT, 200, payment("PAID", 100, 0, ""));

        assertThat(provider.authorize(CHARGE, TOKEN)).isEqualTo(new AmountMismatch());
    }

    @Test
    void a_lost_response_is_unknown_and_so_is_a_request_in_progress() {
        portOne.neverRespond(CONFIRM);
        var withShortTimeout = provider("store-1", Duration.ofSeconds(1));
        assertThat(withShortTimeout.authorize(CHARGE, TOKEN)).isInstanceOf(Unknown.class);
        assertThat(portOne.requests()).hasSize(1);

        portOne.respond(CANCEL, 409, "{\"type\": \"IDEMPOTENCY_OUTSTANDING_REQUEST\"}");
        assertThat(provider.refund(CHARGE, PART))
                .isEqualTo(new Unknown("IDEMPOTENCY_OUTSTANDING_REQUEST"));
    }

    @ParameterizedTest
    @CsvSource({"401, true", "403, true", "500, false"})
    void a_ledger_that_cannot_be_read_says_whether_the_key_is_invalid(
            int status, boolean isKeyRejected) {
        portOne.respond("GET /payment-events-by-cursor", status, "{}");

        assertThatThrownBy(() -> provider.ledger(Instant.EPOCH, Instant.EPOCH, null))
                .isInstanceOfSatisfying(
                        PaymentProvider.LedgerUnavailableException.class,
                        e -> assertThat(e.isKeyRejected()).isEqualTo(isKeyRejected));
    }

    @Test
    void an_invalid_key_alerts_the_operator_and_declines_no_card() {
        portOne.respond(CONFIRM, 401, rejectedConfirmation("UNAUTHORIZED"));

        assertThat(provider.authorize(CHARGE, TOKEN)).isEqualTo(new NotProcessed("UNAUTHORIZED"));

        assertThat(meters.get("winemall.payment.key.rejected").counter().count()).isEqualTo(1);
    }

    @Test
    void what_was_charged_has_to_be_refunded() {
        portOne.respond(PAYMENT, 200, payment("PAID", 55_000, 0, ""));
        portOne.respond(PAYMENT, 200, payment("READY", 55_000, 0, ""));
        portOne.respond(PAYMENT, 404, rejectedConfirmation("PAYMENT_NOT_FOUND"));

        assertThat(provider.voidAuthorization(CHARGE)).isEqualTo(new AlreadyCaptured());
        assertThat(provider.voidAuthorization(CHARGE)).isEqualTo(new Voided());
        assertThat(provider.voidAuthorization(CHARGE)).isEqualTo(new Voided());
    }

    @ParameterizedTest
    @CsvSource({
        "false, LIVE, AutoCaptured",
        "false, TEST, Rejected",
        "true, TEST, AutoCaptured",
        "true, LIVE, Rejected"
    })
    void only_a_payment_of_the_expected_channel_counts_whatever_the_confirmation_says(
            boolean trial, String channel, String meaning) {
        portOne.respond(CONFIRM, 200, PortOneResponses.confirmed());
        portOne.respond(PAYMENT, 200, payment("PAID", 55_000, 0, "").replace("LIVE", channel));

        var response =
                provider("store-1", LONG_TIMEOUT, new PaymentMode("KRW", trial), null)
                        .authorize(CHARGE, TOKEN);

        assertThat(response.getClass().getSimpleName()).isEqualTo(meaning);
        assertThat(
                        read(
                                        ConfirmPaymentBody.Companion.serializer(),
                                        portOne.requests().getFirst().body())
                                .isTest())
                .isEqualTo(trial);
    }

    @Test
    void where_the_window_charges_by_itself_the_payment_is_only_looked_up() {
        portOne.respond(PAYMENT, 200, payment("READY", 55_000, 0, ""));
        portOne.respond(PAYMENT, 200, payment("PAID", 55_000, 0, ""));

        assertThat(provider.authorize(CHARGE, new PaymentToken(ID)))
                .isEqualTo(new Declined("nothing was paid"));
        assertThat(provider.authorize(CHARGE, new PaymentToken(ID)))
                .isEqualTo(new AutoCaptured(ID));

        assertThat(portOne.requests())
                .extracting(ScriptedServer.Request::line)
                .containsOnly(PAYMENT);
    }

    @Test
    void the_window_gets_the_kind_of_cash_receipt_that_is_set() {
        var page =
                (PaymentPage)
                        provider("store-1", LONG_TIMEOUT, WON, PortOneSettings.CashReceipt.PERSONAL)
                                .begin(CHARGE, URI.create("https://shop.example"));

        assertThat(page.parameters()).containsEntry("cashReceiptType", "PERSONAL");
    }

    @ParameterizedTest
    @CsvSource({"SUCCEEDED, Refunded", "REQUESTED, RefundPending", "FAILED, RefundFailed"})
    void a_refund_is_found_again_by_its_name_in_each_of_its_statuses(
            String status, String meaning) {
        var made = cancellation(status, "refund r-1", 5_000);
        portOne.respond(CANCEL, 200, cancelled(made));
        portOne.respond(PAYMENT, 200, payment("PARTIAL_CANCELLED", 55_000, 5_000, made));

        var response = provider.refund(CHARGE, PART);

        assertThat(response.getClass().getSimpleName()).isEqualTo(meaning);
        assertThat(((Intent) provider.find(CHARGE)).refunds())
                .containsExactly(Map.entry("r-1", response));
        var body =
                read(
                        CancelPaymentBody.Companion.serializer(),
                        portOne.requests().getFirst().body());
        assertThat(body.getAmount()).isEqualTo(5_000);
        assertThat(body.getCurrentCancellableAmount()).isEqualTo(55_000);
        assertThat(body.getReason()).isEqualTo("refund r-1");
    }

    /// Statuses and types of `POST /payments/{paymentId}/cancel` in PortOne's OpenAPI description
    /// of 2026-08-06. Its client 0.24.0 does not know all of them.
    @ParameterizedTest
    @CsvSource({
        "409, MAX_CANCEL_COUNT_REACHED, RefundFailed",
        "409, CANCEL_AMOUNT_EXCEEDS_CANCELLABLE_AMOUNT, RefundFailed",
        "400, INVALID_REQUEST, RefundFailed",
        "502, PG_PROVIDER, RefundRejected",
        "409, CANCELLABLE_AMOUNT_CONSISTENCY_BROKEN, Unknown",
        "409, PAYMENT_ALREADY_CANCELLED, Unknown",
        "401, UNAUTHORIZED, Unknown"
    })
    void a_rejection_shows_whether_another_attempt_may_work(
            int status, String type, String meaning) {
        portOne.respond(CANCEL, status, "{\"type\": \"%s\"}".formatted(type));

        assertThat(provider.refund(CHARGE, PART).getClass().getSimpleName()).isEqualTo(meaning);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UNRESOLVED", "RESOLVED"})
    void a_dispute_has_no_deadline_and_no_winner(String portOneStatus) throws Exception {
        var webhook =
                "{\"type\": \"Transaction.DisputeCreated\", \"data\": {\"paymentId\": \"%s\"}}"
                        .formatted(ID);
        assertThat(provider.parseWebhook(signed(webhook), webhook.getBytes(UTF_8)))
                .isEqualTo(new DisputeOpened(ORDER));
        portOne.respond(PAYMENT, 200, PortOneResponses.disputed(portOneStatus));
        var openedAt = Instant.parse("2026-12-21T09:00:00Z");

        assertThat(((Intent) provider.find(CHARGE)).disputes())
                .containsExactly(
                        new Dispute(
                                "dispute-1", DisputeStatus.OPEN, 55_000, "미배송", null, openedAt));
    }

    @ParameterizedTest
    @CsvSource({
        "READY, NONE, 0",
        "FAILED, NONE, 0",
        "PAID, CAPTURED, 0",
        "PARTIAL_CANCELLED, CAPTURED, 5000",
        "CANCELLED, RETURNED, 55000"
    })
    void a_payment_shows_where_its_money_is(
            String status, IntentStatus intentStatus, long refunded) {
        portOne.respond(PAYMENT, 200, payment(status, 55_000, refunded, ""));

        assertThat(provider.find(CHARGE))
                .isInstanceOfSatisfying(
                        Intent.class,
                        intent -> {
                            assertThat(intent.status()).isEqualTo(intentStatus);
                            assertThat(intent.amount()).isEqualTo(55_000);
                            assertThat(intent.refunded()).isEqualTo(refunded);
                        });
    }

    @Test
    void what_is_not_decided_yet_is_unknown() {
        portOne.respond(PAYMENT, 200, payment("PAY_PENDING", 55_000, 0, ""));
        portOne.respond(PAYMENT, 404, rejectedConfirmation("PAYMENT_NOT_FOUND"));

        assertThat(provider.find(CHARGE)).isEqualTo(new Unknown("PAY_PENDING"));
        assertThat(provider.find(CHARGE)).isEqualTo(new IntentNotFound());
    }

    @Test
    void the_books_are_read_by_time_and_leave_out_what_is_no_order() {
        var from = Instant.parse("2026-12-19T15:00:00Z");
        portOne.respond(
                "GET /payment-events-by-cursor",
                200,
                events(
                        event("PAID", new UUID(0, 2).toString(), 30_000),
                        event("PARTIAL_CANCELLED", ID, 55_000),
                        event("PAID", "invoice-17", 9_000)));
        portOne.respond(PAYMENT, 200, payment("PARTIAL_CANCELLED", 55_000, 5_000, ""));

        var page = provider.ledger(from, from.plusSeconds(600), "cursor-0");

        assertThat(page.next()).isNull();
        assertThat(page.entries())
                .containsExactly(
                        new LedgerEntry(
                                new OrderId(new UUID(0, 2)), IntentStatus.CAPTURED, 30_000, 0, WON),
                        new LedgerEntry(ORDER, IntentStatus.CAPTURED, 55_000, 5_000, WON));
        var query = String.valueOf(portOne.requests().getFirst().query());
        var body =
                read(
                        GetAllPaymentEventsByCursorBody.Companion.serializer(),
                        query.replace("requestBody=", ""));
        assertThat(body.getFrom()).isEqualTo(from);
        assertThat(body.getCursor()).isEqualTo("cursor-0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"items", "paymentEvent", "paymentId", "cursor", "channel"})
    void a_ledger_in_another_format_is_unavailable_and_not_empty(String renamedField) {
        portOne.respond(
                "GET /payment-events-by-cursor",
                200,
                events(event("PAID", ID, 55_000)).replace('"' + renamedField + '"', "\"other\""));

        assertThatThrownBy(() -> provider.ledger(Instant.EPOCH, Instant.EPOCH, null))
                .isInstanceOf(PaymentProvider.LedgerUnavailableException.class);
    }

    @Test
    void webhooks_are_accepted_if_portones_own_client_would() throws Exception {
        // Its client reads the system's clock.
        clock.advance(Duration.between(clock.instant(), Instant.now()));
        var body =
                """
                {"type": "Transaction.Paid", "timestamp": "2026-12-20T08:00:00Z",
                 "data": {"paymentId": "%s", "storeId": "store-1", "transactionId": "0193d1b4"}}\
                """
                        .formatted(ID);
        var headers = signed(body);

        var officialWebhook =
                new WebhookVerifier(KEY)
                        .verify(
                                body,
                                headers.get("webhook-id"),
                                headers.get("webhook-signature"),
                                headers.get("webhook-timestamp"));

        assertThat(officialWebhook).isInstanceOf(WebhookTransactionPaid.class);
        assertThat(provider.parseWebhook(headers, body.getBytes(UTF_8)))
                .isEqualTo(new PaymentUpdated(ORDER, new PaymentToken(ID)));
        assertThat(provider.parseWebhook(headers, "{}".getBytes(UTF_8)))
                .isEqualTo(new BadSignature());
    }

    @Test
    void webhooks_about_something_else_are_ignored() throws Exception {
        var body = "{\"type\": \"BillingKey.Issued\", \"data\": {}}";

        assertThat(provider.parseWebhook(signed(body), body.getBytes(UTF_8)))
                .isEqualTo(new Irrelevant());
    }

    @ParameterizedTest
    @ValueSource(strings = {"no json", "{\"payment_id\": \"1\", \"status\": \"Paid\"}"})
    void a_webhook_of_another_version_is_unreadable(String body) throws Exception {
        assertThat(provider.parseWebhook(signed(body), body.getBytes(UTF_8)))
                .isEqualTo(new Unreadable());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " "})
    void without_its_settings_there_are_no_payments(String storeId) {
        assertThatThrownBy(() -> provider(storeId, LONG_TIMEOUT))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessage("winemall.payments.portone.store-id is not set");
    }

    private Map<String, String> signed(String body) throws Exception {
        var time = String.valueOf(clock.instant().getEpochSecond());
        var mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(KEY, "HmacSHA256"));
        var signature = mac.doFinal(("webhook-1." + time + "." + body).getBytes(UTF_8));
        return Map.of(
                "webhook-id",
                "webhook-1",
                "webhook-timestamp",
                time,
                "webhook-signature",
                "v1," + Base64.getEncoder().encodeToString(signature));
    }

    private PaymentProvider provider(@Nullable String storeId, Duration timeLimit) {
        return provider(storeId, timeLimit, WON, null);
    }

    private PaymentProvider provider(
            @Nullable String storeId,
            Duration timeLimit,
            PaymentMode mode,
            PortOneSettings.@Nullable CashReceipt cashReceipt) {
        var settings =
                new PortOneSettings(
                        portOne.url(),
                        new Secret("secret"),
                        new Secret(Base64.getEncoder().encodeToString(KEY)),
                        storeId,
                        "channel-1",
                        "CARD",
                        cashReceipt);
        return new PortOneProvider(
                settings, () -> mode, RestClient.builder(), TestGuard.of(timeLimit, meters), clock);
    }
}
