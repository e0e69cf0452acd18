package com.winemall.order;

import static com.winemall.order.Concurrently.atOnce;
import static com.winemall.order.Concurrently.inBackground;
import static com.winemall.order.Shop.ALMAVIVA;
import static com.winemall.order.Shop.WINDOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.OrderEvent.PaymentTimedOut;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.orders.core.order.OrderTimes;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.kafka.SlowConsumer;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

@OrderServiceTest
class OrderingIT {

    private final JdbcClient jdbc;
    @AutoClose private final Shop shop;
    private final Saga saga;
    private final Client customer;

    OrderingIT(JdbcClient jdbc, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.shop = new Shop(port);
        this.saga = shop.saga;
        this.customer = shop.customer;
    }

    // Placing.

    @Test
    void an_order_is_accepted_at_once_and_published_to_the_saga() {
        var placed = place(order(2)).expect(202);

        assertThat(placed.header("Preference-Applied")).isEmpty();
        assertThat(placed.header("Location")).isEqualTo("/api/orders/" + placed.orderId());
        assertThat(placed.text("status")).isEqualTo("PENDING");
        assertThat(placed.number("total")).isZero();
        var event = saga.await(placed.orderId(), OrderPlaced.class);
        assertThat(event.customerId()).isEqualTo(customer.id());
        assertThat(event.lines()).containsExactly(new OrderLine(ALMAVIVA, 2));
        assertThat(event.whenOutOfStock()).isEqualTo(WhenOutOfStock.CANCEL);
        assertThat(event.paymentWindow()).isEqualTo(Duration.ofMinutes(5));
        await().untilAsserted(() -> assertThat(outboxSize()).isZero());
    }

    @Test
    void with_prefer_wait_the_response_has_the_outcome() {
        var response = placeAndWait();
        var event = saga.await(OrderPlaced.class, this::isMine);

        saga.send(Shop.completed(event.orderId(), 5_000, 0, WINDOW));

        var order = response.join();
        assertThat(order.text("id")).isEqualTo(event.orderId().toString());
        assertThat(order.text("status")).isEqualTo("NOTPAYED");
        assertThat(order.number("subtotal")).isEqualTo(80_000);
        assertThat(order.number("discount")).isEqualTo(5_000);
        assertThat(order.number("total")).isEqualTo(75_000);
        assertThat(order.text("/lines/0/name")).isEqualTo("Almaviva");
        assertThat(order.number("/lines/0/amount")).isEqualTo(60_000);
        assertThat(order.text("paymentDueAt")).isNotEmpty();
        assertThat(shop.get(event.orderId()).body()).isEqualTo(order.body());
    }

    @Test
    void prefer_wait_ends_after_its_seconds() {
        var placed = customer.with("Prefer", "wait=1").order(ALMAVIVA, 1).expect(202);

        assertThat(placed.header("Preference-Applied")).isEqualTo("wait=1");
        assertThat(placed.text("status")).isEqualTo("PENDING");
    }

    @Test
    void prefer_wait_also_ends_when_another_instance_gets_the_outcome() {
        var response = placeAndWait();
        var event = saga.await(OrderPlaced.class, this::isMine);

        // Simulates another instance: changes the row and sends the notification.
        jdbc.sql(
                        """
                        with changed as (
                            update customer_order
                            set status = 'STOCK_OUT', reason = 'STOCK_OUT', saga_version = 2,
                                due_at = null
                            where id = :id
                            returning id, customer_id, version)
                        select pg_notify('order_changed', concat_ws(' ', id, customer_id, version))
                        from changed
                        """)
                .param("id", event.orderId().value())
                .query((_, _) -> true)
                .list();

        assertThat(response.join().text("status")).isEqualTo("STOCK_OUT");
    }

    @Test
    void many_orders_share_a_few_transactions() {
        var ids = atOnce(300, _ -> place(order(1)).orderId());

        assertThat(ids).doesNotHaveDuplicates();
        assertThat(storedOrders()).isEqualTo(300);
        assertThat(transactionsThatStoredOrders()).isLessThan(150);
        saga.await(300, OrderPlaced.class, this::isMine);
    }

    @Test
    void the_same_request_sent_again_places_one_order() {
        var key = UUID.randomUUID().toString();
        var first = place(order(1), key);
        var again = place(order(1), key);
        var other = place(order(2), key);

        assertThat(again.expect(202).header("Location")).isNotEmpty();
        assertThat(again.body()).isEqualTo(first.body());
        other.assertProblem(422, "IDEMPOTENCY_KEY_REUSED");
        assertThat(storedOrders()).isEqualTo(1);
    }

    @Test
    void the_same_request_sent_many_times_at_once_places_one_order() {
        var key = UUID.randomUUID().toString();

        var statuses = atOnce(30, _ -> place(order(1), key).status());

        assertThat(statuses).isSubsetOf(202, 409);
        assertThat(storedOrders()).isEqualTo(1);
    }

