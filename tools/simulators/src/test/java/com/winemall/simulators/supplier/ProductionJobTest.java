package com.winemall.simulators.supplier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.simulators.TestSimulator;
import com.winemall.simulators.TestSubscriber;
import com.winemall.simulators.supplier.ProductionOrder.Delivery;
import com.winemall.simulators.web.SignedCallbackClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

@Tag("slow")
class ProductionJobTest {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final UUID PRODUCT = UUID.fromString("0198c0de-7e57-7000-8000-000000000001");
    private static final String ORDER =
            "{\"productId\":\"" + PRODUCT + "\",\"quantity\":5,\"reference\":\"r-1\"}";

    @TempDir private Path data;
    private TestSubscriber customer;
    private TestSimulator simulator;

    @BeforeEach
    void start() throws IOException {
        customer = new TestSubscriber();
        simulator = open();
    }

    @AfterEach
    void stop() {
        simulator.close();
        customer.close();
    }

    @Test
    void an_order_is_delivered_with_a_signature() {
        produce("{\"time\":\"PT0S\"}");

        var order = order("key-1", ORDER).body();

        await().until(() -> status().equals("DELIVERED"));
        var id = order.path("id").asString() + "-0";
        assertThat(delivered()).containsExactly(new Delivery(id, PRODUCT, 5));
        var message = customer.messages().element();
        assertThat(message.headers().getFirst("webhook-signature"))
                .isEqualTo(
                        SignedCallbackClient.signature(
                                "whsec_dGhlc2UgZGVsaXZlcmllcyBhcmUgZm9yIHRoZSBsb2NhbCBtYWxsIG9ubHk=",
                                message.headers().getFirst("webhook-id"),
                                Long.parseLong(message.headers().getFirst("webhook-timestamp")),
                                message.body().getBytes(UTF_8)));
    }

    @Test
    void an_order_can_be_delivered_in_parts_and_each_of_them_twice() {
        produce("{\"time\":\"PT0S\",\"parts\":2,\"twice\":true}");

        var id = order("key-1", ORDER).body().path("id").asString();

        await().until(() -> customer.messages().size() == 4);
        var first = new Delivery(id + "-0", PRODUCT, 3);
        var second = new Delivery(id + "-3", PRODUCT, 2);
        assertThat(delivered()).containsExactly(first, first, second, second);
    }

    @Test
    void a_retried_request_is_produced_once() {
        produce("{\"time\":\"PT0.1S\"}");

        order("key-1", ORDER);
        order("key-1", ORDER);
        await().until(() -> status().equals("DELIVERED"));
        order("key-1", ORDER);

        assertThat(delivered()).hasSize(1);
    }

    @Test
    void a_delivery_without_a_response_is_retried() {
        customer.reject(503);
        produce("{\"time\":\"PT0S\"}");

        order("key-1", ORDER);

        await().until(() -> status().equals("DELIVERED"));
        assertThat(delivered()).hasSize(1);
    }

    @Test
    void a_rejected_delivery_is_not_retried() {
        customer.reject(400);
        produce("{\"time\":\"PT0S\"}");
        order("key-1", ORDER);
        order("key-2", ORDER);

        await().until(() -> customer.messages().size() == 1);

        assertThat(simulator.call("GET", "/production-orders").body().valueStream())
                .extracting(order -> order.path("status").asString())
                .contains("ACCEPTED");
    }

    @Test
    void production_goes_on_after_a_restart() {
        produce("{\"time\":\"PT1H\"}");
        order("key-1", ORDER);
        simulator.close();

        simulator = open();
        produce("{\"time\":\"PT0S\"}");

        await().until(() -> status().equals("DELIVERED"));
        assertThat(delivered()).hasSize(1);
    }

    @Test
    void a_new_production_time_applies_to_orders_in_production() {
        produce("{\"time\":\"PT1H\"}");
        order("key-1", ORDER);
        produce("{\"time\":\"PT0S\"}");

        await().until(() -> status().equals("DELIVERED"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{\"time\":\"PT-1S\"}", "{\"parts\":0}", "{\"parts\":101}", "{\"x\":1}"})
    void invalid_settings_are_rejected(String settings) {
        assertThat(simulator.call("PUT", "/production", settings).code())
                .isEqualTo("INVALID_REQUEST");
    }

    private TestSimulator open() {
        return TestSimulator.start(
                "supplier",
                data,
                "--deliveries-to=" + customer.address(),
                "--behaviour.delay=0s",
                "--behaviour.failure-rate=0");
    }

    private TestSimulator.Reply order(String key, String body) {
        return simulator.post("/production-orders", key, body);
    }

    private void produce(String settings) {
        assertThat(simulator.call("PUT", "/production", settings).status()).isEqualTo(200);
    }

    private String status() {
        return simulator.call("GET", "/production-orders").body().at("/0/status").asString();
    }

    private List<Delivery> delivered() {
        return customer.messages().stream()
                .map(message -> JSON.readValue(message.body(), Delivery.class))
                .toList();
    }
}
