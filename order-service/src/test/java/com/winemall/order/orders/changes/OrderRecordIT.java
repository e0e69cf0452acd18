package com.winemall.order.orders.changes;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;

@OrderServiceTest
class OrderRecordIT {

    @AutoClose private final Shop shop;

    OrderRecordIT(@LocalServerPort int port) {
        this.shop = new Shop(port);
    }

    @Test
    void only_its_customer_reads_what_staff_wrote_about_an_order_and_without_their_names() {
        var order = shop.paid();
        shop.admin.post(order, "notes", "{\"text\":\"Kim called\"}").expect(201);
        shop.refund(order, 1_000).expect(201);
        shop.admin.post(order, "cancellation", "{\"reason\":\"A reseller\"}");
        shop.customer.awaitStatus(order, "CANCELLED");
        var path = "/api/orders/" + order + "/record";

        var response = shop.customer.get(path).expect(200);

        assertThat(response.values("text")).containsExactly("torn label", "Kim called");
        assertThat(response.text("cancellationNote")).isEqualTo("A reseller");
        assertThat(response.body().at("/notes/1").propertyNames()).containsExactly("at", "text");
        shop.newCustomer().get(path).assertProblem(404, "ORDER_NOT_FOUND");
    }
}
