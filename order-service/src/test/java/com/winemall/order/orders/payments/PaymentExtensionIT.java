package com.winemall.order.orders.payments;

import static com.winemall.order.Shop.WINDOW;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.orders.core.order.GracePeriod;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.test.TestClock;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

@OrderServiceTest
class PaymentExtensionIT {

    @AutoClose private final Shop shop;

    PaymentExtensionIT(@LocalServerPort int port) {
        this.shop = new Shop(port);
    }

    @Test
    void the_deadline_moves_unless_a_backorder_waits_for_one_of_the_wines() {
        var wine = new ProductId(UUID.randomUUID());
        var lines = Shop.linesOf(new OrderLine(wine, 1));
        var order = shop.customer.post("/api/orders", lines).expect(202).orderId();
        shop.saga.accept(order, new PricedLine(wine, LocalizedText.of("Rare"), 9_000, 1), WINDOW);
        shop.customer.awaitStatus(order, "NOTPAYED");
        var later = shop.get(order).time("paymentDueAt").plus(WINDOW);

        assertThat(shop.customer.post(order, "payment-extensions").expect(200).time("paymentDueAt"))
                .isEqualTo(later);
        assertThat(shop.saga.await(order, PaymentExtended.class).paymentDueAt()).isEqualTo(later);

        var other = shop.newCustomer();
        var backorder = other.post("/api/orders", lines).expect(202).orderId();
        shop.saga.backorder(backorder, 1);
        other.awaitStatus(backorder, "BACKORDERED");

        shop.customer.post(order, "payment-extensions").assertProblem(409, "OTHERS_WAITING");
        assertThat(shop.get(order).time("paymentDueAt")).isEqualTo(later);
    }

    @Test
    void an_order_that_cannot_be_paid_gets_no_more_time() {
        var undecided = shop.placed();
        var ended = shop.paymentRequested();
        shop.customer.post(ended, "cancellation");

        for (var order : new OrderId[] {undecided, ended}) {
            var rejected = shop.customer.post(order, "payment-extensions");
            rejected.assertProblem(409, "WRONG_STATUS");
        }
        shop.newCustomer().post(undecided, "payment-extensions").expect(404);
    }

    @Test
    void a_charge_without_a_return_or_a_webhook_is_found_when_the_grace_period_ends(
            @Autowired InMemoryPaymentProvider provider) {
        var order = shop.paymentRequested();
        var dueAt = shop.get(order).time("paymentDueAt");
        var end = dueAt.plus(GracePeriod.LENGTH);
        shop.customer.post(order, "payment-sessions", "{\"opensWindow\":true}").expect(201);
        provider.chargeLate(order, Shop.TOTAL);

        TestClock.RUNNING.advanceTo(dueAt);
        assertThat(shop.saga.await(order, PaymentExtended.class).paymentDueAt()).isEqualTo(end);
        assertThat(shop.get(order).time("graceEndsAt")).isEqualTo(end);
        TestClock.RUNNING.advanceTo(end);
        shop.saga.await(order, PaymentAuthorized.class);
        shop.saga.commitStock(order);

        shop.customer.awaitStatus(order, "PREPARING");
        assertThat(provider.callsAbout(order)).isEmpty();
    }
}
