package com.winemall.order.orders.limits;

import static com.winemall.order.Concurrently.atOnce;
import static com.winemall.order.Shop.ALMAVIVA;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.Client;
import com.winemall.order.InMemoryStockClient;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.sales.InMemoryUserClient;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The limits of [OrderServiceTest]: 1,000 bottles, and 400 orders that end unpaid.
@OrderServiceTest
class UnpaidOrdersIT {

    private static final String CHECKS = "/api/orders/limit-checks";
    private static final String NETWORK = "198.51.100.36";

    private final JdbcClient jdbc;
    private final InMemoryStockClient stock;
    @AutoClose private final Shop shop;

    UnpaidOrdersIT(JdbcClient jdbc, InMemoryStockClient stock, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.stock = stock;
        this.shop = new Shop(port);
    }

    @Test
    void of_many_orders_at_once_only_the_limit_is_accepted() {
        var responses = atOnce(30, _ -> order(100));

        assertThat(responses.stream().filter(it -> it.status() == 202)).hasSize(10);
        assertThat(responses.stream().filter(it -> it.status() != 202))
                .allMatch(it -> it.code().equals("UNPAID_LIMIT_REACHED"))
                .allMatch(it -> it.number("limit") == 1000);
    }

    @Test
    void a_cancelled_order_makes_room_for_another_one() {
        var first = order(999).orderId();
        order(2).expect(409);
        order(1).expect(202);
        shop.accept(first);

        shop.customer.post(first, "cancellation").expect(202);

        order(2).expect(202);
    }

    @Test
    void a_customer_whose_orders_end_unpaid_has_to_wait() {
        letLapse(399);
        order(1).expect(202);
        letLapse(1);

        var rejected = order(1);

        rejected.assertProblem(409, "ORDERING_PAUSED");
        TestClock.RUNNING.advance(Duration.ofHours(1));
        order(1).expect(202);
    }

    @Test
    void staff_exceed_the_limit_and_the_merchant_raises_it_for_one_customer(
            @Autowired InMemoryUserClient users) {
        var user = users.add("Kim", true);
        var kim = shop.as(user.id());
        var limit = "/api/customers/" + user.id() + "/unpaid-limit";
        var support = shop.newStaff("SUPPORT");
        kim.order(ALMAVIVA, 999).expect(202);
        kim.order(ALMAVIVA, 100).assertProblem(409, "UNPAID_LIMIT_REACHED");

        support.post(
                        "/api/customers/" + user.id() + "/orders",
                        Shop.linesOf(new OrderLine(ALMAVIVA, 100)))
                .expect(202);

        support.put(limit, "{\"bottlesMax\":1200}").expect(403);
        shop.admin.put(limit, "{\"bottlesMax\":1000}").expect(400);
        shop.admin.put(limit, "{\"bottlesMax\":1200}").expect(200);
        assertThat(support.get(limit).number("/raised/bottlesMax")).isEqualTo(1200);
        kim.order(ALMAVIVA, 100).expect(202);
        assertThat(kim.order(ALMAVIVA, 2).expect(409).number("limit")).isEqualTo(1200);

        shop.admin.delete(limit).expect(204);
        assertThat(kim.order(ALMAVIVA, 1).expect(409).number("limit")).isEqualTo(1000);
    }

    @Test
    void cases_count_with_their_bottles_in_the_limit_and_in_the_export(
            @Autowired PackSizeRepository sizes) {
        var wine = new ProductId(UUID.randomUUID());
        try (TestTopic<ProductEvent> products = TestTopic.open(Topics.PRODUCT_EVENTS)) {
            products.send(new ProductEvent.PackSizeChanged(wine, 2, 6));
            products.send(new ProductEvent.PackSizeChanged(wine, 1, 12));
        }
        await().until(() -> sizes.of(wine) == 6);

        shop.customer.order(wine, 167).assertProblem(409, "UNPAID_LIMIT_REACHED");
        var order = shop.customer.order(wine, 166).expect(202).orderId();
        assertThat(shop.customer.order(wine, 1).expect(409).number("unpaid")).isEqualTo(996);

        shop.saga.accept(
                order, new PricedLine(wine, LocalizedText.of("Margaux"), 600, 166, 6), Shop.WINDOW);
        shop.customer.awaitStatus(order, "NOTPAYED");
        assertThat(shop.get(order).number("/lines/0/packSize")).isEqualTo(6);
        assertThat(
                        shop.admin
                                .with("Accept", "text/csv")
                                .get("/api/orders?scope=all&q=" + order)
                                .content())
                .containsPattern("166 × Margaux\"?,\"?996");
    }

    @Test
    void an_item_of_goods_counts_as_one_bottle(@Autowired PackSizeRepository sizes) {
        var giftBox = new ProductId(UUID.randomUUID());
        try (TestTopic<ProductEvent> products = TestTopic.open(Topics.PRODUCT_EVENTS)) {
            products.send(new ProductEvent.PackSizeChanged(giftBox, 1, 0));
        }
        await().until(() -> sizes.isGoods(giftBox));
        var wine = new OrderLine(ALMAVIVA, 2);

        shop.customer
                .post("/api/orders", Shop.linesOf(wine, new OrderLine(giftBox, 999)))
                .assertProblem(409, "UNPAID_LIMIT_REACHED");
        shop.customer
                .post("/api/orders", Shop.linesOf(wine, new OrderLine(giftBox, 998)))
                .expect(202);

        assertThat(order(1).expect(409).number("unpaid")).isEqualTo(1000);
    }

