package com.winemall.simulators.supplier;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.simulators.TestSimulator;
import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ProductionOrderTest {

    private static final String PRODUCT = "0198c0de-7e57-7000-8000-000000000001";
    private static final String ORDER =
            "{\"productId\":\"" + PRODUCT + "\",\"quantity\":60,\"reference\":\"r-1\"}";

    @TempDir private static Path data;
    private static TestSimulator simulator;

    /// Deliveries are never accepted.
    @BeforeAll
    static void start() {
        simulator = TestSimulator.start("supplier", data, "--deliveries-to=http://127.0.0.1:1");
    }

    @AfterAll
    static void stop() {
        simulator.close();
    }

    @BeforeEach
    void reset() {
        simulator.reset();
    }

    @Test
    void the_supplier_is_slow_and_unreliable_to_begin_with() {
        stop();
        start();

        assertThat(simulator.call("GET", "/behaviour").http().body())
                .isEqualTo(
                        "{\"delay\":\"PT1S\",\"failureRate\":0.1,\"down\":false,\"throttle\":false,\"failNext\":0,\"chargeAtOnce\":false}");
    }

    @Test
    void the_supplier_fails_throttles_and_goes_down() {
        simulator.call("PUT", "/behaviour", "{\"failureRate\":1}");
        assertThat(order("key-1", ORDER).status()).isEqualTo(500);
        simulator.call("PUT", "/behaviour", "{\"throttle\":true}");
        assertThat(order("key-1", ORDER).status()).isEqualTo(429);
        simulator.call("PUT", "/behaviour", "{\"down\":true}");
        var down = order("key-1", ORDER);

        assertThat(down.status()).isEqualTo(503);
        assertThat(down.header("Retry-After")).isEqualTo("1");
        assertThat(simulator.call("GET", "/production-orders").body()).isEmpty();
        assertThat(simulator.call("GET", "/health").status()).isEqualTo(200);
    }

    @Test
    void an_order_is_accepted_and_can_be_seen() {
        var response = order("key-1", ORDER);

        assertThat(response.status()).isEqualTo(201);
        var order = response.body();
        assertThat(order.path("productId").asString()).isEqualTo(PRODUCT);
        assertThat(order.path("quantity").asInt()).isEqualTo(60);
        assertThat(order.path("reference").asString()).isEqualTo("r-1");
        assertThat(order.path("status").asString()).isEqualTo("ACCEPTED");
        assertThat(response.header("Location"))
                .isEqualTo("/production-orders/" + order.path("id").asString());
        assertThat(simulator.call("GET", response.header("Location")).body()).isEqualTo(order);
    }

    @Test
    void orders_are_listed_newest_first() {
        var first = order("key-1", ORDER).body();
        var second = order("key-2", ORDER.replace("r-1", "r-2")).body();

        var orders = simulator.call("GET", "/production-orders").body();

        assertThat(orders.valueStream()).containsExactly(second, first);
    }

    @Test
    void the_same_key_gets_the_same_response() {
        var first = order("key-1", ORDER);

        var again = order("key-1", ORDER);

        assertThat(again.status()).isEqualTo(201);
        assertThat(again.body()).isEqualTo(first.body());
        assertThat(simulator.call("GET", "/production-orders").body()).hasSize(1);
    }

    @Test
    void the_same_key_at_the_same_time_makes_one_order() throws Exception {
        simulator.call("PUT", "/behaviour", "{\"delay\":\"PT0.05S\"}");

        try (var callers = Executors.newFixedThreadPool(8)) {
            Callable<Object> call = () -> order("key-1", ORDER).body();
            var responses = callers.invokeAll(Collections.nCopies(16, call));
            var first = responses.getFirst().get();
            for (var response : responses) {
                assertThat(response.get()).isEqualTo(first);
            }
        }

        assertThat(simulator.call("GET", "/production-orders").body()).hasSize(1);
    }

    @Test
    void a_key_is_for_one_order_only() {
        order("key-1", ORDER);

        var other = order("key-1", ORDER.replace("60", "61"));

        assertThat(other.status()).isEqualTo(422);
        assertThat(other.code()).isEqualTo("IDEMPOTENCY_KEY_REUSED");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"quantity\":1} | productId",
                "{\"productId\":\"" + PRODUCT + "\"} | quantity",
                "{\"productId\":\"" + PRODUCT + "\",\"quantity\":0} | quantity",
                "{\"productId\":\"" + PRODUCT + "\",\"quantity\":1000001} | quantity",
            })
    void an_invalid_field_is_named(String body, String field) {
        var response = order("key-1", body);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.code()).isEqualTo("INVALID_REQUEST");
        assertThat(response.body().at("/errors/0/field").asString()).isEqualTo(field);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "null",
                "{\"productId\":\"a wine\",\"quantity\":1}",
                "{\"productId\":\"" + PRODUCT + "\",\"quantity\":1.5}",
                "{\"productId\":\"" + PRODUCT + "\",\"quantity\":\"1\"}",
                "{\"productId\":\"" + PRODUCT + "\",\"quantity\":1,\"price\":5}",
                "{\"productId\":\"" + PRODUCT + "\",\"quantity\":1}}",
            })
    void an_unreadable_body_is_rejected(String body) {
        var response = order("key-1", body);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.code()).isEqualTo("INVALID_REQUEST");
        assertThat(simulator.call("GET", "/production-orders").body()).isEmpty();
    }

    @Test
    void an_order_without_a_key_is_rejected() {
        assertThat(simulator.call("POST", "/production-orders", ORDER).code())
                .isEqualTo("INVALID_REQUEST");
        assertThat(order("k".repeat(256), ORDER).code()).isEqualTo("INVALID_REQUEST");
    }

    @Test
    void an_unknown_order_is_not_found() {
        assertThat(simulator.call("GET", "/production-orders/" + PRODUCT).code())
                .isEqualTo("NOT_FOUND");
        assertThat(simulator.call("GET", "/production-orders/42").code()).isEqualTo("NOT_FOUND");
    }

    @Test
    void orders_and_their_keys_survive_a_restart() {
        var first = order("key-1", ORDER).body();
        stop();

        start();
        simulator.call("PUT", "/behaviour", "{\"delay\":\"PT0S\",\"failureRate\":0}");

        assertThat(simulator.call("GET", "/production-orders").body().valueStream())
                .containsExactly(first);
        assertThat(order("key-1", ORDER).body()).isEqualTo(first);
    }

    private static TestSimulator.Reply order(String key, String body) {
        return simulator.post("/production-orders", key, body);
    }
}
