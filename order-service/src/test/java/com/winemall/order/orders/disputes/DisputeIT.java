package com.winemall.order.orders.disputes;

import static com.winemall.order.Shop.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.OrderEvent.PaymentDisputed;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;

/// The customer's bank disputes a payment.
@OrderServiceTest
class DisputeIT {

    private static final Instant OPENED = Instant.parse("2026-12-20T09:00:00Z");
    private static final Instant DEADLINE = OPENED.plus(Duration.ofDays(7));

    private final InMemoryPaymentProvider provider;

    @AutoClose private final Shop shop;

    DisputeIT(InMemoryPaymentProvider provider, @LocalServerPort int port) {
        this.provider = provider;

        this.shop = new Shop(port);
    }

    @Test
    void the_parcel_is_held_until_the_shop_has_won() {
        var order = shop.paid();

        report(order, DisputeStatus.OPEN);
        shop.report(order);

        var notified = shop.saga.await(order, PaymentDisputed.class);
        assertThat(notified.respondBy()).isEqualTo(DEADLINE);
        assertThat(shop.admin.get("/api/payments/disputes?size=100").values("orderId"))
                .containsOnlyOnce(order.toString());
        shop.customer.get("/api/payments/disputes").expect(403);
        assertThat(shop.get(order).text("hold")).isEqualTo("DISPUTE");
        assertThat(shop.admin.post(order, "shipment", Shop.PARCEL).code())
                .isEqualTo("ORDER_ON_HOLD");
        assertThat(shop.admin.post(order, "readiness").code()).isEqualTo("ORDER_ON_HOLD");
        assertThat(shop.refund(order, 5_000).code()).isEqualTo("NOT_REFUNDABLE");

        report(order, DisputeStatus.CLOSED);

        shop.admin.post(order, "shipment", Shop.PARCEL).expect(200);
        assertThat(shop.admin.get("/api/payments/disputes?orderId=" + order).values("status"))
                .containsExactly("CLOSED");
        shop.saga.await(order, OrderShipped.class);
        assertThat(shop.saga.received(PaymentDisputed.class, it -> it.orderId().equals(order)))
                .hasSize(1);
    }

    /// No webhook has arrived: the refund finds the dispute by itself.
    @ParameterizedTest
    @CsvSource({"CLOSED, REFUNDED, 79000", "LOST, CHARGED_BACK, 0"})
    void the_refund_of_a_cancelled_order_waits_for_the_decision(
            DisputeStatus decision, String state, long refunded) {
        var order = shop.paid();
        provider.dispute(order, dispute(DisputeStatus.OPEN));

        shop.customer.post(order, "cancellation");

        shop.awaitRefunds(order, "HELD");
        assertThat(provider.booksOf(order).returned()).isZero();
        report(order, decision);
        shop.awaitRefunds(order, state);
        assertThat(provider.booksOf(order).returned()).isEqualTo(refunded);
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void a_dispute_whose_webhook_was_lost_is_found_by_the_audit() {
        var order = shop.paid();
        provider.dispute(order, dispute(DisputeStatus.OPEN));

        shop.admin.get("/audit/checks").expect(200);

        assertThat(shop.admin.post(order, "shipment", Shop.PARCEL).code())
                .isEqualTo("ORDER_ON_HOLD");
        shop.saga.await(order, PaymentDisputed.class);
    }

    @Test
    void an_inquiry_holds_the_parcel_and_allows_refunds_until_it_is_a_chargeback() {
        var order = shop.paid();
        provider.dispute(
                order,
                new Dispute(
                        "dp_1", DisputeStatus.OPEN, TOTAL, "fraudulent", DEADLINE, OPENED, true));
        shop.report(order);

        shop.refund(order, 5_000);

        shop.awaitRefunds(order, "REFUNDED");
        assertThat(shop.saga.await(order, PaymentDisputed.class).refundable()).isTrue();
        assertThat(shop.admin.get("/api/payments/disputes?orderId=" + order).values("refundable"))
                .containsExactly("true");
        assertThat(shop.get(order).text("hold")).isEqualTo("DISPUTE");
        report(order, DisputeStatus.OPEN);
        assertThat(shop.refund(order, 5_000).code()).isEqualTo("NOT_REFUNDABLE");
    }

    @Test
    void a_decision_whose_webhook_was_lost_is_found_at_night() {
        var order = shop.paid();
        report(order, DisputeStatus.OPEN);
        provider.dispute(order, dispute(DisputeStatus.LOST));

        TestClock.RUNNING.advance(Duration.ofDays(1));

        await().untilAsserted(
                        () -> assertThat(shop.get(order).text("hold")).isEqualTo("CHARGEBACK"));
        assertThat(shop.admin.post(order, "shipment", Shop.PARCEL).code())
                .isEqualTo("ORDER_ON_HOLD");
    }

    /// As with PortOne, which names no winner, and lists no dispute of a payment that was refunded
    /// in part.
    @Test
    void staff_record_a_decision_that_the_provider_does_not_report() {
        var order = shop.paid();
        var decision = "/api/payments/disputes/" + order + "/decision";
        shop.report(order + " disputed");
        shop.customer.post(order, "cancellation");
        shop.awaitRefunds(order, "HELD");

        shop.customer.post(decision, "{\"status\":\"CLOSED\"}").expect(403);
        shop.admin.post(decision, "{\"status\":\"OPEN\"}").expect(400);
        shop.admin.post(decision, "{\"status\":\"CLOSED\"}").expect(204);

        shop.awaitRefunds(order, "REFUNDED");
        provider.dispute(
                order,
                new Dispute(Dispute.idAt(0), DisputeStatus.OPEN, TOTAL, "late", null, OPENED));
        shop.report(order + " disputed");
        assertThat(shop.get(order).text("hold")).isEmpty();
        assertThat(shop.admin.post(decision, "{\"status\":\"LOST\"}").code())
                .isEqualTo("NOT_DISPUTED");
    }

    private void report(OrderId order, DisputeStatus status) {
        provider.dispute(order, dispute(status));
        shop.report(order);
    }

    private static Dispute dispute(DisputeStatus status) {
        return new Dispute("dp_1", status, TOTAL, "fraudulent", DEADLINE, OPENED);
    }
}
