package com.winemall.order.orders;

import static com.winemall.order.Shop.ALMAVIVA;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;

/// The customer of these orders also works in the shop.
@OrderServiceTest
class OwnOrdersIT {

    private static final String ONE_BOTTLE = Shop.linesOf(new OrderLine(ALMAVIVA, 1));

    @AutoClose private final Shop shop;
    private final Client cellar;
    private final Client support;

    OwnOrdersIT(@LocalServerPort int port) {
        shop = new Shop(port);
        var customer = shop.customer;
        cellar = customer.withToken(TestTokens.staff(customer.id(), "CELLAR"));
        support = customer.withToken(TestTokens.staff(customer.id(), "SUPPORT"));
    }

    @Test
    void staff_neither_record_money_for_an_own_order_nor_keep_it_for_longer() {
        var order = shop.paymentRequested();
        var id = UUID.randomUUID();
        var cash = "\"id\":\"%s\",\"means\":\"CASH\",\"amount\":%d".formatted(id, Shop.TOTAL);
        var handOver = "{\"code\":\"1\",\"identityChecked\":true,\"payment\":{%s}}".formatted(cash);
        var until = "{\"until\":\"%s\"}".formatted(TestClock.now().plusSeconds(3_600));

        assertRejected(
                cellar.post(order, "money-entries", "{%s,\"kind\":\"RECEIVED\"}".formatted(cash)),
                cellar.delete("/api/orders/" + order + "/money-entries/" + id),
                cellar.post(order, "collection", handOver));
        assertRejected(
                cellar.put("/api/orders/" + order + "/deadline", until),
                support.post("/api/customers/" + support.id() + "/orders", ONE_BOTTLE));
        assertThat(shop.get(order).text("status")).isEqualTo("NOTPAYED");
    }

    @Test
    void staff_do_not_let_an_own_order_leave_the_shop() {
        var order = shop.paid();

        assertRejected(
                cellar.post(order, "packing"),
                cellar.post(order, "readiness"),
                cellar.post(order, "collection", "{\"code\":\"1\",\"identityChecked\":true}"),
                cellar.post(order, "shipment", Shop.PARCEL));
        assertThat(importParcel(cellar, order)).isEqualTo("OWN_ORDER");
        assertRejected(
                support.post(order, "clearance"),
                support.post(
                        "/api/payments/disputes/" + order + "/decision",
                        "{\"status\":\"CLOSED\"}"));

        assertThat(shop.get(order).text("status")).isEqualTo("PREPARING");
        assertThat(importParcel(shop.newStaff("CELLAR"), order)).isEqualTo("SHIPPED");
    }

    @Test
    void staff_neither_refund_nor_replace_an_own_order() {
        var order = shop.delivered();
        var bottle = "{\"productId\":\"%s\",\"quantity\":1}".formatted(ALMAVIVA);
        var withdrawal =
                "/api/withdrawals/"
                        + support.post(order, "withdrawals", bottle).expect(201).text("id");

        assertRejected(
                support.post(order, "refunds", Shop.refundOf(Shop.TOTAL - 1_000)),
                support.post(order, "replacements", ONE_BOTTLE),
                support.post(withdrawal + "/receipt", "{\"restock\":true}"));

        assertThat(shop.get(order, "/refunds").body()).isEmpty();
        support.delete(withdrawal).expect(204);
    }

    @Test
    void staff_keep_the_rights_of_a_customer() {
        var order = shop.pay(shop.paymentRequested(), support);

        assertThat(support.post(order, "cancellation").expect(202).text("reason"))
                .isEqualTo("CUSTOMER_REQUEST");
        shop.awaitRefunds(order, "REFUNDED");
    }

    @Test
    void an_administrator_a_colleague_and_an_api_key_can_handle_the_order() {
        var order = shop.delivered();
        var administrator = support.withToken(TestTokens.admin(support.id()));
        var key = Client.newPerson(support.port(), id -> TestTokens.apiKey(id, "SUPPORT"));

        for (var caller : List.of(administrator, shop.newStaff("SUPPORT"), key)) {
            caller.post(order, "refunds", Shop.refundOf(1_000)).expect(201);
        }

        shop.awaitRefunds(order, "REFUNDED", "REFUNDED", "REFUNDED");
    }

    private static String importParcel(Client caller, OrderId order) {
        var file = "Order,Tracking number\n%s,own-%s".formatted(order, order.number());
        return caller.with("Content-Type", "application/octet-stream")
                .send("POST", "/api/shipments/imports?carrier=Vine", file.getBytes(UTF_8))
                .expect(200)
                .text("/rows/0/result");
    }

    private static void assertRejected(TestResponse... responses) {
        List.of(responses).forEach(it -> it.assertProblem(403, "OWN_ORDER"));
    }
}
