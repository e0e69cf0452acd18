package com.winemall.order.orders.refunds;

import static com.winemall.order.Shop.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.audit.AuditRule;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundFailed;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundPending;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundRejected;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundResponse;
import com.winemall.order.orders.core.payments.PaymentProvider.Refunded;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Refunds that take long, are rejected, or fail.
@OrderServiceTest
class FailedRefundIT {

    private static final String BY_TRANSFER = "{\"settlement\":\"Bank transfer\"}";

    private final InMemoryPaymentProvider provider;
    private final JdbcClient jdbc;
    @AutoClose private final Shop shop;

    FailedRefundIT(InMemoryPaymentProvider provider, JdbcClient jdbc, @LocalServerPort int port) {
        this.provider = provider;
        this.jdbc = jdbc;
        this.shop = new Shop(port);
    }

    @Test
    void a_pending_refund_is_in_progress_until_it_has_succeeded() {
        var order = cancelledWith(new RefundPending());
        shop.awaitRefunds(order, "ACCEPTED");
        assertThat(shop.get(order, "/refunds?all=true").text("/0/status")).isEqualTo("PENDING");
        assertThat(shop.saga.received(OrderRefunded.class, it -> it.orderId().equals(order)))
                .isEmpty();
        assertThat(act(order, "settlement", BY_TRANSFER).code()).isEqualTo("REFUND_NOT_FAILED");

        provider.endRefunds(order, new Refunded());

        assertThat(shop.saga.awaitAfterRetry(order, OrderRefunded.class).amount()).isEqualTo(TOTAL);
        assertThat(refundCalls(order)).isEqualTo(1);
    }

    @Test
    void staff_settle_a_refund_that_failed_after_it_was_confirmed() {
        var order = cancelledWith(new Refunded());
        shop.saga.await(order, OrderRefunded.class);

        provider.endRefunds(order, new RefundFailed("expired_or_canceled_card"));
        shop.report(order);

        var failure = failure(order);
        assertThat(failure.reason()).isEqualTo("expired_or_canceled_card");
        assertThat(failure.wasConfirmed()).isTrue();
        assertThat(shop.admin.get("/api/payments/refunds?state=FAILED&size=100").values("orderId"))
                .contains(order.toString());
        act(order, "settlement", "{\"settlement\":\" \"}").expect(400);
        shop.customer
                .post("/api/payments/refunds/" + order + "/settlement", BY_TRANSFER)
                .expect(403);

        assertThat(act(order, "settlement", BY_TRANSFER).text("state")).isEqualTo("SETTLED");

        var notified = shop.saga.await(2, order, OrderRefunded.class);
        assertThat(notified.getLast().settlement()).isEqualTo("Bank transfer");
        assertThat(act(order, "retry", "{}").code()).isEqualTo("REFUND_NOT_FAILED");
        assertThat(refundCalls(order)).isEqualTo(1);
        // The provider keeps the money, and that is no difference.
        TestClock.RUNNING.advance(AuditRule.PAYMENT_MATCHES_PROVIDER.grace());
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void a_rejected_refund_is_requested_three_times_and_then_only_by_staff() {
        var order = shop.delivered();
        provider.respondToRefunds(order, new RefundRejected("balance too low"));

        var refund = shop.refund(order, 5_000).text("id");
        awaitAttempt(order, 2);
        TestClock.RUNNING.advance(Duration.ofMinutes(10));
        awaitAttempt(order, 3);
        TestClock.RUNNING.advance(Duration.ofHours(1));

        assertThat(failure(order).amount()).isEqualTo(5_000);
        assertThat(refundCalls(order)).isEqualTo(3);

        provider.respondToRefunds(order, new Refunded());
        act(refund, "retry", "{}").expect(200);

        assertThat(shop.saga.await(order, OrderRefunded.class).amount()).isEqualTo(5_000);
        assertThat(provider.booksOf(order).returned()).isEqualTo(5_000);
    }

    @Test
    void a_refund_that_can_never_work_is_requested_once() {
        var order = cancelledWith(new RefundFailed("MAX_CANCEL_COUNT_REACHED"));

        assertThat(failure(order).wasConfirmed()).isFalse();

        shop.awaitRefunds(order, "FAILED");
        assertThat(refundCalls(order)).isEqualTo(1);
        assertThat(shop.get(order, "/refunds").body()).isEmpty();
        assertThat(act(UUID.randomUUID(), "retry", "{}").code()).isEqualTo("REFUND_NOT_FOUND");
    }

    private OrderId cancelledWith(RefundResponse response) {
        var order = shop.paid();
        provider.respondToRefunds(order, response);
        shop.customer.post(order, "cancellation");
        return order;
    }

    /// Returns when the attempt before this one has been rejected.
    private void awaitAttempt(OrderId order, int number) {
        var attempt =
                jdbc.sql("select attempt from refund where order_id = ?").param(order.value());
        await().until(() -> attempt.query(Integer.class).single() == number);
    }

    private TestResponse act(Object refund, String action, String body) {
        return shop.admin.post("/api/payments/refunds/" + refund + "/" + action, body);
    }

    private OrderEvent.RefundFailed failure(OrderId order) {
        return shop.saga.await(order, OrderEvent.RefundFailed.class);
    }

    private long refundCalls(OrderId order) {
        return provider.callsAbout(order).stream()
                .filter(call -> call.contains("/refund/"))
                .count();
    }
}
