package com.winemall.order.orders.offline;

import static com.winemall.order.Concurrently.inBackground;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.order.OrderEvent.PaymentMethodChosen;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.ShortenedTimeouts;
import com.winemall.order.TestResponse;
import com.winemall.order.orders.PlaceOrder.Outcome;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.limits.OrderLimitPolicy;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.order.sales.InMemoryUserClient;
import com.winemall.starter.settings.SettingsReadModel;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@OrderServiceTest
class OfflinePaymentIT {

    @AutoClose private final Shop shop;
    private final SettingsReadModel readModel;
    private final JdbcClient jdbc;
    private final Client staff;

    OfflinePaymentIT(@LocalServerPort int port, SettingsReadModel readModel, JdbcClient jdbc) {
        this.shop = new Shop(port);
        this.readModel = readModel;
        this.jdbc = jdbc;
        this.staff = shop.newStaff("CELLAR");
    }

    @BeforeEach
    void offer_both_methods() {
        save(
                "payment-methods",
                """
                {"offered":[{"method":"AT_PICKUP","groupIds":[]},{"method":"TRANSFER","groupIds":[]}],
                 "atPickupWithin":"PT72H","transferWithin":"PT48H",
                 "account":{"bank":"Vine Bank","number":"110-123","holder":"WineMall"}}
                """);
    }

    /// Other tests rely on the values of the properties.
    @AfterEach
    void reset_all_changes() {
        jdbc.sql("delete from settings_change").update();
        readModel.store("{\"version\":%d}".formatted(readModel.get().version() + 1));
        readModel.refresh();
    }

    @Test
    void a_customer_pays_and_collects_in_one_call() {
        var order = shop.paymentRequested();
        var code = chosen(order, "AT_PICKUP", shop.customer).text("pickupCode");
        assertThat(shop.saga.await(order, PaymentMethodChosen.class).code()).isEqualTo(code);
        assertThat(staff.get("/api/pickups?code=" + code).values("id")).contains(order.toString());
        var body = handOver(code);

        var response = inBackground(() -> staff.post(order, "collection", body));
        shop.saga.await(order, PaymentAuthorized.class);
        shop.saga.commitStock(order);

        assertThat(response.join().expect(200).text("status")).isEqualTo("COLLECTED");
        staff.post(order, "collection", body).assertProblem(409, "WRONG_STATUS");
        assertThat(
                        jdbc.sql(
                                        "select recorded_by from money_entry where order_id = ? and recorded_at is not null")
                                .param(order.value())
                                .query(String.class)
                                .list())
                .containsExactly(response.join().text("/pickup/handedOverBy"));
        assertThat(shop.get(order).has("/offlinePayment/entries")).isFalse();
    }

    @Test
    void a_refund_of_money_that_staff_have_taken_is_returned_as_due() {
        var order = shop.paymentRequested();
        var body = handOver(chosen(order, "AT_PICKUP", shop.customer).text("pickupCode"));
        var collection = inBackground(() -> staff.post(order, "collection", body));
        shop.saga.await(order, PaymentAuthorized.class);
        shop.saga.commitStock(order);
        collection.join().expect(200);

        var refund = shop.admin.post(order, "refunds", Shop.refundOf(1_000)).expect(201);

        assertThat(refund.text("status")).isEqualTo("PENDING");
        assertThat(refund.text("state")).isEqualTo("DUE");
    }

    @Test
    void staff_keep_the_bottles_while_the_saga_is_silent_and_refund_if_they_are_lost(
            @Autowired ShortenedTimeouts timeouts) {
        var order = shop.paymentRequested();
        var body = handOver(chosen(order, "AT_PICKUP", shop.customer).text("pickupCode"));

        timeouts.shorten();

        staff.post(order, "collection", body).expect(503);
        shop.saga.cancel(order, CancelReason.STOCK_LOST);
        shop.customer.awaitStatus(order, "CANCELLED");

        staff.post(order, "collection", body).assertProblem(409, "STOCK_LOST");
        assertThat(shop.admin.get("/api/payments/refunds?state=DUE").values("orderId"))
                .contains(order.toString());
        shop.admin
                .post(
                        "/api/payments/refunds/" + order + "/settlement",
                        "{\"settlement\":\"in cash\"}")
                .expect(200);
        assertThat(shop.saga.await(order, OrderRefunded.class).amount()).isEqualTo(Shop.TOTAL);
    }

