package com.winemall.order.orders.payments;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;

@OrderServiceTest
class UnpaidOrderLookupIT {

    private final OrderId unknown = new OrderId(UUID.randomUUID());

    @AutoClose private final Shop shop;

    UnpaidOrderLookupIT(@LocalServerPort int port) {
        this.shop = new Shop(port);
    }

    @Test
    void a_payment_is_due_only_while_the_customer_can_make_it() {
        var order = shop.paymentRequested();
        var due = shop.visitor.asService().get(pathOf(order));

        assertThat(due.text("state")).isEqualTo("DUE");
        assertThat(due.time("deadline")).isEqualTo(shop.get(order).time("paymentDueAt"));
        assertThat(stateOf(shop.placed())).isEqualTo("UNDECIDED");
        assertThat(stateOf(unknown)).isEqualTo("NOT_DUE");
        shop.pay(order);
        assertThat(stateOf(order)).isEqualTo("NOT_DUE");
    }

    @Test
    void an_order_is_abandoned_if_it_is_unknown_or_ended_long_ago() {
        var paid = shop.paymentRequested();
        shop.pay(paid);
        var ended = shop.paymentRequested();
        shop.customer.post(ended, "cancellation").expect(202);
        var ids = "[\"%s\",\"%s\",\"%s\"]".formatted(paid, ended, unknown);

        assertThat(abandonedAmong(ids)).containsExactly(unknown.toString());
        TestClock.RUNNING.advance(Duration.ofMinutes(11));
        assertThat(abandonedAmong(ids))
                .containsExactlyInAnyOrder(unknown.toString(), ended.toString());
    }

    private String stateOf(OrderId order) {
        return shop.visitor.asService().get(pathOf(order)).expect(200).text("state");
    }

    private static String pathOf(OrderId order) {
        return "/lookups/orders/" + order + "/payment-due";
    }

    private Iterable<String> abandonedAmong(String ids) {
        return shop.visitor
                .asService()
                .post("/lookups/abandoned-orders", ids)
                .expect(200)
                .body()
                .valueStream()
                .map(it -> it.asString())
                .toList();
    }
}
