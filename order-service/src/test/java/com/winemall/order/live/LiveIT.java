package com.winemall.order.live;

import static com.winemall.order.Concurrently.atOnce;
import static com.winemall.order.Shop.WINDOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.coupon.CouponEvent;
import com.winemall.contracts.coupon.CouponEvent.CouponAssigned;
import com.winemall.contracts.coupon.CouponEvent.CouponWaitlisted;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.AnotherInstance;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.orders.SagaOutcomeListener;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;

/// What a gateway gets for the customers who have a page open.
@OrderServiceTest
class LiveIT {

    private static final String DELIVERED_TO_AN_ADULT =
            """
            ,"confirmedAge":19,"fulfilment":{"type":"DELIVERY","address":
              {"recipient":"Kim","phone":"010-2345-6789","postalCode":"30128","line1":"1 Home-ro"}}
            """;

    private final int port;
    private final JdbcClient jdbc;
    private final MeterRegistry meters;
    @AutoClose private final Shop shop;
    @AutoClose private final TestTopic<CouponEvent> coupons = TestTopic.open(Topics.COUPON_EVENTS);
    private final CustomerId customer;
    private final String token;
    private final List<GatewayFeed> pages = new ArrayList<>();

    LiveIT(@LocalServerPort int port, JdbcClient jdbc, MeterRegistry meters) {
        this.port = port;
        this.jdbc = jdbc;
        this.meters = meters;
        this.shop = new Shop(port);
        this.customer = shop.customer.id();
        this.token = shop.customer.token();
    }

    @AfterEach
    void close() {
        pages.forEach(GatewayFeed::close);
    }

    // Access.

    @Test
    void a_gateway_gets_nothing_for_a_token_that_is_not_valid() {
        var feed = open(port, "not-a-token");
        feed.send("subscribe", TestTokens.expired(customer));
        feed.send("subscribe", TestTokens.foreign(customer));
        feed.send("subscribe", TestTokens.unsigned(customer));

        assertGetsNoOrderOfTheCustomer(feed);
    }

    @Test
    void a_bad_request_fails_alone() {
        var feed = open(port, "x".repeat(100_000));
        feed.send("unsubscribe", "not-an-id");

        assertGetsNoOrderOfTheCustomer(feed);
        assertThat(feed.isOpen()).isTrue();
    }

    @Test
    void a_bad_token_does_not_affect_the_other_subscriptions_of_its_message() {
        var order = shop.paymentRequested();
        var feed = open(port, shop.newCustomer().token());

        feed.send("subscribe", shop.newCustomer().token(), "x".repeat(10_000), token);

        feed.awaitFrame("order", order, "NOTPAYED");
    }

    @Test
    void a_subscription_ends_when_its_token_expires() {
        var expiry = TestClock.now().plusSeconds(60);
        double before = reads();
        var feed = open(port, TestTokens.customer(customer, expiry.minus(TestTokens.LIFETIME)));

        await().until(() -> reads() > before);
        TestClock.RUNNING.advanceTo(expiry);

        assertGetsNoOrderOfTheCustomer(feed);
    }

    @Test
    void a_subscription_ends_when_the_gateway_unsubscribes() {
        var feed = open();

        feed.send("unsubscribe", customer.toString());

        assertGetsNoOrderOfTheCustomer(feed);
    }

    /// Another customer's order marks the moment at which the frames would have arrived.
    private void assertGetsNoOrderOfTheCustomer(GatewayFeed feed) {
        var other = shop.newCustomer();
        double before = reads();
        feed.send("subscribe", other.token());
        await().until(() -> reads() > before);
        var order = shop.paymentRequested();
        var campaign = new CampaignId(UUID.randomUUID());

        coupons.send(new CouponWaitlisted(campaign, other.id(), 1, 1, null, TestClock.now()));

        feed.awaitFrame("position", campaign, "WAITLISTED");
        assertThat(feed.statuses("order", order)).isEmpty();
    }

    // Updates.

    @Test
    void a_page_gets_each_change_of_an_order() {
        var page = open();
        var order = shop.placed();

        shop.saga.backorder(order, 7);
        var place = page.awaitFrame("position", order, "BACKORDERED");
        shop.accept(order);
        var payable = page.awaitFrame("order", order, "NOTPAYED");
        assertThat(payable.get("order"))
                .isEqualTo(shop.customer.get("/api/orders").at("/content/0"));
        shop.saga.cancel(order, CancelReason.STOCK_LOST);
        var ended = page.awaitFrame("order", order, "CANCELLED");

        assertThat(place.get("position").asInt()).isEqualTo(7);
        assertThat(ended.get("reason").asString()).isEqualTo("STOCK_LOST");
        assertThat(Instant.parse(ended.get("at").asString()))
                .isBefore(TestClock.now().plusSeconds(5));
        assertThat(page.statuses("order", order))
                .containsExactly("BACKORDERED", "NOTPAYED", "CANCELLED");
    }