    @Test
    void an_attempt_by_card_is_closed_at_the_provider_after_a_transfer(
            @Autowired InMemoryPaymentProvider provider) {
        save(
                "payment-methods",
                """
                {"offered":[{"method":"PROVIDER","groupIds":[]},{"method":"TRANSFER","groupIds":[]}],
                 "atPickupWithin":"PT72H","transferWithin":"PT48H",
                 "account":{"bank":"Vine Bank","number":"110-123","holder":"WineMall"}}
                """);
        var order = shop.paymentRequested();
        shop.customer.pay(order, "tok_declined").expect(402);
        chosen(order, "TRANSFER", shop.customer);
        var entry =
                "{\"id\":\"%s\",\"kind\":\"RECEIVED\",\"means\":\"TRANSFER\",\"amount\":%d}"
                        .formatted(UUID.randomUUID(), Shop.TOTAL);
        var response = inBackground(() -> staff.post(order, "money-entries", entry));
        shop.saga.await(order, PaymentAuthorized.class);
        shop.saga.commitStock(order);
        response.join().expect(200);
        shop.customer.awaitStatus(order, "PREPARING");

        TestClock.RUNNING.advanceTo(
                jdbc.sql("select due_at from payment where order_id = ?")
                        .param(order.value())
                        .query(OffsetDateTime.class)
                        .optional()
                        .map(OffsetDateTime::toInstant)
                        .orElseGet(TestClock::now));

        await().until(() -> provider.booksOf(order).status() == IntentStatus.RETURNED);
        assertThat(shop.get(order).text("status")).isEqualTo("PREPARING");
    }

    @Test
    void a_part_of_a_transfer_is_a_task_once_its_order_has_ended(
            @Autowired InMemoryUserClient users) {
        users.add(shop.customer.id(), "Kim", true);
        var order = shop.paymentRequested();
        choose(order, "TRANSFER", shop.newCustomer()).expect(404);
        chosen(order, "TRANSFER", shop.newStaff("SUPPORT"));
        var id = UUID.randomUUID();

        staff.post(order, "money-entries", part(id, false)).assertProblem(409, "AMOUNT_DIFFERS");
        assertThat(
                        staff.post(order, "money-entries", part(id, true))
                                .expect(200)
                                .number("/offlinePayment/missing"))
                .isEqualTo(70_000);
        assertThat(listed("AWAITED&method=TRANSFER")).contains(order.toString());
        shop.customer.post(order, "cancellation").expect(202);
        assertThat(listed("SURPLUS")).contains(order.toString());

        staff.delete("/api/orders/" + order + "/money-entries/" + id).expect(200);
        assertThat(listed("SURPLUS")).doesNotContain(order.toString());
    }

    @Test
    void no_call_holds_bottles_for_longer_until_the_address_is_confirmed(
            @Autowired InMemoryUserClient users) {
        var order = shop.paymentRequested();
        var dueAt = shop.get(order).time("paymentDueAt");
        var unconfirmed = shop.customer.withToken(TestTokens.unconfirmed(shop.customer.id()));
        users.add(unconfirmed.id(), "Kim", false);
        var later = "{\"until\":\"%s\"}".formatted(dueAt.plusSeconds(3_600));

        choose(order, "AT_PICKUP", unconfirmed).assertProblem(403, "EMAIL_NOT_CONFIRMED");
        choose(order, "TRANSFER", unconfirmed).assertProblem(403, "EMAIL_NOT_CONFIRMED");
        unconfirmed.post(order, "payment-extensions").assertProblem(403, "EMAIL_NOT_CONFIRMED");
        choose(order, "TRANSFER", shop.admin).assertProblem(409, "CUSTOMER_NOT_CONFIRMED");
        staff.put("/api/orders/" + order + "/deadline", later)
                .assertProblem(409, "CUSTOMER_NOT_CONFIRMED");

        assertThat(shop.get(order).time("paymentDueAt")).isEqualTo(dueAt);
        chosen(order, "AT_PICKUP", shop.customer);
    }

    /// Another payment method does not lengthen the hold.
    @Test
    void an_unconfirmed_customer_who_has_the_longer_hold_can_still_change_the_method() {
        var order = shop.paymentRequested();
        var dueAt = chosen(order, "AT_PICKUP", shop.customer).time("paymentDueAt");
        var unconfirmed = shop.customer.withToken(TestTokens.unconfirmed(shop.customer.id()));

        assertThat(choose(order, "TRANSFER", unconfirmed).expect(200).time("paymentDueAt"))
                .isEqualTo(dueAt);
    }

    @Test
    void a_catalogue_order_is_not_checked_for_bottles_again_but_for_lapsed_orders() {
        var first = shop.paymentRequested();
        var second = shop.paymentRequested();
        var third = shop.paymentRequested();
        var limits = (ObjectNode) shop.admin.get("/api/settings").at("/settings/limits");
        save("limits", limits.put("bottlesMax", 5).put("lapsedOrdersMax", 1).toString());
        chosen(first, "AT_PICKUP", shop.customer);

        chosen(third, "TRANSFER", shop.customer);
        choose(first, "TRANSFER", shop.customer).expect(200);

        shop.saga.cancel(first, CancelReason.PAYMENT_TIMEOUT);
        shop.customer.awaitStatus(first, "TIMEOUT");
        var rejected = choose(second, "TRANSFER", shop.customer);
        rejected.assertProblem(409, "ORDERING_PAUSED");
        assertThat(rejected.time("until")).isAfter(TestClock.now().plus(Duration.ofDays(29)));
    }

