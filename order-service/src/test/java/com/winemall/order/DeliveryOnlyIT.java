package com.winemall.order;

import static com.winemall.order.Shopper.PRICE;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.order.Shopper.Answer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.context.TestPropertySource;

/// A shop in which nothing can be collected.
@OrderServiceTest
@TestPropertySource(properties = "winemall.fulfilment.pickup=false")
class DeliveryOnlyIT {

    private static final Duration WINDOW = Duration.ofMinutes(5);
    private static final long DELIVERY = 3_000;

    private final Shopper shopper;

    DeliveryOnlyIT(@LocalServerPort int port) {
        this.shopper = new Shopper(port);
    }

    @AfterEach
    void close() {
        shopper.close();
    }

    @Test
    void an_order_is_paid_once_it_has_an_address() {
        var order = shopper.toPay(PRICE, WINDOW);

        for (var refused :
                List.of(shopper.post(order, "payment-sessions"), shopper.pay(order, "tok_ok"))) {
            assertThat(refused.status()).isEqualTo(409);
            assertThat(refused.text("code")).isEqualTo("FULFILMENT_MISSING");
        }
        assertThat(shopper.get(order).text("status")).isEqualTo("NOTPAYED");

        assertThat(sendTo(order, "Seoul").status()).isEqualTo(200);
        assertThat(shopper.post(order, "payment-sessions").body().get("amount").asLong())
                .isEqualTo(PRICE + DELIVERY);
        assertThat(shopper.pay(order, "tok_declined").text("code")).isEqualTo("PAYMENT_DECLINED");
    }

    private Answer sendTo(OrderId order, String line1) {
        return shopper.put(
                "/api/orders/" + order + "/fulfilment",
                """
                {"type":"DELIVERY","address":{"recipient":"Kim","phone":"010-1234-5678",
                 "postalCode":"04524","line1":"%s","country":"KR"}}
                """
                        .formatted(line1));
    }
}
