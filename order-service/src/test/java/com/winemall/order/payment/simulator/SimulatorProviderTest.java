package com.winemall.order.payment.simulator;

import static com.winemall.order.payment.RememberingProvider.WON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.winemall.contracts.OrderId;
import com.winemall.order.core.Charge;
import com.winemall.order.core.PaymentProvider;
import com.winemall.order.core.PaymentProvider.About;
import com.winemall.order.core.PaymentProvider.AlreadyCaptured;
import com.winemall.order.core.PaymentProvider.Authorized;
import com.winemall.order.core.PaymentProvider.BadSignature;
import com.winemall.order.core.PaymentProvider.CaptureRefused;
import com.winemall.order.core.PaymentProvider.Captured;
import com.winemall.order.core.PaymentProvider.Charged;
import com.winemall.order.core.PaymentProvider.Declined;
import com.winemall.order.core.PaymentProvider.Intent;
import com.winemall.order.core.PaymentProvider.LedgerEntry;
import com.winemall.order.core.PaymentProvider.LedgerPage;
import com.winemall.order.core.PaymentProvider.LedgerUnavailable;
import com.winemall.order.core.PaymentProvider.Money;
import com.winemall.order.core.PaymentProvider.NotDone;
import com.winemall.order.core.PaymentProvider.NotKnown;
import com.winemall.order.core.PaymentProvider.PaymentPage;
import com.winemall.order.core.PaymentProvider.RefundFailed;
import com.winemall.order.core.PaymentProvider.RefundPending;
import com.winemall.order.core.PaymentProvider.RefundRefused;
import com.winemall.order.core.PaymentProvider.RefundRequest;
import com.winemall.order.core.PaymentProvider.Refunded;
import com.winemall.order.core.PaymentProvider.Released;
import com.winemall.order.core.PaymentProvider.Unknown;
import com.winemall.order.core.PaymentToken;
import com.winemall.order.payment.TestGuard;
import com.winemall.starter.secret.Secret;
import com.winemall.test.TestClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.web.client.RestClient;

/// How the provider's responses are interpreted.
class SimulatorProviderTest {

