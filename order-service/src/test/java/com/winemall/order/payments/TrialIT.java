package com.winemall.order.payments;

import static com.winemall.order.Shop.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.context.TestPropertySource;

/// A new shop: it is being tried out, and has no store in which orders could be collected.
@OrderServiceTest
@TestPropertySource(properties = {"winemall.shop.trial=true", "winemall.fulfilment.pickup=false"})
@Tag("slow")
class TrialIT {

    @AutoClose private final Shop shop;

    TrialIT(@LocalServerPort int port) {
        this.shop = new Shop(port);
    }

    @Test
    void a_paid_order_is_never_sent() {
        var order = shop.accepted();
        sendToSeoul(order);

        shop.pay(order);

        assertThat(shop.get(order).text("hold")).isEqualTo("TEST_PAYMENT");
        var refused = shop.admin.post(order, "shipment", Shop.PARCEL);
        refused.assertProblem(409, "ORDER_ON_HOLD");
        assertThat(refused.text("hold")).isEqualTo("TEST_PAYMENT");
    }

    @Test
    void an_order_is_paid_once_it_has_an_address() {
        var order = shop.accepted();

        shop.customer.post(order, "payment-sessions").assertProblem(409, "FULFILMENT_MISSING");
        shop.customer.pay(order, "tok_ok").assertProblem(409, "FULFILMENT_MISSING");
        assertThat(shop.get(order).text("status")).isEqualTo("NOTPAYED");

        sendToSeoul(order);

        assertThat(shop.customer.post(order, "payment-sessions").number("amount"))
                .isEqualTo(TOTAL + 3_000);
        assertThat(shop.customer.pay(order, "tok_declined").code()).isEqualTo("PAYMENT_DECLINED");
    }

    private void sendToSeoul(OrderId order) {
        var delivery =
                """
                {"type":"DELIVERY","address":{"recipient":"Kim","phone":"010-1234-5678",
                 "postalCode":"04524","line1":"Seoul","country":"KR"}}
                """;
        shop.customer.put("/api/orders/" + order + "/fulfilment", delivery).expect(200);
    }
}
