package com.winemall.simulators.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import com.winemall.simulators.TestSimulator;
import com.winemall.simulators.TestSimulator.Reply;
import com.winemall.simulators.payments.CheckoutSession.State;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The payment page, from the shop's request to the confirmed payment.
@Tag("slow")
class CheckoutTest {

    private static final String SHOP = "http://shop.test/orders/o-1";
    private static final int AMOUNT = 39_000;

    private static final Queue<String> WEBHOOKS = new ConcurrentLinkedQueue<>();

    @TempDir private static Path data;
    private static HttpServer shop;
    private static TestSimulator simulator;

    @BeforeAll
    static void start() throws IOException {
        shop = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        shop.createContext(
                "/",
                exchange -> {
                    var body = exchange.getRequestBody().readAllBytes();
                    WEBHOOKS.add(
                            exchange.getRequestHeaders().getFirst("webhook-id")
                                    + " "
                                    + new String(body, StandardCharsets.UTF_8));
                    exchange.sendResponseHeaders(204, -1);
                    exchange.close();
                });
        shop.start();
        simulator =
                TestSimulator.start(
                        "payments",
                        data,
                        _ -> {},
                        "--notifications-to=http://127.0.0.1:%d/notifications"
                                .formatted(shop.getAddress().getPort()));
    }

    @AfterAll
    static void stop() {
        simulator.close();
        shop.stop(0);
    }

    @BeforeEach
    void reset() {
        simulator.reset();
        WEBHOOKS.clear();
    }

    @Test
    void an_approved_payment_is_confirmed_by_the_shop() {
        var page = begin();
        assertThat(simulator.call("GET", page).http().body())
                .contains("39,000", "o-1", "href=\"" + SHOP + "\"");

        var back = simulator.call("POST", page + "/approval");

        var key = page.substring("/pay/".length());
        assertThat(back.status()).isEqualTo(303);
        assertThat(back.header("Location"))
                .isEqualTo(SHOP + "?paymentKey=" + key + "&amount=" + AMOUNT);
        await().untilAsserted(() ->
                assertThat(WEBHOOKS)
                        .anyMatch(it ->
                                it.startsWith(key + " ")
                                        && it.contains("\"orderId\":\"o-1\"")
                                        && it.contains("\"paymentKey\":\"" + key + "\"")));
        assertThat(simulator.call("GET", "/payment-intents/o-1").status()).isEqualTo(404);
        assertThat(confirm("o-1", AMOUNT, key).body().path("status").asString())
                .isEqualTo("AUTHORIZED");
    }

    @Test
    void a_shop_that_confirms_another_amount_or_order_gets_nothing() {
        var key = approved();

        assertThat(confirm("o-1", AMOUNT - 1, key).code()).isEqualTo("AMOUNT_MISMATCH");
        assertThat(confirm("o-2", AMOUNT, key).code()).isEqualTo("TOKEN_UNKNOWN");
        assertThat(confirm("o-1", AMOUNT, "pay_unknown").code()).isEqualTo("TOKEN_UNKNOWN");

        assertThat(simulator.call("GET", "/ledger").body().path("authorized").asInt()).isZero();
    }

    @Test
    void a_declined_card_and_a_page_that_was_left_pay_nothing() {
        var declined = begin();
        var left = begin();

        assertThat(simulator.call("POST", declined + "/rejection").header("Location"))
                .contains("paymentKey=");
        assertThat(simulator.call("POST", declined + "/approval").header("Location"))
                .contains("paymentKey=");

        assertThat(confirm("o-1", AMOUNT, declined.substring(5)).code()).isEqualTo("CARD_DECLINED");
        assertThat(confirm("o-1", AMOUNT, left.substring(5)).code()).isEqualTo("NOT_APPROVED");
    }