    @Test
    void a_payable_order_comes_with_the_checkout_that_a_reloaded_page_requests() {
        var earlier = shop.order(DELIVERED_TO_AN_ADULT).expect(202);
        var page = open();

        var order = shop.paymentRequested();

        var frame = page.awaitFrame("order", order, "NOTPAYED");
        var checkout = frame.get("checkout");

        assertThat(frame.at("/order/actions").propertyNames())
                .containsExactlyInAnyOrder(
                        "pay",
                        "extendPayment",
                        "chooseFulfilment",
                        "changeAddress",
                        "joinBox",
                        "cancel",
                        "cancelItems");
        assertThat(checkout).isEqualTo(shop.get(order, "/checkout").body());
        assertThat(checkout.get("saved"))
                .isEqualTo(shop.customer.get("/api/orders/saved-choices").expect(200).body());
        assertThat(checkout.at("/methods/0/method").asString()).isEqualTo("PROVIDER");
        assertThat(checkout.at("/saved/fulfilmentType").asString()).isEqualTo("DELIVERY");
        assertThat(checkout.at("/saved/confirmedAge").asInt()).isEqualTo(19);
        assertThat(checkout.at("/saved/unpaidOrderId").asString()).isEqualTo(order.toString());
        assertThat(checkout.at("/saved/addresses/0/address"))
                .isEqualTo(earlier.at("/fulfilment/address"));
        assertThat(checkout.get("addressRules"))
                .isEqualTo(shop.customer.get("/api/addresses/rules").body());
        var place = "{\"postalCode\":\"30128\",\"orderId\":\"%s\"}".formatted(order);
        assertThat(checkout.at("/addressQuote/quote"))
                .isEqualTo(shop.customer.post("/api/addresses/quotes", place).expect(200).body());
        shop.newCustomer().get("/api/orders/" + order + "/checkout").expect(404);
    }

    @Test
    void winners_of_one_batch_get_their_own_saved_choices(@Autowired SagaOutcomeListener outcomes) {
        shop.order(DELIVERED_TO_AN_ADULT).expect(202);
        var newcomer = shop.newCustomer();
        var page = open();
        double before = reads();
        page.send("subscribe", newcomer.token());
        await().until(() -> reads() > before);
        var regulars = shop.placed();
        var newcomers =
                newcomer.post("/api/orders", Shop.linesOf(Shop.LINES.toArray(OrderLine[]::new)))
                        .expect(202)
                        .orderId();

        outcomes.handle(
                Stream.of(regulars, newcomers)
                        .map(it -> Shop.completed(it, 0, 0, WINDOW))
                        .toList());

        assertThat(page.awaitFrame("order", regulars, "NOTPAYED").at("/checkout/saved/addresses"))
                .hasSize(1);
        assertThat(page.awaitFrame("order", newcomers, "NOTPAYED").at("/checkout/saved").toString())
                .isEqualTo("{\"unpaidOrderId\":\"%s\",\"addresses\":[]}".formatted(newcomers));
    }

    @Test
    void a_page_gets_its_own_customers_orders_only() {
        var stranger = open(port, shop.newCustomer().token());
        var page = open();
        var order = shop.placed();

        shop.accept(order);

        page.awaitFrame("order", order, "NOTPAYED");
        assertThat(stranger.frames()).isEmpty();
    }

    @Test
    void a_new_page_starts_with_the_current_state() {
        var open = shop.placed();
        var longGone = shop.placed();
        var justEnded = shop.placed();
        var others = Stream.generate(shop::placed).limit(3).map(OrderId::toString).toList();
        shop.saga.cancel(longGone, CancelReason.STOCK_OUT);
        shop.customer.awaitStatus(longGone, "STOCK_OUT");
        TestClock.RUNNING.advance(FeedRegistry.RECENT);
        shop.accept(open);
        shop.saga.cancel(justEnded, CancelReason.STOCK_OUT);
        shop.customer.awaitStatus(justEnded, "STOCK_OUT");

        var page = open();

        page.awaitFrame("order", open, "NOTPAYED");
        page.awaitFrame("order", justEnded, "STOCK_OUT");
        others.forEach(order -> page.awaitFrame("order", order, "PENDING"));
        assertThat(page.statuses("order", longGone)).isEmpty();
    }

    @Test
    void a_new_page_gets_a_limited_number_of_orders_the_newest_first() {
        var oldest = shop.placed();
        var newest = atOnce(OrderReader.SNAPSHOT_MAX, _ -> shop.placed());

        var page = open();

        newest.forEach(order -> page.awaitFrame("order", order, "PENDING"));
        assertThat(page.frames()).hasSize(OrderReader.SNAPSHOT_MAX);
        assertThat(page.statuses("order", oldest)).isEmpty();
    }

