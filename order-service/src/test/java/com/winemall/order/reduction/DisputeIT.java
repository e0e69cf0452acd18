package com.winemall.order.reduction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.OrderEvent.PaymentDisputed;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.core.PaymentProvider.Dispute;
import com.winemall.order.core.PaymentProvider.DisputeStatus;
import com.winemall.order.payment.RememberingProvider;
import com.winemall.order.payment.reconciliation.Reconciliation;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The customer's bank disputes a payment.
@OrderServiceTest
class DisputeIT {

    private static final Instant OPENED = Instant.parse("2026-12-20T09:00:00Z");
    private static final Instant DEADLINE = OPENED.plus(Duration.ofDays(7));
    private static final String PARCEL = "{\"carrier\":\"Vine Post\",\"trackingNumber\":\"1\"}";

    private final RememberingProvider provider;
    private final Reconciliation reconciliation;
    private final JdbcClient jdbc;
    private final TwoWines shop;

    DisputeIT(
            RememberingProvider provider,
            Reconciliation reconciliation,
            JdbcClient jdbc,
            @LocalServerPort int port) {
        this.provider = provider;
        this.reconciliation = reconciliation;
        this.jdbc = jdbc;
        this.shop = new TwoWines(port);
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void the_parcel_is_held_until_the_shop_has_won() {
        var order = shop.paid();

        report(order, DisputeStatus.OPEN);
        shop.report(order);

        var told =
                (PaymentDisputed)
                        shop.events.await(it -> TwoWines.isAbout(it, order, PaymentDisputed.class));
        assertThat(told.respondBy()).isEqualTo(DEADLINE);
        assertThat(
                        shop.asStaff("/api/payments/disputes?size=100")
                                .body()
                                .findValuesAsString("orderId"))
                .containsOnlyOnce(order.toString());
        assertThat(shop.read("/api/payments/disputes", shop.token).status()).isEqualTo(403);
        assertThat(shop.get(order).text("hold")).isEqualTo("DISPUTE");
        assertThat(shop.post(order, "shipment", shop.admin, PARCEL).text("code"))
                .isEqualTo("ORDER_ON_HOLD");
        assertThat(shop.post(order, "readiness", shop.admin, "{}").text("code"))
                .isEqualTo("ORDER_ON_HOLD");
        assertThat(shop.post(order, "refunds", shop.admin, TwoWines.refundOf(5_000)).text("code"))
                .isEqualTo("NOT_REFUNDABLE");

        report(order, DisputeStatus.CLOSED);

        assertThat(shop.post(order, "shipment", shop.admin, PARCEL).status()).isEqualTo(200);
        assertThat(
                        shop.asStaff("/api/payments/disputes?orderId=" + order)
                                .body()
                                .findValuesAsString("status"))
                .containsExactly("CLOSED");
        shop.events.await(it -> TwoWines.isAbout(it, order, OrderShipped.class));
        assertThat(shop.events.messages())
                .filteredOn(it -> TwoWines.isAbout(it, order, PaymentDisputed.class))
                .hasSize(1);
    }

    /// No webhook has arrived: the refund finds the dispute by itself.
    @ParameterizedTest
    @CsvSource({"CLOSED, REFUNDED, 79000", "LOST, CHARGED_BACK, 0"})
    void the_refund_of_a_cancelled_order_waits_for_the_decision(
            DisputeStatus decision, String state, long refunded) {
        var order = shop.paid();
        provider.dispute(order, dispute(DisputeStatus.OPEN));

        shop.post(order, "cancellation", shop.token, "{}");

        shop.awaitRefunds(order, "HELD");
        assertThat(provider.booksOf(order).returned()).isZero();
        report(order, decision);
        shop.awaitRefunds(order, state);
        assertThat(provider.booksOf(order).returned()).isEqualTo(refunded);
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void a_decision_whose_webhook_was_lost_is_found_at_night() {
        var order = shop.paid();
        report(order, DisputeStatus.OPEN);
        provider.dispute(order, dispute(DisputeStatus.LOST));

        jdbc.sql("update payment_reconciliation set due_at = now()").update();
        reconciliation.reconcileIfDue();

        await().untilAsserted(
                        () -> assertThat(shop.get(order).text("hold")).isEqualTo("CHARGEBACK"));
        assertThat(shop.post(order, "shipment", shop.admin, PARCEL).text("code"))
                .isEqualTo("ORDER_ON_HOLD");
    }

    /// As with PortOne, which names no winner, and lists no dispute of a payment that was refunded
    /// in part.
    @Test
    void staff_record_a_decision_that_the_provider_does_not_tell() {
        var order = shop.paid();
        var decision = "/api/payments/disputes/" + order + "/decision";
        shop.report(order + " disputed");
        shop.post(order, "cancellation", shop.token, "{}");
        shop.awaitRefunds(order, "HELD");

        assertThat(shop.send(decision, shop.token, "{\"status\":\"CLOSED\"}", null).status())
                .isEqualTo(403);
        assertThat(shop.send(decision, shop.admin, "{\"status\":\"OPEN\"}", null).status())
                .isEqualTo(400);
        assertThat(shop.send(decision, shop.admin, "{\"status\":\"CLOSED\"}", null).status())
                .isEqualTo(204);

        shop.awaitRefunds(order, "REFUNDED");
        provider.dispute(
                order,
                new Dispute(
                        Dispute.idAt(0), DisputeStatus.OPEN, TwoWines.TOTAL, "late", null, OPENED));
        shop.report(order + " disputed");
        assertThat(shop.get(order).text("hold")).isEmpty();
        assertThat(shop.send(decision, shop.admin, "{\"status\":\"LOST\"}", null).text("code"))
                .isEqualTo("NOT_DISPUTED");
    }

    private void report(OrderId order, DisputeStatus status) {
        provider.dispute(order, dispute(status));
        shop.report(order);
    }

    private static Dispute dispute(DisputeStatus status) {
        return new Dispute("dp_1", status, TwoWines.TOTAL, "fraudulent", DEADLINE, OPENED);
    }
}