    @Test
    void a_provider_that_charges_at_once_has_the_money_when_it_confirms() {
        simulator.call("PUT", "/behaviour", "{\"chargeAtOnce\":true}");
        try {
            var intent = confirm("o-1", AMOUNT, approved()).body();

            assertThat(intent.path("status").asString()).isEqualTo("CAPTURED");
            assertThat(intent.path("captured").asInt()).isEqualTo(AMOUNT);
        } finally {
            simulator.call("PUT", "/behaviour", "{\"chargeAtOnce\":false}");
        }
    }

    @Test
    void the_immediate_method_takes_the_money_once_and_before_the_shop_confirms() {
        var page = begin();
        var second = begin();
        var key = page.substring("/pay/".length());

        assertThat(simulator.call("POST", page + "/immediate-payment").header("Location"))
                .endsWith(page);
        simulator.call("POST", second + "/immediate-payment");

        assertThat(simulator.call("GET", "/ledger").body().path("captured").asInt())
                .isEqualTo(AMOUNT);
        assertThat(simulator.call("GET", page).http().body()).contains("paymentKey=" + key);
        await().until(() -> WEBHOOKS.stream().anyMatch(it -> it.startsWith(key + " ")));
        assertThat(confirm("o-1", AMOUNT, key).body().path("status").asString())
                .isEqualTo("CAPTURED");
        assertThat(confirm("o-1", AMOUNT, second.substring(5)).code()).isEqualTo("INTENT_CLOSED");
    }

    @Test
    void an_approval_is_good_for_ten_minutes() {
        var at = Instant.parse("2026-12-01T00:00:00Z");
        var session =
                new CheckoutSession(
                        "pay_1", "o-1", AMOUNT, null, null, URI.create(SHOP), State.APPROVED, at);

        assertThat(session.rejection("o-1", AMOUNT, at.plusSeconds(600))).isNull();
        assertThat(session.rejection("o-1", AMOUNT, at.plusSeconds(601)))
                .isEqualTo(Rejection.SESSION_EXPIRED);
        assertThat(CheckoutPage.of(session, Locale.ENGLISH))
                .contains("This payment session has ended");
        assertThat(CheckoutPage.of(session, Locale.FRENCH))
                .contains("This payment session has ended");
    }

    @Test
    void changed_payments_are_read_by_time_and_cursor() {
        var before = Instant.now().minusSeconds(60);
        confirm("o-1", AMOUNT, "tok_ok");
        var first = simulator.call("GET", "/payment-intents/o-1").body().path("updatedAt");
        confirm("o-2", AMOUNT, "tok_ok");

        assertThat(changes(before, before.plusSeconds(120), "")).isEqualTo("o-1 o-2");
        assertThat(changes(before, before.plusSeconds(120), first.asString() + "%20o-1"))
                .isEqualTo("o-2");
        assertThat(changes(before, before.plusSeconds(1), "")).isEmpty();
    }

    private static String changes(Instant from, Instant until, String cursor) {
        var page =
                simulator.call(
                        "GET",
                        "/payment-changes?from=%s&until=%s&cursor=%s"
                                .formatted(from, until, cursor));
        return String.join(
                " ",
                page.body()
                        .path("content")
                        .valueStream()
                        .map(intent -> intent.path("id").asString())
                        .toList());
    }

    /// The path of the payment page.
    private static String begin() {
        var started =
                simulator.call(
                        "POST",
                        "/payment-sessions",
                        "{\"orderId\":\"o-1\",\"amount\":%d,\"returnTo\":\"%s\"}"
                                .formatted(AMOUNT, SHOP));
        assertThat(started.status()).isEqualTo(201);
        return URI.create(started.body().path("url").asString()).getPath();
    }

    private static String approved() {
        var page = begin();
        simulator.call("POST", page + "/approval");
        return page.substring("/pay/".length());
    }

    private static Reply confirm(String order, int amount, String token) {
        return simulator.post(
                "/payment-intents/" + order + "/authorization",
                order + amount + token,
                "{\"amount\":%d,\"attempt\":1,\"token\":\"%s\"}".formatted(amount, token));
    }
}