    @Test
    void a_retried_request_with_prefer_wait_gets_the_outcome() {
        var key = UUID.randomUUID().toString();
        var order = shop.accept(place(order(1), key).orderId());

        var again = customer.withKey(key).with("Prefer", "wait=5").post("/api/orders", order(1));

        assertThat(again.body()).isEqualTo(shop.get(order).body());
    }

    @Test
    void invalid_orders_are_rejected_and_not_stored() {
        var line = "{\"productId\":\"" + ALMAVIVA + "\",\"quantity\":1}";
        for (var invalid :
                List.of(
                        "{}",
                        "{\"lines\":null}",
                        "{\"lines\":[]}",
                        "{\"lines\":[" + (line + ",").repeat(100) + line + "]}",
                        "{\"lines\":[null]}",
                        "{\"lines\":[{\"productId\":\"" + ALMAVIVA + "\"}]}",
                        order(0),
                        order(-1),
                        order(1000),
                        order("1e9"),
                        order("1.5"),
                        order("\"two\""),
                        order("null"),
                        "{\"lines\":[{\"productId\":\"not-an-id\",\"quantity\":1}]}",
                        "{\"lines\":[{\"quantity\":1}]}",
                        "{\"lines\":[" + line + "],\"whenOutOfStock\":\"MAYBE\"}",
                        "{\"lines\":[" + line + "," + line + "],\"whenOutOfStock\":\"BACKORDER\"}",
                        "{\"lines\":[" + line + "],\"promoCode\":\"\"}",
                        "{\"lines\":[" + line + "],\"promoCode\":\"" + "x".repeat(65) + "\"}",
                        "garbage",
                        "",
                        "[]")) {
            var rejected = customer.post("/api/orders", invalid);

            rejected.assertProblem(400, "INVALID_REQUEST");
            assertThat(rejected.header("Content-Type")).isEqualTo("application/problem+json");
            assertThat(rejected.invalidField()).isNotEmpty();
        }
        assertThat(storedOrders()).isZero();
    }

    @Test
    void backorders_of_one_wine_are_limited_per_customer() {
        var other = new ProductId(UUID.randomUUID());

        for (int bottles : List.of(999, 13)) {
            var rejected = place(backorder(ALMAVIVA, bottles));
            rejected.assertProblem(409, "BACKORDER_LIMIT_REACHED");
            assertThat(rejected.number("max")).isEqualTo(12);
        }
        var first = place(backorder(ALMAVIVA, 8)).expect(202);
        place(backorder(ALMAVIVA, 5)).expect(409);
        place(backorder(other, 12)).expect(202);
        place(backorder(ALMAVIVA, 4)).expect(202);

        saga.cancel(first.orderId(), CancelReason.WAIT_EXPIRED);
        await().untilAsserted(() -> place(backorder(ALMAVIVA, 8)).expect(202));
        assertThat(storedOrders()).isEqualTo(4);
    }

    @Test
    void a_retried_backorder_gets_its_response_although_the_limit_is_reached() {
        var key = UUID.randomUUID().toString();
        var first = place(backorder(ALMAVIVA, 12), key);

        assertThat(place(backorder(ALMAVIVA, 12), key).body()).isEqualTo(first.body());
        place(backorder(ALMAVIVA, 12), UUID.randomUUID().toString()).expect(409);
    }

    @Test
    void backorders_sent_at_the_same_moment_stay_within_the_limit() {
        atOnce(20, _ -> place(backorder(ALMAVIVA, 5)));

        assertThat(storedOrders()).isEqualTo(2);
    }

    // Outcomes.

    @Test
    void a_backorder_shows_its_position() {
        var order = shop.placed();

        saga.backorder(order, 3);

        customer.awaitStatus(order, "BACKORDERED");
        assertThat(shop.get(order).number("position")).isEqualTo(3);
        assertThat(customer.get("/api/orders?status=BACKORDERED").expect(200).text("/content/0/id"))
                .isEqualTo(order.toString());
    }

    @Test
    void a_timeout_is_published_until_the_saga_has_ended() {
        var order = shop.timedOut();
        assertThat(shop.get(order).text("reason")).isEqualTo("PAYMENT_TIMEOUT");
        saga.await(order, PaymentTimedOut.class);

        TestClock.RUNNING.advance(OrderTimes.STANDARD.outcomeTimeout());
        saga.await(2, order, PaymentTimedOut.class);

        saga.cancel(order, CancelReason.PAYMENT_TIMEOUT);
        await().until(() -> !isDue(order));
    }

