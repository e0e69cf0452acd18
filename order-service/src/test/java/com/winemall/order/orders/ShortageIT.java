package com.winemall.order.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.reply.ShortageChanged;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;

@OrderServiceTest
class ShortageIT {

    private final ShortageHandler shortages;
    @AutoClose private final Shop shop;

    ShortageIT(ShortageHandler shortages, @LocalServerPort int port) {
        this.shortages = shortages;
        this.shop = new Shop(port);
    }

    @Test
    void an_order_is_on_hold_until_none_of_its_wines_is_short() {
        var order = shop.paid();
        var red = new ProductId(UUID.randomUUID());
        var white = new ProductId(UUID.randomUUID());

        report(red, 2, order);
        report(white, 2, order);
        report(red, 4);
        assertThat(shop.get(order).text("hold")).isEqualTo("SHORT");

        report(white, 4);
        report(red, 2, order);
        assertThat(shop.get(shop.deliver(order)).text("status")).isEqualTo("DELIVERED");
    }

    private void report(ProductId wine, long version, OrderId... orders) {
        shortages.handle(
                List.of(
                        new ShortageChanged(
                                new CommandId("shortage"), wine, version, List.of(orders))));
    }
}
