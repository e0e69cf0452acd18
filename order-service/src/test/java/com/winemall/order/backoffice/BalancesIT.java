package com.winemall.order.backoffice;

import static com.winemall.order.Concurrently.atOnce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.audit.AuditRule;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Saga;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundFailed;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.test.TestClock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

/// What the audit reads about an order's money. It reports an order unless the booked amount, less
/// the unbooked refunds, is what is owed.
@OrderServiceTest
class BalancesIT {

    private static final String TO_SEOUL =
            """
            ,"fulfilment":{"type":"DELIVERY","address":{
                "recipient":"Kim","phone":"010-2345-6789","postalCode":"04524","line1":"1 Sejong-daero","country":"KR"}}
            """;

    private final JdbcClient jdbc;
    private final InMemoryPaymentProvider provider;
    private final OrderChangeService orderChanges;
    @AutoClose private final Shop shop;

    BalancesIT(
            JdbcClient jdbc,
            InMemoryPaymentProvider provider,
            OrderChangeService orderChanges,
            @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.provider = provider;
        this.orderChanges = orderChanges;
        this.shop = new Shop(port);
    }

    @Test
    void a_refund_that_is_booked_twice_shows() {
        var order = shop.delivered();
        shop.refund(order, 5_000).expect(201);
        shop.awaitRefunds(order, "REFUNDED");

        plant("insert into returned_money select * from returned_money where order_id = ?", order);

        assertThat(balanceOf(order)).isEqualTo(new Balance(69_000, 0, 74_000));
    }

    @Test
    void a_delivery_that_the_terms_do_not_require_shows_although_bill_and_payment_agree() {
        var order = paidWithFreeDeliveryFrom(50_000);

        assertThat(balanceOf(order)).isEqualTo(new Balance(82_000, 0, 79_000));
    }

    @Test
    void a_refund_counts_once_when_it_fails_and_when_staff_pay_it() {
        var order = shop.delivered();
        var refund = shop.refund(order, 5_000).text("id");
        shop.awaitRefunds(order, "REFUNDED");

        provider.endRefunds(order, new RefundFailed("expired_or_canceled_card"));
        shop.report(order);
        shop.awaitRefunds(order, "FAILED");
        var failed = balanceOf(order);
        shop.admin
                .post(
                        "/api/payments/refunds/" + refund + "/settlement",
                        "{\"settlement\":\"in cash\"}")
                .expect(200);

        assertThat(failed).isEqualTo(new Balance(79_000, 5_000, 74_000));
        assertThat(balanceOf(order)).isEqualTo(new Balance(74_000, 0, 74_000));
    }

    @Test
    void a_lost_dispute_and_an_erased_address_make_no_difference() {
        var order = shop.deliver(shop.pay(toSeoul()));
        var lost =
                new Dispute("dp_1", DisputeStatus.LOST, 82_000, "unknown", null, TestClock.now());

        orderChanges.change(
                order,
                it -> {
                    it.disputes().update(List.of(lost));
                    it.erasePersonalData();
                    return it;
                });
        var balance = balanceOf(order);
        // Other tests list all disputes.
        plant("delete from dispute where order_id = ?", order);

        assertThat(balance).isEqualTo(new Balance(82_000, 0, 82_000));
    }

    @Test
    void a_replacement_owes_nothing() {
        var order = shop.deliver(shop.pay(toSeoul()));
        var replacement =
                shop.admin
                        .post(order, "replacements", Shop.linesOf(new OrderLine(Shop.BAROLO, 1)))
                        .expect(202)
                        .orderId();
        var barolo = new PricedLine(Shop.BAROLO, LocalizedText.of("Barolo"), 20_000, 1);

        shop.saga.send(Saga.completed(replacement, List.of(barolo), 20_000, 0, Shop.WINDOW));
        shop.saga.await(replacement, PaymentAuthorized.class);
        shop.saga.commitStock(replacement);
        shop.customer.awaitStatus(replacement, "PREPARING");

        assertThat(balanceOf(replacement)).isEqualTo(new Balance(0, 0, 0));
        assertThat(balanceOf(order)).isEqualTo(new Balance(82_000, 0, 82_000));
    }

    @Test
    void an_order_is_priced_with_its_whole_box_and_checked_when_any_of_it_changes() {
        var first = paidWithFreeDeliveryFrom(100_000);
        var added = shop.pay(addedTo(first));
        shop.awaitRefunds(first, "REFUNDED");
        var since = TestClock.now();

        shop.customer.post(added, "cancellation").expect(202);
        shop.awaitRefunds(added, "REFUNDED");

        assertThat(balanceOf(first)).isEqualTo(new Balance(79_000, 0, 79_000));
        assertThat(balanceOf(added)).isEqualTo(new Balance(3_000, 0, 3_000));
        assertThat(shop.admin.get("/audit/changes?since=" + since).expect(200).body().toString())
                .contains(first.toString());
        assertNoFindings(since, first, added);
    }

