package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.OUT;
import static com.winemall.wholeshop.MallExtension.TIMEOUT;
import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.local.client.LedgerClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.components.Components;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/// Services are replaced, and single instances are killed, while orders are placed.
///
/// Tries this with one service, or with each of them if `-Dmall.all=true` is set. `-Dmall.rate=100`
/// sets the number of orders placed each second.
@Tag("nightly")
class RollIT {

    private static final int RATE = Integer.getInteger("mall.rate", 10);
    private static final int CUSTOMERS = 50;
    private static final int BEFORE = 3 * RATE;

    /// Time until the gateway notices a lost connection.
    private static final Duration DETECTION_TIME = Duration.ofMillis(100);

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    private String wine;

    @ParameterizedTest
    @MethodSource("services")
    void no_request_fails_while_a_service_is_replaced(String service) {
        try (var orders = begin()) {
            MALL.scaling().roll(service);
            awaitMore(orders, BEFORE);

            orders.end();
            OUT.println(service + " rolled: " + orders.summary());
            assertThat(orders.failed()).isEmpty();
            assertEachOrderExistsOnce(orders);
        }
    }

    static Stream<String> services() {
        return all() ? Components.scalable().stream() : Stream.of("order-service");
    }

    @ParameterizedTest
    @MethodSource("services")
    void a_killed_instance_fails_only_its_running_requests(String service) {
        MALL.scaling().scale(service, 2);
        try (var orders = begin()) {
            MALL.components().instances(service, 2).getLast().kill();
            var detectedAt = Instant.now().plus(DETECTION_TIME);
            awaitMore(orders, 2 * BEFORE);

            orders.end();
            OUT.println("one of two of " + service + " killed: " + orders.summary());
            assertThat(orders.failed()).allMatch(failed -> failed.began().isBefore(detectedAt));
            orders.placeLost();
            assertEachOrderExistsOnce(orders);
        }
        restoreInstances(service);
    }

    @Test
    void every_order_is_paid_once_while_each_service_loses_an_instance_and_gains_one() {
        var ledger = new LedgerClient(Ports.STANDARD.address(Port.PAYMENTS));
        Components.scalable().forEach(service -> MALL.scaling().scale(service, 2));
        MALL.logIn();
        long capturedBefore = ledger.totals().captured();

        try (var orders = begin()) {
            for (var service : Components.scalable()) {
                killOneAndAddOne(service);
                awaitMore(orders, BEFORE);
            }
            orders.end();
            OUT.println("one instance of each service killed, one added: " + orders.summary());
            orders.placeLost();

            // Slow restarts leave thousands of unpaid orders, so the timeout starts after them.
            orders.payRemaining();
            eventually()
                    .untilAsserted(() -> {
                        orders.payRemaining();
                        assertThat(Set.copyOf(orders.statuses().values()))
                                .containsOnly("PREPARING");
                    });
            assertEachOrderExistsOnce(orders);
            assertThat(ledger.totals().captured() - capturedBefore)
                    .isEqualTo(orders.placed().size() * OfferClient.PRICE);
        } finally {
            Components.scalable().forEach(RollIT::restoreInstances);
        }
    }

    /// The new instance has another ID, so Kafka has to reassign the partitions of the killed one.
    private static void killOneAndAddOne(String service) {
        var instances = MALL.components().instances(service, 3);
        var remaining = List.of(instances.getFirst(), instances.getLast());
        instances.get(1).kill();
        MALL.starter().start(remaining);
        MALL.components().register(service, remaining);
    }

    private static void restoreInstances(String service) {
        MALL.scaling().scale(service, MALL.components().instances(service).size());
    }

    private static void awaitMore(SteadyOrders orders, int more) {
        int placed = orders.placed().size();
        await().atMost(TIMEOUT).until(() -> orders.placed().size() >= placed + more);
    }

    private SteadyOrders begin() {
        wine = new OfferClient(MALL.client(), MALL.admin()).wine("Rolled", 1_000_000);
        var customers = MALL.customers().create(CUSTOMERS);
        var orders = SteadyOrders.begin(MALL.client(), customers, wine, RATE);
        awaitMore(orders, BEFORE);
        return orders;
    }

    private void assertEachOrderExistsOnce(SteadyOrders orders) {
        eventually()
                .untilAsserted(() ->
                        assertThat(Set.copyOf(orders.statuses().values()))
                                .isSubsetOf("NOTPAYED", "PREPARING"));
        assertThat(orders.statuses().keySet()).isEqualTo(orders.placed().keySet());
        var stock = stock();
        assertThat(stock.get("held").asInt() + 1_000_000 - stock.get("onHand").asInt())
                .isEqualTo(orders.placed().size());
        MALL.assertAuditHolds();
    }

    private JsonNode stock() {
        return MALL.client()
                .get("/api/products/" + wine + "/stock", MALL.admin())
                .expect(200)
                .body();
    }

    private static boolean all() {
        return Boolean.getBoolean("mall.all");
    }
}