    @Test
    void consumer_lag_defers_a_resend_but_not_the_payment_deadline() {
        try (var orchestrator =
                new SlowConsumer("order-orchestrator.saga-events", Topics.ORDER_EVENTS)) {
            orchestrator.joins();
            var order = shop.timedOut();
            saga.await(order, PaymentTimedOut.class);
            IntSupplier sent =
                    () ->
                            saga.received(PaymentTimedOut.class, it -> it.orderId().equals(order))
                                    .size();

            TestClock.RUNNING.advance(OrderTimes.STANDARD.outcomeTimeout());
            // The polling job runs four times a second.
            await().pollInSameThread()
                    .during(Duration.ofSeconds(1))
                    .until(() -> sent.getAsInt() == 1);

            await().pollInSameThread()
                    .until(() -> {
                        orchestrator.catchesUp();
                        return sent.getAsInt() > 1;
                    });
        }
    }

    // Cancelling.

    @Test
    void a_pending_order_is_cancelled_by_the_saga() {
        var order = shop.placed();

        customer.post(order, "cancellation", "{\"reason\":\"too dear\"}").expect(202);
        customer.post(order, "cancellation").expect(202);

        var request = saga.await(order, OrderCancelRequested.class);
        assertThat(request.reason()).isEqualTo(CancelReason.CUSTOMER_REQUEST);
        assertThat(request.note()).isEqualTo("too dear");
        assertThat(shop.get(order).text("status")).isEqualTo("PENDING");

        saga.cancel(order, CancelReason.CUSTOMER_REQUEST);

        customer.awaitStatus(order, "CANCELLED");
    }

    @Test
    void an_operator_may_cancel_any_order_and_a_customer_only_their_own() {
        var order = shop.paymentRequested();

        shop.newCustomer().post(order, "cancellation").expect(404);
        assertThat(shop.get(order).text("status")).isEqualTo("NOTPAYED");

        shop.admin.post(order, "cancellation").expect(202);
        assertThat(shop.get(order).text("reason")).isEqualTo("OPERATOR");
    }

    // Reading.

    @Test
    void customers_see_only_their_own_orders_newest_first() {
        var first = shop.placed();
        var second = shop.placed();

        var page = customer.get("/api/orders?size=1");

        assertThat(page.text("/content/0/id")).isEqualTo(second.toString());
        assertThat(page.number("/page/totalElements")).isEqualTo(2);
        assertThat(customer.get("/api/orders?size=1&page=1").text("/content/0/id"))
                .isEqualTo(first.toString());
        assertThat(customer.get("/api/orders?status=NOTPAYED").expect(200).at("content")).isEmpty();
        customer.get("/api/orders?status=LOST").expect(400);
        shop.newCustomer().get(first).assertProblem(404, "ORDER_NOT_FOUND");
    }

    @Test
    void ordering_needs_a_login() {
        var id = customer.id();

        shop.visitor.order(ALMAVIVA, 1).expect(401);
        for (var bad :
                List.of(TestTokens.expired(id), TestTokens.foreign(id), TestTokens.unsigned(id))) {
            customer.withToken(bad).order(ALMAVIVA, 1).expect(401);
        }

        assertThat(storedOrders()).isZero();
    }

    // Helpers.

    private TestResponse place(String body) {
        return place(body, UUID.randomUUID().toString());
    }

    private TestResponse place(String body, String key) {
        return customer.withKey(key).post("/api/orders", body);
    }

    private CompletableFuture<TestResponse> placeAndWait() {
        return inBackground(() -> customer.with("Prefer", "wait=20").order(ALMAVIVA, 2));
    }

    private static String order(Object quantity) {
        return "{\"lines\":[{\"productId\":\"%s\",\"quantity\":%s}]}".formatted(ALMAVIVA, quantity);
    }

    private boolean isMine(OrderPlaced placed) {
        return placed.customerId().equals(customer.id());
    }

    private static String backorder(ProductId product, int quantity) {
        return "{\"lines\":[{\"productId\":\"%s\",\"quantity\":%d}],\"whenOutOfStock\":\"BACKORDER\"}"
                .formatted(product, quantity);
    }

    private long outboxSize() {
        return jdbc.sql("select count(*) from outbox").query(Long.class).single();
    }

    /// `xmin` names the transaction that has written a row.
    private long transactionsThatStoredOrders() {
        return jdbc.sql(
                        "select count(distinct xmin::text) from customer_order where customer_id = ?")
                .param(customer.id().value())
                .query(Long.class)
                .single();
    }

    private long storedOrders() {
        return jdbc.sql("select count(*) from customer_order where customer_id = ?")
                .param(customer.id().value())
                .query(Long.class)
                .single();
    }

    private boolean isDue(OrderId order) {
        return jdbc.sql("select due_at is not null from customer_order where id = ?")
                .param(order.value())
                .query(Boolean.class)
                .single();
    }
}
