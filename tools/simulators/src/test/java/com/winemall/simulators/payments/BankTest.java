package com.winemall.simulators.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.simulators.TestSimulator;
import com.winemall.simulators.TestSimulator.Reply;
import com.winemall.simulators.TestSubscriber;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What banks do after a payment, and the test channel.
class BankTest {

    private static final String INTENT = "/payment-intents/o-1";

    @TempDir private static Path data;
    private static TestSubscriber shop;
    private static TestSimulator simulator;

    @BeforeAll
    static void start() throws IOException {
        shop = new TestSubscriber();
        simulator = TestSimulator.start("payments", data, "--notifications-to=" + shop.address());
    }

    @AfterAll
    static void stop() {
        simulator.close();
        shop.close();
    }

    @BeforeEach
    void reset() {
        simulator.reset();
    }

    @Test
    void a_pending_refund_fails_and_the_shop_is_notified() {
        paidWith("tok_refund_pending");
        assertThat(refund("r-1").body().at("/postCapture/refunds/0/status").asString())
                .isEqualTo("PENDING");

        var failed = bank("/last-refund", "FAILED").body();

        assertThat(failed.at("/postCapture/refunds/0/status").asString()).isEqualTo("FAILED");
        assertThat(failed.path("refunded").asLong()).isZero();
        // The other tests cause notifications with the same body, so this one is found by its id.
        var id = "o-1-" + Instant.parse(failed.path("updatedAt").asString()).toEpochMilli();
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() ->
                        assertThat(shop.messages())
                                .filteredOn(it -> id.equals(it.headers().getFirst("webhook-id")))
                                .anySatisfy(it ->
                                        assertThat(it.body()).contains("payment.changed", "o-1")));
        assertThat(bank("/last-refund", "SUCCEEDED").code()).isEqualTo("NO_REFUND");
    }

    @Test
    void rejected_refunds_count_towards_the_limit() {
        paidWith("tok_refund_rejected");

        var codes =
                IntStream.rangeClosed(0, PostCapture.CANCELLATIONS_MAX)
                        .mapToObj(i -> refund("r-" + i).code())
                        .toList();

        assertThat(codes.subList(0, PostCapture.CANCELLATIONS_MAX)).containsOnly("REFUND_REJECTED");
        assertThat(codes.getLast()).isEqualTo("TOO_MANY_CANCELLATIONS");
    }

    @Test
    void a_disputed_payment_is_not_refunded() {
        assertThat(bank("/dispute", "OPEN").status()).isEqualTo(404);
        paidWith("tok_ok");

        assertThat(bank("/dispute", "OPEN").body().at("/postCapture/disputes/0/amount").asLong())
                .isEqualTo(1_000);

        assertThat(refund("r-1").code()).isEqualTo("DISPUTED");
        bank("/dispute", "CLOSED");
        assertThat(refund("r-2").status()).isEqualTo(200);
    }

    @Test
    void the_test_channel_pays_only_if_the_shop_expects_it() {
        assertThat(authorize("tok_test_channel", false).code()).isEqualTo("TEST_CHANNEL");
        assertThat(authorize("tok_test_channel", true).body().at("/terms/test").asBoolean())
                .isTrue();
    }

    private static void paidWith(String card) {
        authorize(card, false);
        simulator.post(INTENT + "/capture", "capture", "{\"amount\":1000}");
    }

    private static Reply authorize(String card, boolean test) {
        return simulator.post(
                INTENT + "/authorization",
                "authorize-" + test,
                "{\"amount\":1000,\"attempt\":1,\"token\":\"%s\",\"test\":%s}"
                        .formatted(card, test));
    }

    private static Reply refund(String name) {
        return simulator.post(
                INTENT + "/refund", name, "{\"amount\":10,\"name\":\"%s\"}".formatted(name));
    }

    private static Reply bank(String subject, String status) {
        return simulator.call("PUT", INTENT + subject, "{\"status\":\"%s\"}".formatted(status));
    }
}