    @Test
    void an_order_that_staff_end_at_its_customers_request_pays_for_its_box_until_that_ends() {
        var since = TestClock.now();
        var first = paidWithFreeDeliveryFrom(100_000);
        var added = shop.pay(addedTo(first));
        shop.awaitRefunds(first, "REFUNDED");

        endByStaff(added, WithdrawalReason.CHANGED_MIND);
        shop.awaitRefunds(added, "REFUNDED");

        assertThat(balanceOf(first)).isEqualTo(new Balance(79_000, 0, 79_000));
        assertThat(balanceOf(added)).isEqualTo(new Balance(3_000, 0, 3_000));
        assertNoFindings(since, first, added);

        endByStaff(first, WithdrawalReason.CHANGED_MIND);
        shop.awaitRefunds(first, "REFUNDED", "REFUNDED");
        shop.awaitRefunds(added, "REFUNDED", "REFUNDED");

        assertThat(balanceOf(first)).isEqualTo(new Balance(0, 0, 0));
        assertThat(balanceOf(added)).isEqualTo(new Balance(0, 0, 0));
        assertNoFindings(since, first, added);
    }

    @Test
    void delivery_that_the_shop_has_waived_is_not_owed() {
        var since = TestClock.now();
        var first = paidWithFreeDeliveryFrom(500_000);
        var added = shop.pay(addedTo(first));

        endByStaff(first, WithdrawalReason.DAMAGED);
        shop.awaitRefunds(first, "REFUNDED");

        assertThat(balanceOf(first)).isEqualTo(new Balance(0, 0, 0));
        assertThat(balanceOf(added)).isEqualTo(new Balance(79_000, 0, 79_000));
        assertNoFindings(since, first, added);
    }

    @Test
    void an_order_that_has_missed_its_box_owes_its_own_delivery() {
        var since = TestClock.now();
        var first = shop.pay(toSeoul());
        var late = addedTo(first);

        shop.admin.post(first, "packing").expect(200);
        shop.deliver(first);
        shop.pay(late);

        assertThat(balanceOf(first)).isEqualTo(new Balance(82_000, 0, 82_000));
        assertThat(balanceOf(late)).isEqualTo(new Balance(82_000, 0, 82_000));
        assertNoFindings(since, first, late);
    }

    @Test
    void quotes_for_two_orders_of_a_box_do_not_deadlock() {
        var first = shop.pay(toSeoul());
        var box = List.of(first, addedTo(first));
        var body =
                "{\"lines\":[{\"productId\":\"%s\",\"quantity\":1}]}"
                        .formatted(
                                shop.get(box.getFirst())
                                        .body()
                                        .at("/lines/0/productId")
                                        .asString());

        var responses = atOnce(16, it -> shop.customer.post(box.get(it % 2), "quotes", body));

        assertThat(responses).extracting(TestResponse::status).containsOnly(200);
    }

    @Test
    void a_page_goes_on_with_the_next_order_that_was_paid() {
        var first = shop.paid();
        shop.paymentRequested();
        var next = shop.paid();
        shop.paid();

        assertThat(balances("limit=1&after=" + first).values("orderId"))
                .containsExactly(next.toString());
    }

    private OrderId toSeoul() {
        return shop.accept(shop.order(TO_SEOUL).orderId(), Shop.DISCOUNT, 3_000);
    }

    /// The order has paid for its delivery before its rate is changed.
    private OrderId paidWithFreeDeliveryFrom(long subtotal) {
        var order = shop.pay(toSeoul());
        plant(
                "update customer_order set delivery_rate = jsonb_set(delivery_rate, '{freeFrom}', '%d') where id = ?"
                        .formatted(subtotal),
                order);
        return order;
    }

    private OrderId addedTo(OrderId first) {
        var added = toSeoul();
        shop.customer
                .put("/api/orders/" + added + "/box", "{\"orderId\":\"%s\"}".formatted(first))
                .expect(200);
        return added;
    }

    private void endByStaff(OrderId order, WithdrawalReason reason) {
        var body =
                Map.of(
                        "lines",
                        Shop.LINES,
                        "reason",
                        "a call",
                        "restock",
                        true,
                        "withdrawalReason",
                        reason);
        shop.admin.post(order, "refunds", JsonMapper.shared().writeValueAsString(body)).expect(201);
        var payment =
                jdbc.sql("select status from payment where order_id = ?").param(order.value());
        await().until(() -> payment.query(String.class).single().equals("RETURNED"));
    }

    private void assertNoFindings(Instant since, OrderId first, OrderId added) {
        // A payment is compared with the provider only after the grace period.
        TestClock.RUNNING.advance(AuditRule.PAYMENT_MATCHES_PROVIDER.grace());
        assertThat(shop.brokenChecksSince(since))
                .noneMatch(it -> it.contains(first.toString()) || it.contains(added.toString()));
    }

    private void plant(String change, OrderId order) {
        assertThat(jdbc.sql(change).param(order.value()).update()).isOne();
    }

    private TestResponse balances(String query) {
        return shop.admin.get("/audit/balances?" + query).expect(200);
    }

    private Balance balanceOf(OrderId order) {
        var found = balances("ids=" + order);
        return new Balance(
                found.number("/0/booked"), found.number("/0/unbooked"), found.number("/0/owed"));
    }

    private record Balance(long booked, long unbooked, long owed) {}
}
