package com.winemall.order.shop;

import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static com.winemall.order.Shop.BAROLO;
import static com.winemall.order.Shop.linesOf;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.order.providers.ReconciliationJob;
import com.winemall.starter.database.dataloss.DataLossService;
import com.winemall.starter.database.dataloss.HeartbeatTopicClient;
import com.winemall.starter.monitoring.ServerClock;
import com.winemall.test.Backends;
import com.winemall.test.TestClock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

@OrderServiceTest
class DataLossGateIT {

    private static final String ORDER = linesOf(new OrderLine(BAROLO, 1));

    @AutoClose private final Shop shop;
    private final DataLossShippingGate stop;
    private final JdbcClient jdbc;
    private final DataLossGate gate;
    private final List<ServerClock> clocks;

    DataLossGateIT(
            DataLossShippingGate stop,
            @LocalServerPort int port,
            JdbcClient jdbc,
            DataLossGate gate,
            List<ServerClock> clocks) {
        this.stop = stop;
        this.shop = new Shop(port);
        this.jdbc = jdbc;
        this.gate = gate;
        this.clocks = clocks;
    }

    @AfterEach
    void sellAgain() {
        jdbc.sql("delete from database_data_loss").update();
        awaitAsTimePasses().until(() -> !gate.isSellingStopped());
    }

    @Test
    void after_a_data_loss_nothing_is_sold_until_an_administrator_resolves_it() {
        var unpaid = "/api/orders/" + shop.paymentRequested();
        var sale = "/api/sales/" + UUID.randomUUID();
        var one = "{\"quantity\":1}";

        jdbc.sql("delete from database_heartbeat").update();
        awaitAsTimePasses().until(gate::isSellingStopped);

        assertThat(
                        List.of(
                                shop.customer.withKey("a key").post("/api/orders", ORDER),
                                shop.customer.post(unpaid + "/payment-sessions", "{}"),
                                shop.customer.post(
                                        unpaid + "/payment",
                                        "{\"method\":\"CARD\",\"token\":\"tok_ok\"}"),
                                shop.customer.post(sale + "/entries", one),
                                shop.admin.post(
                                        sale
                                                + "/allocation-requests/"
                                                + UUID.randomUUID()
                                                + "/grant",
                                        one),
                                shop.admin.post(
                                        sale + "/allocations/grants",
                                        "{\"email\":\"a@b.c\",\"quantity\":1}")))
                .allSatisfy(response -> {
                    response.assertProblem(503, "SELLING_STOPPED");
                    assertThat(response.header("X-Backpressure")).isEqualTo("true");
                });
        shop.customer.post(unpaid + "/cancellation", "{}").expect(202);

        var resolution =
                "/database/data-losses/%s/resolution"
                        .formatted(shop.admin.get("/database").text("/dataLoss/id"));
        var reason = "{\"reason\":\"The audit holds\"}";
        shop.customer.post(resolution, reason).expect(403);
        shop.admin.post(resolution, "{\"reason\":\" \"}").expect(400);
        assertThat(shop.admin.post(resolution, reason).expect(200).has("dataLoss")).isFalse();
        shop.customer.withKey("a key").post("/api/orders", ORDER).expect(202);
    }

    @Test
    void a_data_loss_that_another_service_publishes_stops_what_relies_on_its_database()
            throws Exception {
        var withCoupon = ",\"promoCode\":\"SPRING\"";
        try {
            publish("coupon-service", true);
            awaitAsTimePasses()
                    .untilAsserted(() -> assertThatThrownBy(gate::requireNoCouponDataLoss));
            assertThat(shop.order(withCoupon).code()).isEqualTo("SELLING_STOPPED");
            shop.customer.post("/api/orders", ORDER).expect(202);

            publish("product-service", true);
            awaitAsTimePasses().until(gate::isSellingStopped);
        } finally {
            publish("coupon-service", false);
            publish("product-service", false);
            awaitAsTimePasses().until(() -> shop.order(withCoupon).status() == 202);
        }
    }

    @Test
    void no_order_leaves_from_the_moment_of_a_loss_until_an_audit_after_it() {
        var order = shop.paid();
        var file = ("order,number\n" + order + ",640012\n").getBytes(StandardCharsets.UTF_8);

        jdbc.sql("delete from database_heartbeat").update();

        ship(order).assertProblem(409, "SHIPPING_STOPPED");
        awaitAsTimePasses().until(gate::isSellingStopped);
        // The database has recorded its own time, which is behind the advanced clock.
        jdbc.sql("update database_data_loss set lost_after = :now, noticed_at = :now")
                .param("now", utc(TestClock.now()))
                .update();
        assertThat(timing().at("dataLosses")).isEmpty();
        jdbc.sql(
                        "update database_data_loss set resolved_at = noticed_at, resolved_by = 'Ada', reason = 'too early'")
                .update();
        TestClock.RUNNING.advance(Duration.ofMinutes(1));
        var imported =
                shop.admin
                        .with("Content-Type", "application/octet-stream")
                        .send(
                                "POST",
                                "/api/shipments/imports?carrier=CJ&titleRow=1&columns=order:1,trackingNumber:2",
                                file);
        assertThat(imported.expect(200).text("/rows/0/result")).isEqualTo("SHIPPING_STOPPED");

        var beforeSecondLoss = timing();
        jdbc.sql("update database_data_loss set noticed_at = noticed_at + interval '1 second'")
                .update();
        finishAudit(beforeSecondLoss);
        ship(order).assertProblem(409, "SHIPPING_STOPPED");
        finishAudit(timing());
        ship(order).expect(200);
    }

