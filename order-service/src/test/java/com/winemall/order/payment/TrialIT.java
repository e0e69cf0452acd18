package com.winemall.order.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shopper;
import com.winemall.order.core.FulfilmentHold;
import com.winemall.order.core.FulfilmentRules;
import com.winemall.order.core.Order;
import com.winemall.order.ordering.OrderBatches;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.context.TestPropertySource;

/// A shop that is being tried out.
@OrderServiceTest
@TestPropertySource(properties = "winemall.shop.trial=true")
class TrialIT {

    @Test
    void a_paid_order_is_never_sent(@LocalServerPort int port, @Autowired OrderBatches batches) {
        try (var shopper = new Shopper(port)) {
            var order = shopper.toPay(Shopper.PRICE, Duration.ofMinutes(5));

            shopper.pay(order, "tok_ok");
            shopper.outcomes.send(new OrderStockCommitted(order, 5, shopper.id));

            await().until(() -> shopper.get(order).text("status").equals("PREPARING"));
            assertThat(shopper.get(order).text("hold")).isEqualTo("TEST_PAYMENT");
            var onHold = new FulfilmentRules.Outcome.OnHold(FulfilmentHold.TEST_PAYMENT);
            assertThat(
                            batches.change(
                                    order,
                                    it ->
                                            it.fulfilment()
                                                    .ship(new Order.Shipment("Vine Post", "1"))))
                    .contains(onHold);
            assertThat(batches.change(order, it -> it.fulfilment().ready(null, "012345")))
                    .contains(onHold);
        }
    }
}
