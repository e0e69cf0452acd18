package com.winemall.order.providers;

import static com.winemall.order.Shop.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TrialSwitch;
import com.winemall.starter.settings.SettingsReadModel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.node.ObjectNode;

/// A new shop: it is being tried out, and has no store in which orders could be collected.
@OrderServiceTest
class TrialIT {

    @Autowired private TrialSwitch trial;
    @Autowired private SettingsReadModel readModel;
    @Autowired private JdbcClient jdbc;
    @AutoClose private final Shop shop;

    TrialIT(@LocalServerPort int port) {
        this.shop = new Shop(port);
    }

    @BeforeEach
    void begin_the_trial() {
        trial.set(true);
        var pickup = (ObjectNode) shop.admin.get("/api/settings").at("/settings/pickup");
        shop.admin
                .put(
                        "/api/settings/pickup",
                        "{\"basedOn\":%d,\"value\":%s}"
                                .formatted(readModel.get().version(), pickup.put("offered", false)))
                .expect(200);
    }

    /// Other tests rely on the values of the properties.
    @AfterEach
    void reset_all_changes() {
        trial.set(false);
        jdbc.sql("delete from settings_change").update();
        readModel.store("{\"version\":%d}".formatted(readModel.get().version() + 1));
        readModel.refresh();
    }

    @Test
    void a_paid_order_is_never_sent() {
        var order = shop.paymentRequested();
        sendToSeoul(order);

        shop.pay(order);

        assertThat(shop.get(order).text("hold")).isEqualTo("TEST_PAYMENT");
        var rejected = shop.admin.post(order, "shipment", Shop.PARCEL);
        rejected.assertProblem(409, "ORDER_ON_HOLD");
        assertThat(rejected.text("hold")).isEqualTo("TEST_PAYMENT");
    }

    @Test
    void an_order_is_paid_once_it_has_an_address() {
        var order = shop.paymentRequested();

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
