package com.winemall.order.providers.simulator;

import static com.winemall.order.providers.InMemoryPaymentProvider.WON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.AlreadyCaptured;
import com.winemall.order.orders.core.payments.PaymentProvider.AmountMismatch;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorized;
import com.winemall.order.orders.core.payments.PaymentProvider.AutoCaptured;
import com.winemall.order.orders.core.payments.PaymentProvider.BadSignature;
import com.winemall.order.orders.core.payments.PaymentProvider.CaptureRejected;
import com.winemall.order.orders.core.payments.PaymentProvider.Captured;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentNotFound;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.LedgerEntry;
import com.winemall.order.orders.core.payments.PaymentProvider.LedgerPage;
import com.winemall.order.orders.core.payments.PaymentProvider.LedgerUnavailableException;
import com.winemall.order.orders.core.payments.PaymentProvider.NotProcessed;
import com.winemall.order.orders.core.payments.PaymentProvider.PaymentPage;
import com.winemall.order.orders.core.payments.PaymentProvider.PaymentUpdated;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundFailed;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundPending;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundRejected;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundRequest;
import com.winemall.order.orders.core.payments.PaymentProvider.Refunded;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.order.orders.core.payments.PaymentProvider.Voided;
import com.winemall.order.orders.core.payments.PaymentToken;
import com.winemall.order.providers.client.TestGuard;
import com.winemall.starter.secret.Secret;
import com.winemall.test.ScriptedServer;
import com.winemall.test.TestClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.web.client.RestClient;

/// How the provider's responses are interpreted.
class SimulatorProviderTest {

    private static final OrderId ORDER = new OrderId(new UUID(0, 1));
    private static final Charge CHARGE = new Charge(ORDER, 55_000, 2, null);
    private static final RefundRequest PART = new RefundRequest("r-1", 5_000, 55_000);
    private static final PaymentToken CARD = new PaymentToken("tok_ok");
    private static final String WEBHOOK_SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

    private static final String INTENT = "/payment-intents/" + ORDER;
    private static final String AUTHORIZE = "POST " + INTENT + "/authorization";
    private static final String CAPTURE = "POST " + INTENT + "/capture";
    private static final String VOID = "POST " + INTENT + "/void";
    private static final String REFUND = "POST " + INTENT + "/refund";
    private static final String LOOKUP = "GET " + INTENT;
    private static final String CHANGES = "GET /payment-changes";

    @AutoClose private final ScriptedServer simulator = new ScriptedServer();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final PaymentProvider provider = provider(Duration.ofSeconds(30));

    @Test
    void each_call_succeeds_with_a_key_that_a_retry_reuses() {
        stubAllPosts(
                200,
                "{\"postCapture\":{\"refunds\":[{\"name\":\"r-1\",\"status\":\"SUCCEEDED\"}]}}");

        assertThat(provider.authorize(CHARGE, CARD)).isEqualTo(new Authorized(ORDER.toString()));
        assertThat(provider.capture(CHARGE)).isEqualTo(new Captured());
        assertThat(provider.voidAuthorization(CHARGE)).isEqualTo(new Voided());
        assertThat(provider.refund(CHARGE, PART)).isEqualTo(new Refunded());

        var requests = simulator.requests();
        assertThat(requests)
                .extracting(it -> it.header("Idempotency-Key"))
                .containsExactly(
                        ORDER + "/authorization/2",
                        ORDER + "/capture",
                        ORDER + "/void",
                        ORDER + "/refund/r-1");
        assertThat(requests.getFirst().body())
                .contains("\"amount\":55000", "\"attempt\":2", "\"token\":\"tok_ok\"");
        assertThat(requests.getLast().body()).contains("\"amount\":5000");
    }

    @Test
    void a_refund_may_be_pending_or_never_possible() {
        simulator.respond(
                REFUND,
                200,
                "{\"postCapture\":{\"refunds\":[{\"name\":\"r-1\",\"status\":\"PENDING\"}]}}");
        simulator.respond(REFUND, 409, "{\"code\":\"TOO_MANY_CANCELLATIONS\"}");

        assertThat(provider.refund(CHARGE, PART)).isEqualTo(new RefundPending());
        assertThat(provider.refund(CHARGE, PART))
                .isEqualTo(new RefundFailed("TOO_MANY_CANCELLATIONS"));
    }

    @Test
    void an_immediate_payment_of_another_total_does_not_count() {
        stubAllPosts(200, "{\"status\":\"CAPTURED\",\"amount\":500}");

        assertThat(provider.authorize(CHARGE, CARD)).isEqualTo(new AmountMismatch());
    }

