package com.winemall.simulators.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.simulators.TestSimulator;
import com.winemall.simulators.TestSimulator.Reply;
import com.winemall.simulators.web.Sleeper;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class PaymentsSimulatorTest {

    private static final int AMOUNT = 39_000;

    @TempDir private static Path data;
    private static TestSimulator simulator;

    private static volatile Sleeper sleeper;

    @BeforeAll
    static void start() {
        simulator = TestSimulator.start("payments", data, delay -> sleeper.await(delay));
    }

    @AfterAll
    static void stop() {
        simulator.close();
    }

    @BeforeEach
    void reset() {
        sleeper = _ -> {};
        simulator.reset();
    }

    @Test
    void an_authorization_creates_the_intent() {
        var response = authorize("k-1", "o-1", 1, "tok_ok");

        assertThat(response.status()).isEqualTo(200);
        var intent = response.body();
        assertThat(intent.propertyNames())
                .containsExactly(
                        "id",
                        "amount",
                        "status",
                        "attempt",
                        "authorized",
                        "captured",
                        "voided",
                        "refunded",
                        "createdAt",
                        "updatedAt",
                        "terms",
                        "postCapture");
        assertThat(intent.path("id").asString()).isEqualTo("o-1");
        assertThat(intent.path("amount").asInt()).isEqualTo(AMOUNT);
        assertThat(intent.path("attempt").asInt()).isEqualTo(1);
        assertThat(money("o-1")).isEqualTo("AUTHORIZED 39000 0 0 0");
        assertThat(simulator.call("GET", "/payment-intents/o-1").body()).isEqualTo(intent);
    }

    @Test
    void authorized_money_can_be_captured_and_refunded() {
        authorize("k-1", "o-1", 1, "tok_ok");

        assertThat(capture("k-2", "o-1").status()).isEqualTo(200);
        assertThat(money("o-1")).isEqualTo("CAPTURED 39000 39000 0 0");
        assertThat(refund("k-3", "o-1").status()).isEqualTo(200);
        assertThat(money("o-1")).isEqualTo("REFUNDED 39000 39000 0 39000");
        assertThat(ledger()).isEqualTo("39000 39000 0 39000 in 1");
    }

    @Test
    void authorized_money_can_be_voided() {
        authorize("k-1", "o-1", 1, "tok_ok");

        assertThat(release("k-2", "o-1").status()).isEqualTo(200);

        assertThat(money("o-1")).isEqualTo("VOIDED 39000 0 39000 0");
        assertThat(ledger()).isEqualTo("39000 0 39000 0 in 1");
    }

    @Test
    void a_movement_happens_once() {
        authorize("k-1", "o-1", 1, "tok_ok");
        assertThat(authorize("k-2", "o-1", 2, "tok_declined").status()).isEqualTo(200);
        assertThat(money("o-1")).isEqualTo("AUTHORIZED 39000 0 0 0");
        assertThat(intent("o-1").path("attempt").asInt()).isEqualTo(2);

        capture("k-3", "o-1");
        assertThat(capture("k-4", "o-1").status()).isEqualTo(200);
        assertThat(money("o-1")).isEqualTo("CAPTURED 39000 39000 0 0");

        refund("k-5", "o-1");
        assertThat(refund("k-6", "o-1").code()).isEqualTo("REFUND_TOO_LARGE");
        assertThat(money("o-1")).isEqualTo("REFUNDED 39000 39000 0 39000");

        release("k-7", "o-2");
        assertThat(release("k-8", "o-2").status()).isEqualTo(200);
        assertThat(money("o-2")).isEqualTo("VOIDED 0 0 0 0");
        assertThat(ledger()).isEqualTo("39000 39000 0 39000 in 2");
    }

    @Test
    void a_closed_intent_rejects_a_late_authorization() {
        release("k-1", "o-1");

        var late = authorize("k-2", "o-1", 1, "tok_ok");

        assertThat(late.status()).isEqualTo(409);
        assertThat(late.code()).isEqualTo("INTENT_CLOSED");
        assertThat(money("o-1")).isEqualTo("VOIDED 0 0 0 0");
    }

    @ParameterizedTest
    @CsvSource({
        // earlier calls, call, status, code
        "'',                          capture,       409, NOT_AUTHORIZED",
        "'',                          refund,        409, NOT_CAPTURED",
        "declined,                    capture,       409, NOT_AUTHORIZED",
        "authorization,               refund,        409, NOT_CAPTURED",
        "authorization void,          capture,       409, NOT_AUTHORIZED",
        "authorization void,          refund,        409, NOT_CAPTURED",
        "authorization capture,       authorization, 409, INTENT_CLOSED",
        "authorization capture,       void,          409, ALREADY_CAPTURED",
        "authorization capture refund,authorization, 409, INTENT_CLOSED",
        "authorization capture refund,capture,       409, NOT_AUTHORIZED",
        "authorization capture refund,void,          409, ALREADY_CAPTURED",
    })
    void the_status_of_the_intent_decides_what_is_possible(
            String before, String tried, int status, String code) {
        for (var call : before.isEmpty() ? new String[0] : before.split(" ")) {
            call("before-" + call, "o-1", call);
        }
        var ledger = ledger();

        var response = call("k-1", "o-1", tried);

        assertThat(response.status()).isEqualTo(status);
        assertThat(response.code()).isEqualTo(code);
        assertThat(ledger()).isEqualTo(ledger);
    }

    @ParameterizedTest
    @CsvSource({
        "o-1/authorization, '{\"amount\":39001,\"attempt\":2,\"token\":\"tok_ok\"}', AMOUNT_MISMATCH",
        "o-1/capture,       '{\"amount\":39001}', AMOUNT_MISMATCH",
        "o-2/capture,       '{\"amount\":38999}', AMOUNT_MISMATCH",
        "o-2/refund,        '{\"amount\":39001}', REFUND_TOO_LARGE",
    })
    void no_more_moves_than_there_is(String path, String body, String code) {
        authorize("k-1", "o-1", 1, "tok_ok");
        authorize("k-2", "o-2", 1, "tok_ok");
        capture("k-3", "o-2");
        var ledger = ledger();

        var response = simulator.post("/payment-intents/" + path, "k-5", body);

        assertThat(response.status()).isEqualTo(422);
        assertThat(response.code()).isEqualTo(code);
        assertThat(ledger()).isEqualTo(ledger);
    }

    @Test
    void captured_money_is_refunded_in_parts_until_there_is_none_left() {
        authorize("k-1", "o-1", 1, "tok_ok");
        capture("k-2", "o-1");

        refundOf("k-3", 9_000);
        refundOf("k-3", 9_000);
        assertThat(money("o-1")).isEqualTo("CAPTURED 39000 39000 0 9000");
        assertThat(refundOf("k-4", 30_001).code()).isEqualTo("REFUND_TOO_LARGE");

        assertThat(refundOf("k-5", 30_000).status()).isEqualTo(200);
        assertThat(money("o-1")).isEqualTo("REFUNDED 39000 39000 0 39000");
    }

    @Test
    void less_than_what_was_authorized_can_be_captured() {
        authorize("k-1", "o-1", 1, "tok_ok");

        var captured = simulator.post("/payment-intents/o-1/capture", "k-2", "{\"amount\":30000}");

        assertThat(captured.status()).isEqualTo(200);
        assertThat(money("o-1")).isEqualTo("CAPTURED 39000 30000 9000 0");
        assertThat(refundOf("k-3", 30_000).status()).isEqualTo(200);
    }

    private Reply refundOf(String key, int amount) {
        return simulator.post("/payment-intents/o-1/refund", key, "{\"amount\":" + amount + "}");
    }

    @ParameterizedTest
    @CsvSource({"tok_declined, CARD_DECLINED", "tok_stolen, TOKEN_UNKNOWN"})
    void a_declined_card_is_recorded_and_another_one_may_pay(String token, String code) {
        var declined = authorize("k-1", "o-1", 1, token);

        assertThat(declined.status()).isEqualTo(402);
        assertThat(declined.code()).isEqualTo(code);
        assertThat(money("o-1")).isEqualTo("REQUIRES_PAYMENT 0 0 0 0");
        assertThat(intent("o-1").path("attempt").asInt()).isEqualTo(1);
        assertThat(intent("o-1").path("declineCode").asString()).isEqualTo(code);
        assertThat(authorize("k-1", "o-1", 1, token).status()).isEqualTo(402);

        assertThat(authorize("k-2", "o-1", 2, "tok_ok").status()).isEqualTo(200);
        assertThat(money("o-1")).isEqualTo("AUTHORIZED 39000 0 0 0");
        assertThat(intent("o-1").has("declineCode")).isFalse();
    }

    @Test
    void a_request_that_gets_503_has_stored_nothing() {
        var unavailable = authorize("k-1", "o-1", 1, "tok_unavailable");

        assertThat(unavailable.status()).isEqualTo(503);
        assertThat(unavailable.code()).isEqualTo("SERVICE_UNAVAILABLE");
        assertThat(unavailable.header("Retry-After")).isEqualTo("1");
        assertThat(simulator.call("GET", "/payment-intents/o-1").code()).isEqualTo("NOT_FOUND");
        assertThat(authorize("k-1", "o-1", 1, "tok_ok").status()).isEqualTo(200);
    }

    @Test
    void a_retry_gets_the_lost_response() {
        assertThatThrownBy(() -> authorize("k-1", "o-1", 1, "tok_lost_reply"))
                .isInstanceOf(UncheckedIOException.class);
        assertThat(money("o-1")).isEqualTo("AUTHORIZED 39000 0 0 0");

        var again = authorize("k-1", "o-1", 1, "tok_lost_reply");

        assertThat(again.status()).isEqualTo(200);
        assertThat(again.body()).isEqualTo(intent("o-1"));
        assertThat(ledger()).isEqualTo("39000 0 0 0 in 1");
    }

    @Test
    void a_slow_card_delays_no_other_call_and_comes_too_late_for_a_closed_intent()
            throws Exception {
        var delayed = new LinkedBlockingQueue<Duration>();
        var end = new CountDownLatch(1);
        sleeper =
                delay -> {
                    if (delay.isPositive()) {
                        delayed.add(delay);
                        await(end);
                    }
                };
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var slow = threads.submit(() -> authorize("k-1", "o-1", 1, "tok_slow"));
            var slowAndClosed = threads.submit(() -> authorize("k-2", "o-2", 1, "tok_slow"));
            assertThat(List.of(delayed.take(), delayed.take())).containsOnly(Duration.ofSeconds(3));

            assertThat(authorize("k-3", "o-3", 1, "tok_ok").status()).isEqualTo(200);
            assertThat(release("k-4", "o-2").status()).isEqualTo(200);
            assertThat(slow.isDone()).isFalse();
            end.countDown();

            assertThat(slow.get().status()).isEqualTo(200);
            assertThat(slowAndClosed.get().code()).isEqualTo("INTENT_CLOSED");
        } finally {
            end.countDown();
        }
        assertThat(ledger()).isEqualTo("78000 0 0 0 in 3");
        assertThat(authorize("k-1", "o-1", 1, "tok_slow").status()).isEqualTo(200);
        assertThat(delayed).isEmpty();
    }

    @Test
    void the_same_request_gets_the_same_response_after_the_intent_has_changed() {
        authorize("k-1", "o-1", 1, "tok_ok");
        var captured = capture("k-2", "o-1").body();
        refund("k-3", "o-1");
        var rejected = release("k-4", "o-1");

        assertThat(capture("k-2", "o-1").body()).isEqualTo(captured);
        assertThat(release("k-4", "o-1").http().body()).isEqualTo(rejected.http().body());
        assertThat(ledger()).isEqualTo("39000 39000 0 39000 in 1");
    }

    @Test
    void a_key_is_for_one_request_only() {
        authorize("k-1", "o-1", 1, "tok_ok");

        assertThat(authorize("k-1", "o-1", 2, "tok_ok").code()).isEqualTo("IDEMPOTENCY_KEY_REUSED");
        assertThat(authorize("k-1", "o-1", 1, "tok_slow").code())
                .isEqualTo("IDEMPOTENCY_KEY_REUSED");
        assertThat(authorize("k-1", "o-2", 1, "tok_ok").code()).isEqualTo("IDEMPOTENCY_KEY_REUSED");
        assertThat(capture("k-1", "o-1").status()).isEqualTo(422);
        assertThat(ledger()).isEqualTo("39000 0 0 0 in 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"one key for all", ""})
    void simultaneous_authorizations_move_money_once(String key) throws Exception {
        var responses =
                atOnce(
                        32,
                        i -> {
                            var own = key.isEmpty() ? "k-" + i : key;
                            int attempt = key.isEmpty() ? i + 1 : 1;
                            return authorize(own, "o-1", attempt, "tok_ok").status();
                        });

        assertThat(responses).containsOnly(200);
        assertThat(money("o-1")).isEqualTo("AUTHORIZED 39000 0 0 0");
        assertThat(ledger()).isEqualTo("39000 0 0 0 in 1");
    }

    @Test
    void of_a_simultaneous_capture_and_void_one_wins() throws Exception {
        for (int i = 0; i < 20; i++) {
            authorize("k-" + i, "o-" + i, 1, "tok_ok");
        }

        var responses =
                atOnce(
                        40,
                        i ->
                                i % 2 == 0
                                        ? capture("c-" + i, "o-" + i / 2).status()
                                        : release("v-" + i, "o-" + i / 2).status());

        var totals = simulator.call("GET", "/ledger").body();
        assertThat(responses.stream().filter(status -> status == 200)).hasSize(20);
        assertThat(totals.path("captured").asLong() + totals.path("voided").asLong())
                .isEqualTo(20L * AMOUNT);
    }

    @Test
    void intents_are_listed_in_the_order_of_their_ids() throws Exception {
        atOnce(25, i -> authorize("k-" + i, "o-%02d".formatted(i), 1, "tok_ok").status());

        assertThat(ids("")).hasSize(25).isSorted();
        assertThat(ids("?limit=2")).containsExactly("o-00", "o-01");
        assertThat(ids("?after=o-21&limit=2")).containsExactly("o-22", "o-23");
        assertThat(ids("?after=o-24")).isEmpty();
        assertThat(simulator.call("GET", "/payment-intents?limit=1001").code())
                .isEqualTo("INVALID_REQUEST");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "o-1/authorization | {\"attempt\":1,\"token\":\"tok_ok\"} | amount",
                "o-1/authorization | {\"amount\":0,\"attempt\":1,\"token\":\"tok_ok\"} | amount",
                "o-1/authorization | {\"amount\":-1,\"attempt\":1,\"token\":\"tok_ok\"} | amount",
                "o-1/authorization | {\"amount\":1,\"token\":\"tok_ok\"} | attempt",
                "o-1/authorization | {\"amount\":1,\"attempt\":0,\"token\":\"tok_ok\"} | attempt",
                "o-1/authorization | {\"amount\":1,\"attempt\":1} | token",
                "o-1/authorization | {\"amount\":1,\"attempt\":1,\"token\":\" \"} | token",
                "o-1/capture | {} | amount",
                "o-1/refund | {\"amount\":1000000000001} | amount",
                "o.1/void | {} | id",
            })
    void an_invalid_field_is_named(String path, String body, String field) {
        var response = simulator.post("/payment-intents/" + path, "k-1", body);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.code()).isEqualTo("INVALID_REQUEST");
        assertThat(response.body().at("/errors/0/field").asString()).isEqualTo(field);
        assertThat(ledger()).isEqualTo("0 0 0 0 in 0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "null",
                "{\"amount\":1.5}",
                "{\"amount\":\"1\"}",
                "{\"amount\":99999999999999999999}",
                "{\"amount\":1,\"currency\":\"KRW\"}",
            })
    void an_unreadable_body_is_rejected(String body) {
        assertThat(simulator.post("/payment-intents/" + "o-1/capture", "k-1", body).code())
                .isEqualTo("INVALID_REQUEST");
        assertThat(simulator.post("/payment-intents/" + "o-1/void", "k-1", body).code())
                .isEqualTo("INVALID_REQUEST");
        assertThat(ledger()).isEqualTo("0 0 0 0 in 0");
    }

    @Test
    void a_request_without_a_key_is_rejected() {
        assertThat(simulator.call("POST", "/payment-intents/o-1/void", "{}").code())
                .isEqualTo("INVALID_REQUEST");
        assertThat(simulator.post("/payment-intents/" + "o-1/void", "k".repeat(256), "{}").code())
                .isEqualTo("INVALID_REQUEST");
        assertThat(simulator.post("/payment-intents/" + "o-1/void", "k".repeat(255), "{}").status())
                .isEqualTo(200);
    }

    @Test
    void an_unknown_path_is_a_problem() {
        assertThat(simulator.post("/payment-intents/" + "o-1/double", "k-1", "{}").code())
                .isEqualTo("NOT_FOUND");
        assertThat(simulator.post("/payment-intents/" + "o-1/void/now", "k-1", "{}").code())
                .isEqualTo("NOT_FOUND");
        assertThat(simulator.call("DELETE", "/payment-intents/o-1").code())
                .isEqualTo("METHOD_NOT_ALLOWED");
    }

    @Test
    void a_provider_that_is_down_or_fails_moves_no_money_and_its_ledger_still_responds() {
        authorize("k-1", "o-1", 1, "tok_ok");

        simulator.call("PUT", "/behaviour", "{\"down\":true}");
        assertThat(capture("k-2", "o-1").status()).isEqualTo(503);
        assertThat(simulator.call("GET", "/payment-intents/o-1").status()).isEqualTo(503);
        simulator.call("PUT", "/behaviour", "{\"down\":false,\"failureRate\":1}");
        assertThat(capture("k-2", "o-1").status()).isEqualTo(500);
        assertThat(simulator.call("GET", "/payment-intents/o-1").status()).isEqualTo(500);

        assertThat(ids("")).containsExactly("o-1");
        assertThat(ledger()).isEqualTo("39000 0 0 0 in 1");
        simulator.call("PUT", "/behaviour", "{\"failureRate\":0}");
        assertThat(capture("k-2", "o-1").status()).isEqualTo(200);
    }

    @Test
    void a_restart_loses_nothing() {
        authorize("k-1", "o-1", 1, "tok_ok");
        var captured = capture("k-2", "o-1").body();
        authorize("k-3", "o-2", 1, "tok_declined");
        var rejected = capture("k-4", "o-2");
        release("k-5", "o-3");
        var intents = simulator.call("GET", "/payment-intents").body();
        stop();

        start();

        assertThat(ledger()).isEqualTo("39000 39000 0 0 in 3");
        assertThat(simulator.call("GET", "/payment-intents").body()).isEqualTo(intents);
        assertThat(capture("k-2", "o-1").body()).isEqualTo(captured);
        assertThat(authorize("k-3", "o-2", 1, "tok_declined").code()).isEqualTo("CARD_DECLINED");
        assertThat(capture("k-4", "o-2").http().body()).isEqualTo(rejected.http().body());
        assertThat(authorize("k-3", "o-9", 1, "tok_ok").code()).isEqualTo("IDEMPOTENCY_KEY_REUSED");
        assertThat(ledger()).isEqualTo("39000 39000 0 0 in 3");
    }

    private Reply authorize(String key, String id, int attempt, String token) {
        return simulator.post(
                "/payment-intents/" + id + "/authorization",
                key,
                "{\"amount\":%d,\"attempt\":%d,\"token\":\"%s\"}"
                        .formatted(AMOUNT, attempt, token));
    }

    private Reply capture(String key, String id) {
        return simulator.post(
                "/payment-intents/" + id + "/capture", key, "{\"amount\":" + AMOUNT + "}");
    }

    private Reply release(String key, String id) {
        return simulator.post("/payment-intents/" + id + "/void", key, "{}");
    }

    private Reply refund(String key, String id) {
        return simulator.post(
                "/payment-intents/" + id + "/refund", key, "{\"amount\":" + AMOUNT + "}");
    }

    private Reply call(String key, String id, String call) {
        return switch (call) {
            case "authorization" -> authorize(key, id, 1, "tok_ok");
            case "declined" -> authorize(key, id, 1, "tok_declined");
            case "capture" -> capture(key, id);
            case "void" -> release(key, id);
            case "refund" -> refund(key, id);
            default -> throw new IllegalArgumentException(call);
        };
    }

    private JsonNode intent(String id) {
        return simulator.call("GET", "/payment-intents/" + id).body();
    }

    /// Its status, and what was authorized, captured, voided and refunded.
    private String money(String id) {
        var intent = intent(id);
        return intent.path("status").asString() + " " + amounts(intent);
    }

    private String ledger() {
        var totals = simulator.call("GET", "/ledger").body();
        return amounts(totals) + " in " + totals.path("intents").asInt();
    }

    private static String amounts(JsonNode node) {
        return "%d %d %d %d"
                .formatted(
                        node.path("authorized").asLong(),
                        node.path("captured").asLong(),
                        node.path("voided").asLong(),
                        node.path("refunded").asLong());
    }

    private List<String> ids(String query) {
        return simulator
                .call("GET", "/payment-intents" + query)
                .body()
                .valueStream()
                .map(intent -> intent.path("id").asString())
                .toList();
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private interface Call {
        int status(int number);
    }

    private static List<Integer> atOnce(int calls, Call call) throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var tasks =
                    IntStream.range(0, calls)
                            .<Callable<Integer>>mapToObj(i -> () -> call.status(i))
                            .toList();
            return threads.invokeAll(tasks).stream().map(f -> f.resultNow()).toList();
        }
    }
}
