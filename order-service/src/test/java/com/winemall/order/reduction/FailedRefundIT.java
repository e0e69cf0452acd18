package com.winemall.order.reduction;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.core.PaymentProvider.RefundAnswer;
import com.winemall.order.core.PaymentProvider.RefundFailed;
import com.winemall.order.core.PaymentProvider.RefundPending;
import com.winemall.order.core.PaymentProvider.RefundRefused;
import com.winemall.order.core.PaymentProvider.Refunded;
import com.winemall.order.payment.RememberingProvider;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Refunds that take long, are refused, or fail.
@OrderServiceTest
class FailedRefundIT {

    private static final String BY_TRANSFER = "{\"settlement\":\"Bank transfer\"}";

    private final RememberingProvider provider;
    private final JdbcClient jdbc;
    private final TwoWines shop;

    FailedRefundIT(RememberingProvider provider, JdbcClient jdbc, @LocalServerPort int port) {
        this.provider = provider;
        this.jdbc = jdbc;
        this.shop = new TwoWines(port);
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void a_pending_refund_is_on_its_way_until_it_has_succeeded() {
        var order = cancelledWith(new RefundPending());
        shop.awaitRefunds(order, "ACCEPTED");
        assertThat(shop.get(order, "/refunds?all=true").body().at("/0/status").asString())
                .isEqualTo("PENDING");
        assertThat(shop.events.messages())
                .noneMatch(it -> TwoWines.isAbout(it, order, OrderRefunded.class));
        assertThat(act(order, "settlement", BY_TRANSFER).text("code"))
                .isEqualTo("REFUND_NOT_FAILED");

        provider.endRefunds(order, new Refunded());

        assertThat(shop.refund(order).amount()).isEqualTo(TwoWines.TOTAL);
        assertThat(refundCalls(order)).isEqualTo(1);
    }

    @Test
    void staff_settle_a_refund_that_failed_after_it_was_confirmed() {
        var order = cancelledWith(new Refunded());
        shop.refund(order);

        provider.endRefunds(order, new RefundFailed("expired_or_canceled_card"));
        shop.report(order);

        var failure = failure(order);
        assertThat(failure.reason()).isEqualTo("expired_or_canceled_card");
        assertThat(failure.wasConfirmed()).isTrue();
        assertThat(
                        shop.asStaff("/api/payments/refunds?state=FAILED&size=100")
                                .body()
                                .findValuesAsString("orderId"))
                .contains(order.toString());
        assertThat(act(order, "settlement", "{\"settlement\":\" \"}").status()).isEqualTo(400);
        assertThat(
                        shop.send(
                                        "/api/payments/refunds/" + order + "/settlement",
                                        shop.token,
                                        BY_TRANSFER,
                                        null)
                                .status())
                .isEqualTo(403);

        assertThat(act(order, "settlement", BY_TRANSFER).text("state")).isEqualTo("SETTLED");

        var told = shop.events.await(2, it -> TwoWines.isAbout(it, order, OrderRefunded.class));
        assertThat(((OrderRefunded) told.getLast()).settlement()).isEqualTo("Bank transfer");
        assertThat(act(order, "retry", "{}").text("code")).isEqualTo("REFUND_NOT_FAILED");
        assertThat(refundCalls(order)).isEqualTo(1);
        // The provider keeps the money, and that is no difference.
        jdbc.sql("update payment set updated_at = now() - interval '1 minute' where order_id = :id")
                .param("id", order.value())
                .update();
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void a_refused_refund_is_asked_for_three_times_and_then_only_by_staff() {
        var order = shop.delivered();
        provider.answerRefunds(order, new RefundRefused("balance too low"));

        var refund = shop.post(order, "refunds", shop.admin, TwoWines.refundOf(5_000)).text("id");

        assertThat(failure(order).amount()).isEqualTo(5_000);
        assertThat(refundCalls(order)).isEqualTo(3);

        provider.answerRefunds(order, new Refunded());
        assertThat(act(refund, "retry", "{}").status()).isEqualTo(200);

        assertThat(shop.refund(order).amount()).isEqualTo(5_000);
        assertThat(provider.booksOf(order).returned()).isEqualTo(5_000);
    }

    @Test
    void a_refund_that_can_never_work_is_asked_for_once() {
        var order = cancelledWith(new RefundFailed("MAX_CANCEL_COUNT_REACHED"));

        assertThat(failure(order).wasConfirmed()).isFalse();

        shop.awaitRefunds(order, "FAILED");
        assertThat(refundCalls(order)).isEqualTo(1);
        assertThat(shop.get(order, "/refunds").body()).isEmpty();
        assertThat(act(UUID.randomUUID(), "retry", "{}").text("code"))
                .isEqualTo("REFUND_NOT_FOUND");
    }

    @Test
    void a_reduction_of_the_version_before_gets_its_refund() {
        var order = shop.delivered();

        jdbc.sql(
"""
with paid as (update payment set refunded = 5000 where order_id = :order)
insert into order_reduction (
    id, order_id, order_version, removed, amount, retained, requested_at, due_at)
values (gen_random_uuid(), :order, 9, '[]', 5000, -5000, now(), now())
""")
                .param("order", order.value())
                .update();

        assertThat(shop.refund(order).amount()).isEqualTo(5_000);
        assertThat(shop.brokenChecks()).isEmpty();
    }

    private OrderId cancelledWith(RefundAnswer answer) {
        var order = shop.paid();
        provider.answerRefunds(order, answer);
        shop.post(order, "cancellation", shop.token, "{}");
        return order;
    }

    private TwoWines.Answer act(Object refund, String action, String body) {
        return shop.send("/api/payments/refunds/" + refund + "/" + action, shop.admin, body, null);
    }

    private OrderEvent.RefundFailed failure(OrderId order) {
        return (OrderEvent.RefundFailed)
                shop.events.await(it -> TwoWines.isAbout(it, order, OrderEvent.RefundFailed.class));
    }

    private long refundCalls(OrderId order) {
        return provider.callsAbout(order).stream()
                .filter(call -> call.contains("/refund/"))
                .count();
    }
}