    @Test
    void a_provider_that_charges_at_once_says_so() {
        stubAllPosts(200, "{\"status\":\"CAPTURED\"}");

        assertThat(provider.authorize(CHARGE, CARD)).isEqualTo(new AutoCaptured(ORDER.toString()));
    }

    @ParameterizedTest
    @CsvSource({
        "402, CARD_DECLINED",
        "402, TOKEN_UNKNOWN",
        "409, INTENT_CLOSED",
        "400, INVALID_REQUEST",
        "422, AMOUNT_MISMATCH"
    })
    void a_card_is_declined_for_a_reason(int httpStatus, String code) {
        stubAllPosts(httpStatus, "{\"code\":\"" + code + "\"}");

        assertThat(provider.authorize(CHARGE, CARD)).isEqualTo(new Declined(code));
    }

    @Test
    void impossible_operations_are_recognised() {
        stubAllPosts(409, "{\"code\":\"NO\"}");

        assertThat(provider.capture(CHARGE)).isEqualTo(new CaptureRejected("NO"));
        assertThat(provider.voidAuthorization(CHARGE)).isEqualTo(new AlreadyCaptured());
        assertThat(provider.refund(CHARGE, PART)).isEqualTo(new RefundRejected("NO"));
    }

    @Test
    void only_503_and_429_say_that_nothing_was_done() {
        stubAllPosts(503, "{\"code\":\"SERVICE_UNAVAILABLE\"}");
        simulator.respond(AUTHORIZE, 429, "");
        simulator.respond(AUTHORIZE, 500, "<html>");
        simulator.respond(AUTHORIZE, 408, "");

        assertThat(Stream.generate(() -> provider.authorize(CHARGE, CARD)).limit(4))
                .containsExactly(
                        new NotProcessed("SERVICE_UNAVAILABLE"),
                        new NotProcessed("HTTP 429"),
                        new Unknown("HTTP 500"),
                        new Unknown("HTTP 408"));
        assertThat(provider.capture(CHARGE)).isInstanceOf(Unknown.class);
    }

    @Test
    void an_invalid_key_alerts_the_operator_and_no_card_is_declined_for_it() {
        stubAllPosts(401, "{\"code\":\"UNAUTHORIZED\"}");

        assertThat(provider.authorize(CHARGE, CARD)).isEqualTo(new NotProcessed("UNAUTHORIZED"));
        assertThat(provider.capture(CHARGE)).isEqualTo(new Unknown("UNAUTHORIZED"));

        assertThat(meters.get("winemall.payment.key.rejected").counter().count()).isEqualTo(2);
    }

    @Test
    void an_unreachable_provider_has_done_nothing() {
        simulator.close();

        assertThat(provider.authorize(CHARGE, CARD)).isInstanceOf(NotProcessed.class);
        assertThat(provider.capture(CHARGE)).isInstanceOf(Unknown.class);
        assertThat(provider.find(CHARGE)).isInstanceOf(Unknown.class);
    }

    /// Spring 7.0 reports an error in the body of a response with another exception than one before
    /// its headers.
    @Test
    void after_half_a_response_the_result_is_unknown() {
        simulator.truncateResponse(AUTHORIZE);

        assertThat(provider.authorize(CHARGE, CARD)).isInstanceOf(Unknown.class);
    }

    @Test
    void after_a_timeout_the_result_is_unknown() {
        simulator.neverRespond(AUTHORIZE);

        assertThat(provider(Duration.ofMillis(300)).authorize(CHARGE, CARD))
                .isInstanceOf(Unknown.class);
    }

    @ParameterizedTest
    @CsvSource({
        "REQUIRES_PAYMENT, NONE",
        "AUTHORIZED, AUTHORIZED",
        "CAPTURED, CAPTURED",
        "VOIDED, RETURNED",
        "REFUNDED, RETURNED"
    })
    void the_state_of_an_intent_is_read(String intentStatus, IntentStatus expected) {
        simulator.respond(
                LOOKUP,
                200,
                """
                {"id":"%s","status":"%s","attempt":2,"amount":55000,"refunded":10}
                """
                        .formatted(ORDER, intentStatus));

        assertThat(provider.find(CHARGE))
                .isEqualTo(
                        new Intent(
                                expected,
                                2,
                                ORDER.toString(),
                                55_000,
                                10,
                                WON,
                                Map.of(),
                                List.of()));
    }