    @Test
    void a_first_order_of_a_hundred_well_stocked_wines_exceeds_the_limit() {
        var lines =
                Stream.generate(() -> new OrderLine(wineWithStock(24), 12))
                        .limit(100)
                        .toArray(OrderLine[]::new);

        shop.visitor.post(CHECKS, Shop.linesOf(lines)).expect(204);
        shop.customer.post(CHECKS, Shop.linesOf(lines)).expect(204);
        var placed =
                shop.customer
                        .withKey(UUID.randomUUID().toString())
                        .post("/api/orders", Shop.linesOf(lines));

        assertThat(placed.expect(202).at("/lines")).hasSize(100);
        shop.customer.order(wineWithStock(100), 36).expect(202);
        assertThat(order(1).expect(409).number("unpaid")).isEqualTo(1236);
    }

    @Test
    void the_check_names_the_scarce_wine_as_the_order_does_and_places_nothing() {
        var scarce = wineWithStock(1500);
        var body =
                Shop.linesOf(
                        new OrderLine(scarce, 999),
                        new OrderLine(ALMAVIVA, 2),
                        new OrderLine(wineWithStock(100), 6));

        var responses =
                List.of(
                        shop.visitor.post(CHECKS, body),
                        shop.customer.post(CHECKS, body),
                        shop.customer.post("/api/orders", body));
        shop.customer.post(CHECKS, Shop.linesOf(new OrderLine(scarce, 999))).expect(204);

        for (var response : responses) {
            response.assertProblem(409, "UNPAID_LIMIT_REACHED");
            assertThat(response.number("unpaid")).isZero();
            assertThat(response.at("/scarceProductIds").valueStream().map(it -> it.asString()))
                    .containsExactlyInAnyOrder(scarce.toString(), ALMAVIVA.toString());
        }
        assertThat(shop.customer.get("/api/orders").at("/content")).isEmpty();
    }

    @Test
    void many_orders_at_once_get_half_of_a_well_stocked_wine() {
        var wine = wineWithStock(3000);

        var responses = atOnce(30, _ -> shop.customer.order(wine, 100));

        assertThat(responses.stream().filter(it -> it.status() == 202)).hasSize(15);
    }

    @Test
    void the_guests_of_a_network_get_half_of_a_wine_and_leave_their_neighbours_the_others() {
        var wine = wineWithStock(8000);
        for (int i = 0; i < 4; i++) {
            neighbour().order(wine, 999).expect(202);
        }

        shop.visitor
                .with("X-Forwarded-For", NETWORK)
                .post(CHECKS, Shop.linesOf(new OrderLine(wine, 5)))
                .assertProblem(409, "NETWORK_LIMIT_REACHED");
        neighbour().order(wine, 5).assertProblem(409, "NETWORK_LIMIT_REACHED");
        neighbour().order(wineWithStock(100), 36).expect(202);
    }

    @Test
    void without_the_stock_only_an_order_beyond_the_limit_has_to_be_retried() {
        var wine = wineWithStock(5000);
        stock.setDown(true);
        try {
            shop.customer.order(wine, 999).expect(202);
            shop.customer.order(wine, 2).assertProblem(503, "SERVICE_UNAVAILABLE");
        } finally {
            stock.setDown(false);
        }

        shop.customer.order(wine, 2).expect(202);
    }

    @Test
    void a_waiting_backorder_counts_until_it_ends() {
        var backorder =
                shop.customer
                        .post(
                                "/api/orders",
                                """
                                {"lines":[{"productId":"%s","quantity":12}],"whenOutOfStock":"BACKORDER"}
                                """
                                        .formatted(wineWithStock(0)))
                        .expect(202)
                        .orderId();
        jdbc.sql("update customer_order set status = 'BACKORDERED' where id = ?")
                .param(backorder.value())
                .update();

        assertThat(order(989).expect(409).number("unpaid")).isEqualTo(12);

        shop.saga.cancel(backorder, CancelReason.WAIT_EXPIRED);
        await().untilAsserted(() -> order(989).expect(202));
    }

    private ProductId wineWithStock(int units) {
        var wine = new ProductId(UUID.randomUUID());
        stock.put(wine, units);
        return wine;
    }

    private Client neighbour() {
        return shop.customer
                .withToken(TestTokens.unconfirmed(new CustomerId(UUID.randomUUID())))
                .with("X-Forwarded-For", NETWORK);
    }

    private TestResponse order(int bottles) {
        return shop.customer.order(ALMAVIVA, bottles);
    }

    private void letLapse(int orders) {
        jdbc.sql(
                        """
                        insert into customer_order (
                            id, customer_id, status, reason, lines, when_out_of_stock, wait_until,
                            version, placed_at, updated_at,
                            delivery_rate, withdrawal_days)
                        select gen_random_uuid(), :customer, 'TIMEOUT', 'PAYMENT_TIMEOUT', '[]',
                               'CANCEL', :now, 3, :now, :now, '{"prices":[{"cost":0}]}', 7
                        from generate_series(1, :orders)
                        """)
                .param("customer", shop.customer.id().value())
                .param("orders", orders)
                .param("now", utc(TestClock.now()))
                .update();
    }
}