    private static final OrderId ORDER = new OrderId(new UUID(0, 1));
    private static final Charge CHARGE = new Charge(ORDER, 55_000, 2, null);
    private static final RefundRequest REFUND = new RefundRequest("r-1", 5_000, 55_000);
    private static final PaymentToken CARD = new PaymentToken("tok_ok");
    private static final String WEBHOOK_SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final CountDownLatch over = new CountDownLatch(1);
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private HttpServer server;
    private int status = 200;
    private String body = "{}";
    private boolean silent;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext(
                "/",
                exchange -> {
                    requests.add(
                            exchange.getRequestMethod()
                                    + " "
                                    + exchange.getRequestURI()
                                    + " "
                                    + exchange.getRequestHeaders().getFirst("Idempotency-Key")
                                    + " "
                                    + new String(
                                            exchange.getRequestBody().readAllBytes(),
                                            StandardCharsets.UTF_8));
                    if (silent) {
                        awaitEnd();
                    }
                    var answer = body.getBytes(StandardCharsets.UTF_8);
                    exchange.sendResponseHeaders(status, answer.length);
                    try (var out = exchange.getResponseBody()) {
                        out.write(answer);
                    }
                });
        server.start();
    }

    @AfterEach
    void stop() {
        over.countDown();
        server.stop(0);
    }

    @Test
    void every_call_has_a_key_that_a_repetition_has_too() {
        var provider = provider();

        provider.authorize(CHARGE, CARD);
        provider.capture(CHARGE);
        provider.release(CHARGE);
        provider.refund(CHARGE, REFUND);

        assertThat(requests).hasSize(4);
        var intent = "POST /payment-intents/" + ORDER;
        assertThat(requests.get(0))
                .startsWith(intent + "/authorization " + ORDER + "/authorization/2 ")
                .contains("\"amount\":55000", "\"attempt\":2", "\"token\":\"tok_ok\"");
        assertThat(requests.get(1)).startsWith(intent + "/capture " + ORDER + "/capture ");
        assertThat(requests.get(2)).startsWith(intent + "/void " + ORDER + "/void ");
        assertThat(requests.get(3))
                .startsWith(intent + "/refund " + ORDER + "/refund/r-1 ")
                .contains("\"amount\":5000");
    }

    @Test
    void a_refund_may_be_pending_or_never_possible() {
        answer(200, "{\"aftermath\":{\"refunds\":[{\"name\":\"r-1\",\"status\":\"PENDING\"}]}}");
        assertThat(provider().refund(CHARGE, REFUND)).isEqualTo(new RefundPending());

        answer(409, "{\"code\":\"TOO_MANY_CANCELLATIONS\"}");
        assertThat(provider().refund(CHARGE, REFUND))
                .isEqualTo(new RefundFailed("TOO_MANY_CANCELLATIONS"));
    }

    @Test
    void successful_answers_are_recognised() {
        var provider = provider();

        assertThat(provider.authorize(CHARGE, CARD)).isEqualTo(new Authorized(ORDER.toString()));
        assertThat(provider.capture(CHARGE)).isEqualTo(new Captured());
        assertThat(provider.release(CHARGE)).isEqualTo(new Released());
        assertThat(provider.refund(CHARGE, REFUND)).isEqualTo(new Refunded());
    }

    @Test
    void a_provider_that_charges_at_once_says_so() {
        answer(200, "{\"status\":\"CAPTURED\"}");

        assertThat(provider().authorize(CHARGE, CARD)).isEqualTo(new Charged(ORDER.toString()));
    }

    @ParameterizedTest
    @CsvSource({
        "402, CARD_DECLINED",
        "402, TOKEN_UNKNOWN",
        "409, INTENT_CLOSED",
        "400, INVALID_REQUEST",
        "422, AMOUNT_MISMATCH"
    })
    void a_card_is_declined_for_a_reason(int answered, String code) {
        answer(answered, "{\"code\":\"" + code + "\"}");

        assertThat(provider().authorize(CHARGE, CARD)).isEqualTo(new Declined(code));
    }

    @Test
    void impossible_operations_are_recognised() {
        answer(409, "{\"code\":\"NO\"}");

        assertThat(provider().capture(CHARGE)).isEqualTo(new CaptureRefused("NO"));
        assertThat(provider().release(CHARGE)).isEqualTo(new AlreadyCaptured());
        assertThat(provider().refund(CHARGE, REFUND)).isEqualTo(new RefundRefused("NO"));
    }

    @Test
    void only_503_and_429_say_that_nothing_was_done() {
        answer(503, "{\"code\":\"SERVICE_UNAVAILABLE\"}");
        assertThat(provider().authorize(CHARGE, CARD))
                .isEqualTo(new NotDone("SERVICE_UNAVAILABLE"));
        assertThat(provider().capture(CHARGE)).isInstanceOf(Unknown.class);
        answer(429, "");
        assertThat(provider().authorize(CHARGE, CARD)).isEqualTo(new NotDone("HTTP 429"));
        answer(500, "<html>");
        assertThat(provider().authorize(CHARGE, CARD)).isEqualTo(new Unknown("HTTP 500"));
        answer(408, "");
        assertThat(provider().authorize(CHARGE, CARD)).isEqualTo(new Unknown("HTTP 408"));
    }

    @Test
    void a_wrong_key_alerts_the_operator_and_no_card_is_declined_for_it() {
        answer(401, "{\"code\":\"UNAUTHORIZED\"}");

        assertThat(provider().authorize(CHARGE, CARD)).isEqualTo(new NotDone("UNAUTHORIZED"));
        assertThat(provider().capture(CHARGE)).isEqualTo(new Unknown("UNAUTHORIZED"));

        assertThat(meters.get("winemall.payment.key.refused").counter().count()).isEqualTo(2);
    }

    @Test
    void an_unreachable_provider_has_done_nothing() {
        server.stop(0);

        assertThat(provider().authorize(CHARGE, CARD)).isInstanceOf(NotDone.class);
        assertThat(provider().capture(CHARGE)).isInstanceOf(Unknown.class);
        assertThat(provider().find(CHARGE)).isInstanceOf(Unknown.class);
    }

    @Test
    void after_a_timeout_the_result_is_unknown() {
        silent = true;

        assertThat(provider().authorize(CHARGE, CARD)).isInstanceOf(Unknown.class);
    }

    @ParameterizedTest
    @CsvSource({
        "REQUIRES_PAYMENT, NONE",
        "AUTHORIZED, AUTHORIZED",
        "CAPTURED, CAPTURED",
        "VOIDED, RETURNED",
        "REFUNDED, RETURNED"
    })
    void the_state_of_an_intent_is_read(String answered, Money money) {
        answer(
                200,
                """
                {"id":"%s","status":"%s","attempt":2,"amount":55000,"refunded":10}
                """
                        .formatted(ORDER, answered));

        assertThat(provider().find(CHARGE))
                .isEqualTo(
                        new Intent(
                                money, 2, ORDER.toString(), 55_000, 10, WON, Map.of(), List.of()));
    }

    @Test
    void an_unknown_intent_is_not_a_failure() {
        answer(404, "{\"code\":\"NOT_FOUND\"}");
        assertThat(provider().find(CHARGE)).isEqualTo(new NotKnown());

        answer(200, "{\"status\":\"WHATEVER\"}");
        assertThat(provider().find(CHARGE)).isInstanceOf(Unknown.class);
    }

    @Test
    void the_circuit_breaker_opens_after_repeated_failures() {
        answer(500, "");
        var provider = provider();
        IntStream.range(0, 10).forEach(_ -> provider.capture(CHARGE));
        requests.clear();

        var refused = provider.authorize(CHARGE, CARD);

        assertThat(refused).isInstanceOf(NotDone.class);
        assertThat(requests).isEmpty();
    }

    @Test
    void a_declined_card_does_not_count_against_the_provider() {
        answer(402, "{\"code\":\"CARD_DECLINED\"}");
        var provider = provider();

        IntStream.range(0, 20).forEach(_ -> provider.authorize(CHARGE, CARD));

        assertThat(requests).hasSize(20);
    }

    @Test
    void a_payment_begins_at_the_providers_page() {
        answer(200, "{\"url\":\"http://pay.test/pay/pay_1\"}");

        var begun = provider().begin(CHARGE, URI.create("http://shop.test/orders/1"));

        assertThat(begun)
                .isEqualTo(new PaymentPage(URI.create("http://pay.test/pay/pay_1"), Map.of()));
        assertThat(requests.getFirst())
                .startsWith("POST /payment-sessions ")
                .contains("\"amount\":55000", "\"returnTo\":\"http://shop.test/orders/1\"");
    }

    @Test
    void the_ledger_is_read_by_time_and_cursor() {
        answer(
                200,
                """
                {"content":[{"id":"%s","status":"CAPTURED","amount":100,"refunded":10}],"next":"a b"}
                """
                        .formatted(ORDER));
        var from = Instant.parse("2026-12-01T00:00:00Z");

        var page = provider().ledger(from, from.plusSeconds(600), null);

        assertThat(page)
                .isEqualTo(
                        new LedgerPage(
                                List.of(new LedgerEntry(ORDER, Money.CAPTURED, 100, 10, WON)),
                                "a b"));
        assertThat(requests.getFirst())
                .startsWith(
                        "GET /payment-changes?from=2026-12-01T00%3A00%3A00Z&until=2026-12-01T00%3A10%3A00Z&cursor=");
        answer(503, "");
        assertThatThrownBy(() -> provider().ledger(from, from, "a b"))
                .isInstanceOf(LedgerUnavailable.class);
    }

    @Test
    void a_signed_webhook_says_which_payment_was_approved() {
        var body =
                "{\"data\":{\"orderId\":\"%s\",\"paymentKey\":\"pay_1\"}}"
                        .formatted(ORDER)
                        .getBytes(StandardCharsets.UTF_8);
        var headers =
                Map.of(
                        "webhook-id",
                        "pay_1",
                        "webhook-timestamp",
                        "1614265330",
                        "webhook-signature",
                        "v1,z79EVCP8fH/PnbtDKV438VQ6Trzz4Mlt70ZQj+Qpbm4=");

        assertThat(provider().read(headers, body))
                .isEqualTo(new About(ORDER, new PaymentToken("pay_1")));
        assertThat(provider().read(headers, "{}".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(new BadSignature());
        assertThat(provider().read(Map.of(), body)).isEqualTo(new BadSignature());
    }

    private void answer(int answered, String text) {
        status = answered;
        body = text;
    }

    private PaymentProvider provider() {
        var settings =
                new ProviderSettings(
                        "http://127.0.0.1:" + server.getAddress().getPort(),
                        silent ? Duration.ofMillis(300) : Duration.ofSeconds(30),
                        new Secret(WEBHOOK_SECRET));
        return new SimulatorProvider(
                settings,
                WON,
                RestClient.builder(),
                TestGuard.of(meters),
                new MockEnvironment(),
                new TestClock(Instant.ofEpochSecond(1_614_265_330)));
    }

    private void awaitEnd() {
        try {
            over.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