    @Test
    void a_refund_that_was_lost_days_ago_holds_its_order_before_the_stop_ends(
            @Autowired InMemoryPaymentProvider provider,
            @Autowired ReconciliationJob reconciliation) {
        var refunded = shop.paid();
        var intact = shop.paid();
        await().until(() ->
                jdbc.sql(
                                        "update payment set updated_at = updated_at - interval '6 days' where order_id = ? and status = 'CAPTURED'")
                                .param(refunded.value())
                                .update()
                        == 1);
        provider.refundByHand(refunded);
        provider.changedAt(refunded, TestClock.now().minus(Duration.ofHours(119)));
        assertThat(shop.brokenChecks()).noneMatch(it -> it.contains(refunded.toString()));

        try {
            provider.down(true);
            // The later, short data loss must not hide the earlier one.
            jdbc.sql(
                            """
                            insert into database_data_loss (lost_after, noticed_at, resolved_at, resolved_by, reason)
                            values (:now - interval '120 hours', :now - interval '117 hours', :now, 'Ada', 'too early'),
                                   (:now - interval '2 minutes', :now - interval '1 minute', :now, 'Ada', 'too early')
                            """)
                    .param("now", utc(TestClock.now()))
                    .update();
            reconciliation.compareLostPeriods();
            assertThat(shop.brokenChecks()).anyMatch(it -> it.contains("still being compared"));

            provider.down(false);
            await().untilAsserted(() -> {
                jdbc.sql("update lost_period set leased_until = now()").update();
                reconciliation.compareLostPeriods();
                assertThat(shop.brokenChecks()).anyMatch(it -> it.contains(refunded.toString()));
            });
            finishAudit(timing());

            ship(intact).expect(200);
            ship(refunded).expect(409);
        } finally {
            // Other tests expect the audit to hold.
            provider.down(false);
            provider.chargeLate(refunded, provider.booksOf(refunded).captured());
            jdbc.sql("delete from payment_difference where order_id = ?")
                    .param(refunded.value())
                    .update();
        }
    }

    @Test
    void a_data_loss_of_another_database_stops_parcels_even_if_it_is_resolved() throws Exception {
        var order = shop.paid();

        publish(
                "product-service",
                false,
                TestClock.now().minusSeconds(60).truncatedTo(ChronoUnit.MICROS));
        awaitAsTimePasses().until(stop::isShippingStopped);
        var early = ship(order);
        finishAudit(timing());

        early.assertProblem(409, "SHIPPING_STOPPED");
        ship(order).expect(200);
        publish("product-service", false);
    }

    @Test
    void a_new_instance_knows_the_data_losses_of_other_services_before_its_first_request(
            @Autowired DataLossService dataLossService,
            @Autowired HeartbeatTopicClient heartbeatTopicClient)
            throws Exception {
        var starting = new DataLossGate(dataLossService, heartbeatTopicClient);
        publish("product-service", true);
        try {
            starting.start();

            assertThat(starting.isSellingStopped()).isTrue();
            assertThat(starting.mayHaveUnnoticedLoss()).isFalse();
            assertThat(starting.getPhase())
                    .isLessThan(WebServerApplicationContext.START_STOP_LIFECYCLE_PHASE);
            // The running gate has to see the data loss begin, or it might see it only in the next
            // test.
            awaitAsTimePasses().until(gate::isSellingStopped);
        } finally {
            publish("product-service", false);
        }
    }

    @Test
    void a_shipped_order_that_its_saga_cancels_is_a_finding() {
        var order = shop.paid();
        var before = TestClock.now();
        ship(order).expect(200);

        shop.saga.cancel(order, CancelReason.CUSTOMER_REQUEST);

        try {
            await().untilAsserted(() ->
                    assertThat(shop.brokenChecksSince(before))
                            .anySatisfy(it ->
                                    assertThat(it)
                                            .contains(
                                                    "ENDED_ORDER_HAS_NOT_LEFT",
                                                    order
                                                            + " is CANCELLED and was sent with Vine Post")));
        } finally {
            // Other tests expect the audit to hold.
            shop.awaitRefunds(order, "REFUNDED");
            jdbc.sql("update customer_order set carrier = null, parcels = null where id = :id")
                    .param("id", order.value())
                    .update();
        }
    }

    private TestResponse ship(OrderId order) {
        return shop.admin.post("/api/orders/" + order + "/shipment", Shop.PARCEL);
    }

    private TestResponse timing() {
        return shop.visitor.asService().get("/lookups/audit-timing").expect(200);
    }

    private void finishAudit(TestResponse timingAtItsStart) {
        shop.admin
                .put(
                        "/audit/findings",
                        "{\"held\":[],\"accepted\":[],\"audited\":%s}"
                                .formatted(timingAtItsStart.at("dataLosses")))
                .expect(204);
    }

    private static void publish(String service, boolean hasOpenLoss) throws Exception {
        publish(service, hasOpenLoss, null);
    }

    private static void publish(String service, boolean hasOpenLoss, @Nullable Instant lastLossAt)
            throws Exception {
        var heartbeat =
                """
                {"database":"%1$s","hasOpenLoss":%2$s,"lastLossAt":%3$s,
                 "heartbeat":{"instance":"%1$s","writer":"SCHEDULER","number":1,"at":"2026-03-05T04:00:00Z"}}
                """
                        .formatted(
                                UUID.randomUUID(),
                                hasOpenLoss,
                                JsonMapper.shared().writeValueAsString(lastLossAt));
        try (var admin = Admin.create(Map.of("bootstrap.servers", Backends.get().kafkaServers()))) {
            admin.alterConsumerGroupOffsets(
                            service + ".database",
                            Map.of(
                                    new TopicPartition(Topics.ORDER_SETTINGS.name(), 0),
                                    new OffsetAndMetadata(0, heartbeat)))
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