    @Test
    void an_unknown_intent_is_not_a_failure() {
        simulator.respond(LOOKUP, 404, "{\"code\":\"NOT_FOUND\"}");
        simulator.respond(LOOKUP, 200, "{\"status\":\"WHATEVER\"}");

        assertThat(provider.find(CHARGE)).isEqualTo(new IntentNotFound());
        assertThat(provider.find(CHARGE)).isInstanceOf(Unknown.class);
    }

    @Test
    void the_circuit_breaker_opens_after_repeated_failures() {
        stubAllPosts(500, "");

        IntStream.range(0, 10).forEach(_ -> provider.capture(CHARGE));

        var rejected = provider.authorize(CHARGE, CARD);

        assertThat(rejected).isInstanceOf(NotProcessed.class);
        assertThat(simulator.requests()).hasSize(10);
    }

    @Test
    void a_declined_card_does_not_count_against_the_provider() {
        stubAllPosts(402, "{\"code\":\"CARD_DECLINED\"}");

        IntStream.range(0, 20).forEach(_ -> provider.authorize(CHARGE, CARD));

        assertThat(simulator.requests()).hasSize(20);
    }

    @Test
    void a_payment_begins_at_the_providers_page() {
        simulator.respond("POST /payment-sessions", 200, "{\"url\":\"http://pay.test/pay/pay_1\"}");

        var started = provider.begin(CHARGE, URI.create("http://shop.test/orders/1"));

        assertThat(started)
                .isEqualTo(new PaymentPage(URI.create("http://pay.test/pay/pay_1"), Map.of()));
        assertThat(simulator.requests().getFirst().body())
                .contains("\"amount\":55000", "\"returnTo\":\"http://shop.test/orders/1\"");
    }

    @Test
    void the_ledger_is_read_by_time_and_cursor() {
        simulator.respond(
                CHANGES,
                200,
                """
                {"content":[{"id":"%s","status":"CAPTURED","amount":100,"refunded":10,
                  "postCapture":{"disputes":[{"id":"dispute-1","status":"OPEN","amount":90,
                    "reason":"fraudulent","openedAt":"2026-12-01T00:01:00Z"}]}}],"next":"a b"}
                """
                        .formatted(ORDER));
        simulator.respond(CHANGES, 503, "");
        var from = Instant.parse("2026-12-01T00:00:00Z");

        var page = provider.ledger(from, from.plusSeconds(600), null);

        assertThat(page)
                .isEqualTo(
                        new LedgerPage(
                                List.of(
                                        new LedgerEntry(
                                                ORDER, IntentStatus.CAPTURED, 100, 10, WON)),
                                Set.of(ORDER),
                                "a b"));
        assertThat(simulator.requests().getFirst().query())
                .isEqualTo("from=2026-12-01T00:00:00Z&until=2026-12-01T00:10:00Z&cursor=");
        assertThatThrownBy(() -> provider.ledger(from, from, "a b"))
                .isInstanceOf(LedgerUnavailableException.class);
    }

    @Test
    void a_signed_webhook_says_which_payment_was_approved() {
        var body =
                "{\"data\":{\"orderId\":\"%s\",\"paymentKey\":\"pay_1\"}}"
                        .formatted(ORDER)
                        .getBytes(UTF_8);
        var headers =
                Map.of(
                        "webhook-id",
                        "pay_1",
                        "webhook-timestamp",
                        "1614265330",
                        "webhook-signature",
                        "v1,z79EVCP8fH/PnbtDKV438VQ6Trzz4Mlt70ZQj+Qpbm4=");

        assertThat(provider.parseWebhook(headers, body))
                .isEqualTo(new PaymentUpdated(ORDER, new PaymentToken("pay_1")));
        assertThat(provider.parseWebhook(headers, "{}".getBytes(UTF_8)))
                .isEqualTo(new BadSignature());
        assertThat(provider.parseWebhook(Map.of(), body)).isEqualTo(new BadSignature());
    }

    private void stubAllPosts(int status, String body) {
        List.of(AUTHORIZE, CAPTURE, VOID, REFUND)
                .forEach(request -> simulator.respond(request, status, body));
    }

    private PaymentProvider provider(Duration timeLimit) {
        var settings = new ProviderSettings(simulator.url(), new Secret(WEBHOOK_SECRET));
        return new SimulatorProvider(
                settings,
                () -> WON,
                RestClient.builder(),
                TestGuard.of(timeLimit, meters),
                new MockEnvironment(),
                new TestClock(Instant.ofEpochSecond(1_614_265_330)));
    }
}
