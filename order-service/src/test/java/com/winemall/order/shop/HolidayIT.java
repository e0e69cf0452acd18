package com.winemall.order.shop;

import static com.winemall.order.Shop.BAROLO;
import static com.winemall.order.Shop.linesOf;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.OrderEvent.OrderReady;
import com.winemall.order.EarlierSales;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

@OrderServiceTest
class HolidayIT {

    private static final String ORDER = linesOf(new OrderLine(BAROLO, 1));

    @AutoClose private final Shop shop;

    private final JdbcClient jdbc;
    private final Instant now = TestClock.now().truncatedTo(ChronoUnit.SECONDS);
    private final Instant tomorrow = now.plus(Duration.ofDays(1));

    HolidayIT(@LocalServerPort int port, JdbcClient jdbc) {
        this.shop = new Shop(port);
        this.jdbc = jdbc;
    }

    @BeforeEach
    void end_earlier_sales() {
        EarlierSales.moveIntoThePast(jdbc);
    }

    @AfterEach
    void open() {
        shop.admin.delete("/api/holiday").expect(204);
    }

    @Test
    void no_request_leads_to_a_new_order_until_the_shop_is_opened() {
        var sale = "/api/sales/" + UUID.randomUUID();
        var one = "{\"quantity\":1}";
        close(now, tomorrow).expect(200);

        assertThat(
                        List.of(
                                shop.customer.post("/api/orders", ORDER),
                                shop.customer.withKey("a key").post("/api/orders", ORDER),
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
                    assertThat(response.code()).isEqualTo("SHOP_ON_HOLIDAY");
                    assertThat(response.text("until")).isEqualTo(tomorrow.toString());
                    assertThat(response.text("/message/ko")).isEqualTo("설 연휴");
                });
        assertThat(shop.admin.put(sale + "/allocation-requests/me", one).code())
                .isEqualTo("SHOP_ON_HOLIDAY");

        shop.admin.delete("/api/holiday").expect(204);
        shop.customer.withKey("a key").post("/api/orders", ORDER).expect(202);
    }

    @Test
    void existing_orders_are_replayed_paid_and_refunded() {
        var order = shop.paymentRequested();
        var placed = shop.customer.withKey("lost").post("/api/orders", ORDER);
        close(now, tomorrow).expect(200);

        assertThat(shop.customer.withKey("lost").post("/api/orders", ORDER).text("id"))
                .isEqualTo(placed.text("id"));
        shop.pay(order);
        shop.refund(order, 1_000);
        shop.awaitRefunds(order, "REFUNDED");
    }

    @Test
    void closed_days_are_added_to_the_time_to_collect_and_staff_can_add_more() {
        var store = shop.customer.get("/api/stores").expect(200).text("/0/id");
        var pickup = ",\"fulfilment\":{\"type\":\"PICKUP\",\"storeId\":\"%s\"}".formatted(store);
        var order = shop.pay(shop.accept(shop.order(pickup).expect(202).orderId()));
        var collectBy = shop.admin.post(order, "readiness").expect(200).time("/pickup/collectBy");

        close(now, tomorrow).expect(200);

        var moved = shop.saga.await(2, order, OrderReady.class).getLast();
        assertThat(moved.extended()).isTrue();
        assertThat(moved.collectBy()).isAfter(collectBy.plus(Duration.ofHours(23)));
        var deadline = "/api/orders/" + order + "/deadline";
        var later = now.plus(Duration.ofDays(40));
        var body = "{\"until\":\"%s\"}".formatted(later);
        shop.customer.put(deadline, body).expect(403);
        assertThat(shop.admin.put(deadline, body).expect(200).time("/pickup/collectBy"))
                .isEqualTo(later);
    }

    @Test
    void a_holiday_begins_and_ends_by_itself() {
        var planned = close(tomorrow, tomorrow.plusSeconds(60));
        assertThat(planned.text("closed")).isEqualTo("false");
        assertThat(planned.time("/holiday/from")).isEqualTo(tomorrow);
        shop.customer.post("/api/orders", ORDER).expect(202);

        TestClock.RUNNING.advanceTo(tomorrow);
        shop.customer.post("/api/orders", ORDER).assertProblem(409, "SHOP_ON_HOLIDAY");
        assertThat(shop.admin.get("/api/holiday").text("closed")).isEqualTo("true");
        TestClock.RUNNING.advance(Duration.ofMinutes(1));
        shop.customer.post("/api/orders", ORDER).expect(202);
        assertThat(shop.admin.get("/api/holiday").has("holiday")).isFalse();
    }

    @Test
    void saving_a_running_holiday_again_keeps_its_start() {
        var from = close(now, tomorrow).expect(200).time("/holiday/from");
        TestClock.RUNNING.advance(Duration.ofHours(1));

        assertThat(close(from, tomorrow).expect(200).time("/holiday/from")).isEqualTo(from);
    }

    @Test
    void a_holiday_that_another_instance_has_set_applies_here() {
        jdbc.sql(
                        "update holiday_plan set closed_at = ?, open_at = ?, message = jsonb_build_object('ko', '휴무', 'en', 'Away')")
                .params(utc(now), utc(tomorrow))
                .update();
        jdbc.sql("notify holiday_changed, 'changed'").update();

        await().until(() -> shop.admin.get("/api/holiday").at("/closed").asBoolean());
    }

    @Test
    void a_time_that_cannot_be_meant_is_rejected() {
        close(now, now.minusSeconds(1)).expect(400);
        close(tomorrow, tomorrow).expect(400);
        close(now, now.plus(Duration.ofDays(400))).expect(400);

        assertThat(shop.admin.get("/api/holiday").has("holiday")).isFalse();
    }

    private TestResponse close(Instant from, Instant until) {
        var body =
                """
                {"from":"%s","until":"%s","message":{"ko":"설 연휴","en":"New Year"}}
                """
                        .formatted(from, until);
        return shop.admin.put("/api/holiday", body);
    }
}