    @Test
    void orders_of_a_sale_count_towards_the_limit_of_unpaid_bottles_unless_they_are_won(
            @Autowired OrderLimitPolicy orderLimits, @Autowired OrderRepository orders) {
        var first = shop.paymentRequested();
        var second = shop.paymentRequested();
        var limits = (ObjectNode) shop.admin.get("/api/settings").at("/settings/limits");
        save("limits", limits.put("bottlesMax", 5).toString());
        chosen(first, "AT_PICKUP", shop.customer);
        var sale = UUID.randomUUID();
        jdbc.sql("update customer_order set sale_id = ? where id in (?, ?)")
                .params(sale, first.value(), second.value())
                .update();

        try {
            assertThat(orderLimits.checkOfflinePayment(orders.find(second).orElseThrow()))
                    .containsInstanceOf(Outcome.TooManyUnpaid.class);
            jdbc.sql("update customer_order set origin = 'BALLOT' where id = ?")
                    .param(second.value())
                    .update();
            assertThat(orderLimits.checkOfflinePayment(orders.find(second).orElseThrow()))
                    .isEmpty();
        } finally {
            jdbc.sql(
                            "update customer_order set sale_id = null, origin = 'CHECKOUT' where sale_id = ?")
                    .param(sale)
                    .update();
        }
    }

    @Test
    void staff_see_both_the_entries_and_the_code_of_their_own_order() {
        var order =
                shop.admin
                        .post(
                                "/api/orders",
                                "{\"lines\":%s}"
                                        .formatted(
                                                JsonMapper.shared().writeValueAsString(Shop.LINES)))
                        .orderId();
        shop.saga.send(Shop.completed(order, Shop.DISCOUNT, 0, Shop.WINDOW));
        shop.admin.awaitStatus(order, "NOTPAYED");
        chosen(order, "AT_PICKUP", shop.admin);

        var own = shop.admin.get(order);

        assertThat(own.has("/offlinePayment/entries")).isTrue();
        assertThat(own.has("pickupCode")).isTrue();
        assertThat(shop.as(shop.admin.id()).get(order).has("/offlinePayment/entries")).isFalse();
    }

    @Test
    void a_transfer_that_arrives_after_the_withdrawal_form_does_not_ship(
            @Autowired InMemoryUserClient users) {
        var email = users.add(shop.customer.id(), "Ada", true).email();
        var order = shop.paymentRequested();
        chosen(order, "TRANSFER", shop.customer);
        shop.visitor
                .post(
                        "/api/withdrawal-statements",
                        "{\"name\":\"Ada\",\"orderNumber\":\"%s\",\"email\":\"%s\"}"
                                .formatted(order.number(), email))
                .expect(202);
        await().until(() -> shop.get(order).has("hold"));

        var entry =
                "{\"id\":\"%s\",\"kind\":\"RECEIVED\",\"means\":\"TRANSFER\",\"amount\":%d}"
                        .formatted(UUID.randomUUID(), Shop.TOTAL);
        var response = inBackground(() -> staff.post(order, "money-entries", entry));
        shop.saga.await(order, PaymentAuthorized.class);
        shop.saga.commitStock(order);
        response.join().expect(200);
        shop.customer.awaitStatus(order, "PREPARING");

        assertThat(shop.get(order).text("hold")).isEqualTo("WITHDRAWAL");
        assertThat(shop.get(order).text("displayStatus")).isEqualTo("WITHDRAWN");
        staff.post(order, "readiness").assertProblem(409, "ORDER_ON_HOLD");
    }

    private void save(String section, String value) {
        shop.admin
                .put(
                        "/api/settings/" + section,
                        "{\"basedOn\":%d,\"value\":%s}".formatted(readModel.get().version(), value))
                .expect(200);
    }

    private TestResponse choose(OrderId order, String method, Client by) {
        return by.put(
                "/api/orders/" + order + "/payment-method",
                "{\"method\":\"%s\",\"fulfilment\":{\"type\":\"PICKUP\",\"storeId\":%s}}"
                        .formatted(method, by.get("/api/stores").at("/0/id")));
    }

    private TestResponse chosen(OrderId order, String method, Client by) {
        var response = choose(order, method, by).expect(200);
        assertThat(response.time("paymentDueAt")).isAfter(TestClock.now().plus(Duration.ofDays(1)));
        return response;
    }

    private static String handOver(String code) {
        return "{\"code\":\"%s\",\"identityChecked\":true,\"payment\":{\"id\":\"%s\",\"means\":\"CASH\",\"amount\":%d}}"
                .formatted(code, UUID.randomUUID(), Shop.TOTAL);
    }

    private static String part(UUID id, boolean acceptDifference) {
        return "{\"id\":\"%s\",\"kind\":\"RECEIVED\",\"means\":\"TRANSFER\",\"amount\":9000,\"acceptDifference\":%s}"
                .formatted(id, acceptDifference);
    }

    /// Reads all pages, because other tests leave their orders in the same database.
    private List<String> listed(String state) {
        return Stream.iterate(0, page -> page + 1)
                .map(page -> staff.get("/api/offline-payments?state=" + state + "&page=" + page))
                .map(response -> response.expect(200).values("id"))
                .takeWhile(ids -> !ids.isEmpty())
                .flatMap(List::stream)
                .toList();
    }
}