    @Test
    void a_page_gets_coupon_changes_without_the_codes() {
        var page = open();
        var campaign = new CampaignId(UUID.randomUUID());
        var at = TestClock.now();

        coupons.send(new CouponWaitlisted(campaign, customer, 1, 12, null, at));
        var waiting = page.awaitFrame("position", campaign, "WAITLISTED");
        coupons.send(assigned(campaign, at));
        var assigned = page.awaitFrame("coupon", campaign, "ASSIGNED");
        // An outdated message that arrives late.
        coupons.send(new CouponWaitlisted(campaign, customer, 1, 12, null, at));
        var next = new CampaignId(UUID.randomUUID());
        coupons.send(assigned(next, at.minus(Duration.ofDays(1))));
        coupons.send(assigned(next, at));
        page.awaitFrame("coupon", next, "ASSIGNED");

        assertThat(waiting.get("position").asInt()).isEqualTo(12);
        assertThat(assigned.get("at").asString()).isEqualTo(at.toString());
        assertThat(page.frames()).hasSize(3);
        assertThat(page.frames().toString()).doesNotContain("SECRET");
    }

    // Several instances.

    @Test
    void changes_reach_the_gateways_of_all_instances(@Autowired Environment settings)
            throws Exception {
        var here = open();
        GatewayFeed there;
        try (var another = new AnotherInstance(settings, Map.of())) {
            there = open(another.port(), token);
            var orders = Stream.generate(shop::placed).limit(20).toList();
            orders.forEach(order -> shop.saga.send(Shop.completed(order, 0, 0, WINDOW)));
            var campaign = new CampaignId(UUID.randomUUID());
            coupons.send(assigned(campaign, TestClock.now()));

            for (var page : List.of(here, there)) {
                orders.forEach(order -> page.awaitFrame("order", order, "NOTPAYED"));
                page.awaitFrame("coupon", campaign, "ASSIGNED");
            }
        }

        assertThat(there.closed()).isEqualTo(1001);
        assertThat(here.isOpen()).isTrue();
    }

    @Test
    void an_instance_reads_an_order_once_for_all_its_gateways() {
        var one = open();
        var other = open();
        var order = shop.placed();
        one.awaitFrame("order", changedElsewhere(order), "STOCK_OUT");
        double before = reads();

        for (int i = 0; i < 50; i++) {
            send("%s %s 2".formatted(UUID.randomUUID(), UUID.randomUUID()));
        }

        var next = changedElsewhere(shop.placed());
        one.awaitFrame("order", next, "STOCK_OUT");
        other.awaitFrame("order", next, "STOCK_OUT");

        assertThat(reads() - before).isEqualTo(1);
    }

    @Test
    void changes_missed_while_listen_was_disconnected_are_sent_on_the_next_feed() throws Exception {
        var page = open();
        var order = shop.placed();
        page.awaitFrame("order", changedElsewhere(shop.placed()), "STOCK_OUT");

        jdbc.sql(
                        """
                        update customer_order
                        set status = 'STOCK_OUT', reason = 'STOCK_OUT', due_at = null, version = version + 1
                        where id = :id
                        """)
                .param("id", order.value())
                .update();
        jdbc.sql(
                        """
                        select pg_terminate_backend(pid)
                        from pg_stat_activity
                        where datname = current_database() and query ilike 'listen %'
                        """)
                .query((_, _) -> true)
                .list();

        assertThat(page.closed()).isEqualTo(1001);
        open().awaitFrame("order", order, "STOCK_OUT");
    }

    /// The gateway's `WebSocketIT` shows that its clients get `resync` after that.
    @Test
    void the_feed_is_closed_when_another_instance_dies_with_unsent_updates() throws Exception {
        var feed = open();

        jdbc.sql("select pg_notify('heartbeat', 'ALIVE for-the-last-time')")
                .query((_, _) -> true)
                .list();

        assertThat(feed.closed()).isEqualTo(1001);
    }

    // Helpers.

    /// Returns when the subscription is known, because the customer's orders are read after that.
    private GatewayFeed open() {
        double before = reads();
        var page = open(port, token);
        await().until(() -> reads() > before);
        return page;
    }

    private GatewayFeed open(int at, String by) {
        var page = GatewayFeed.at(at, by);
        pages.add(page);
        return page;
    }

    /// Simulates another instance: changes the row and sends the notification.
    private OrderId changedElsewhere(OrderId order) {
        jdbc.sql(
                        """
                        with changed as (
                            update customer_order
                            set status = 'STOCK_OUT', reason = 'STOCK_OUT', due_at = null, version = version + 1
                            where id = :id
                            returning id, customer_id, version)
                        select pg_notify('order_changed', concat_ws(' ', id, customer_id, version))
                        from changed
                        """)
                .param("id", order.value())
                .query((_, _) -> true)
                .list();
        return order;
    }

    private void send(String payload) {
        jdbc.sql("select pg_notify('order_changed', :notice)")
                .param("notice", payload)
                .query((_, _) -> true)
                .list();
    }

    private CouponAssigned assigned(CampaignId campaign, Instant at) {
        return new CouponAssigned(
                campaign,
                customer,
                2,
                new PromoCode("SECRET-SECRET-AA"),
                "Spring",
                true,
                at.plusSeconds(3_600),
                at);
    }

    private double reads() {
        return meters.get("winemall.live.reads").counter().count();
    }
}
