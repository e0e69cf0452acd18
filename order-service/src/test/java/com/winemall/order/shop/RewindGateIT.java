package com.winemall.order.shop;

import static com.winemall.order.Shop.BAROLO;
import static com.winemall.order.Shop.linesOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.Topics;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.starter.database.ServerClock;
import com.winemall.test.Backends;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

@OrderServiceTest
@Tag("slow")
class RewindGateIT {

    private static final String ORDER = linesOf(new OrderLine(BAROLO, 1));

    @AutoClose private final Shop shop;
    private final JdbcClient jdbc;
    private final RewindGate gate;
    private final List<ServerClock> clocks;

    RewindGateIT(
            @LocalServerPort int port, JdbcClient jdbc, RewindGate gate, List<ServerClock> clocks) {
        this.shop = new Shop(port);
        this.jdbc = jdbc;
        this.gate = gate;
        this.clocks = clocks;
    }

    @AfterEach
    void sellAgain() {
        jdbc.sql("delete from database_rewind").update();
        await().until(() -> !gate.isSellingStopped());
    }

    @Test
    void after_a_rewind_nothing_is_sold_until_an_administrator_resolves_it() {
        var unpaid = "/api/orders/" + shop.accepted();
        var event = "/api/events/" + UUID.randomUUID();
        var one = "{\"quantity\":1}";

        jdbc.sql("delete from database_mark").update();
        await().until(gate::isSellingStopped);

        assertThat(
                        List.of(
                                shop.customer.withKey("a key").post("/api/orders", ORDER),
                                shop.customer.post(unpaid + "/payment-sessions", "{}"),
                                shop.customer.post(
                                        unpaid + "/payment",
                                        "{\"method\":\"CARD\",\"token\":\"tok_ok\"}"),
                                shop.customer.post(event + "/entries", one),
                                shop.admin.post(
                                        event + "/wishes/" + UUID.randomUUID() + "/grant", one),
                                shop.admin.post(
                                        event + "/allocations/grants",
                                        "{\"email\":\"a@b.c\",\"quantity\":1}")))
                .allSatisfy(answer ->
                        assertThat(answer.expect(503).code()).isEqualTo("SELLING_STOPPED"));
        shop.customer.post(unpaid + "/cancellation", "{}").expect(202);

        var resolution =
                "/database/rewinds/%s/resolution"
                        .formatted(shop.admin.get("/database").text("/rewind/id"));
        var reason = "{\"reason\":\"The audit holds\"}";
        shop.customer.post(resolution, reason).expect(403);
        shop.admin.post(resolution, "{\"reason\":\" \"}").expect(400);
        assertThat(shop.admin.post(resolution, reason).expect(200).has("rewind")).isFalse();
        shop.customer.withKey("a key").post("/api/orders", ORDER).expect(202);
    }

    @Test
    void a_rewind_that_another_service_publishes_stops_what_relies_on_its_database()
            throws Exception {
        var withCoupon = ",\"couponCode\":\"SPRING\"";
        try {
            publish("coupon-service", true);
            await().untilAsserted(() -> assertThatThrownBy(gate::requireCoupons));
            assertThat(shop.order(withCoupon).code()).isEqualTo("SELLING_STOPPED");
            shop.customer.post("/api/orders", ORDER).expect(202);

            publish("product-service", true);
            await().until(gate::isSellingStopped);
        } finally {
            publish("coupon-service", false);
            publish("product-service", false);
            await().until(() -> shop.order(withCoupon).status() == 202);
        }
    }

    private static void publish(String service, boolean isRewound) throws Exception {
        var mark =
                """
                {"database":"%1$s","rewound":%2$s,
                 "mark":{"instance":"%1$s","writer":"TIMER","number":1,"at":"2026-03-05T04:00:00Z"}}
                """
                        .formatted(UUID.randomUUID(), isRewound);
        try (var admin = Admin.create(Map.of("bootstrap.servers", Backends.get().kafkaServers()))) {
            admin.alterConsumerGroupOffsets(
                            service + ".database",
                            Map.of(
                                    new TopicPartition(Topics.ORDER_SETTINGS.name(), 0),
                                    new OffsetAndMetadata(0, mark)))
                    .all()
                    .get();
        }
    }

    @Test
    void the_clocks_of_postgresql_and_redis_are_read() {
        assertThat(clocks)
                .extracting(ServerClock::server)
                .containsExactlyInAnyOrder("PostgreSQL", "Redis");
        assertThat(clocks)
                .allSatisfy(clock ->
                        assertThat(Duration.between(clock.now().get(), Instant.now()).abs())
                                .isLessThan(Duration.ofMinutes(1)));
    }
}
