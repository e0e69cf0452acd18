package com.winemall.order.orders.refunds;

import static com.winemall.order.Shop.ALMAVIVA;
import static com.winemall.order.Shop.BAROLO;
import static com.winemall.order.Shop.TOTAL;
import static com.winemall.order.Shop.refundOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.providers.InMemoryPaymentProvider;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;

/// Staff refund a part of an order.
@OrderServiceTest
class RefundIT {

    private final InMemoryPaymentProvider provider;
    @AutoClose private final Shop shop;

    RefundIT(InMemoryPaymentProvider provider, @LocalServerPort int port) {
        this.provider = provider;
        this.shop = new Shop(port);
    }

    @AfterEach
    void restore_the_provider() {
        provider.down(false);
    }

    @Test
    void a_delivered_bottle_is_refunded_and_the_customer_sees_it() {
        var order = shop.delivered();

        var refund = shop.admin.post(order, "refunds", refundOf(BAROLO, 1, "\"restock\":false"));

        refund.expect(201);
        assertThat(refund.text("id")).isNotEmpty();
        assertThat(refund.number("amount")).isEqualTo(19_750);
        assertThat(refund.text("status")).isEqualTo("PENDING");
        assertThat(shop.saga.await(order, OrderAdjusted.class).remaining())
                .containsExactly(new AdjustedLine(ALMAVIVA, 2, 0), new AdjustedLine(BAROLO, 0, 1));
        var event = shop.saga.await(order, OrderRefunded.class);
        assertThat(event.amount()).isEqualTo(19_750);
        await().untilAsserted(() ->
                assertThat(shop.get(order, "/refunds").text("/0/status")).isEqualTo("REFUNDED"));
        assertThat(shop.get(order).text("status")).isEqualTo("DELIVERED");
        assertThat(shop.get(order).number("total")).isEqualTo(59_250);
        shop.saga.settleStock(shop.saga.await(order, OrderAdjusted.class));
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void the_customer_gets_the_message_and_only_staff_the_reason() {
        var order = shop.delivered();

        shop.admin.post(
                order, "refunds", refundOf(BAROLO, 1, "\"restock\":false,\"message\":\"Sorry\""));

        var mine = shop.get(order, "/refunds").body().get(0);
        assertThat(mine.has("reason")).isFalse();
        assertThat(mine.get("message").asString()).isEqualTo("Sorry");
        assertThat(shop.saga.await(order, OrderRefunded.class).message()).isEqualTo("Sorry");
        assertThat(shop.admin.get("/api/orders/" + order + "/refunds").text("/0/reason"))
                .isEqualTo("cork");
        shop.saga.settleStock(shop.saga.await(order, OrderAdjusted.class));
    }

    @Test
    void an_amount_lowers_the_price_of_what_is_kept() {
        var order = shop.delivered();

        assertThat(shop.refund(order, 5_000).number("amount")).isEqualTo(5_000);

        assertThat(shop.get(order).number("total")).isEqualTo(74_000);
        assertThat(shop.refund(order, 74_001).code()).isEqualTo("REFUND_TOO_LARGE");
        shop.refund(order, 74_000).expect(201);
        await().untilAsserted(
                        () -> assertThat(provider.booksOf(order).returned()).isEqualTo(TOTAL));
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void a_refund_that_the_provider_did_not_respond_is_made_once() {
        var order = shop.delivered();
        provider.down(true);

        shop.refund(order, 5_000);
        await().untilAsserted(() ->
                assertThat(shop.admin.get("/api/payments/refunds?size=100").values("error"))
                        .contains("down"));
        provider.down(false);

        assertThat(shop.saga.awaitAfterRetry(order, OrderRefunded.class).amount()).isEqualTo(5_000);
        assertThat(provider.booksOf(order).returned()).isEqualTo(5_000);
    }

    @Test
    void the_same_key_refunds_once() {
        var order = shop.delivered();
        var key = UUID.randomUUID().toString();

        var first = shop.admin.withKey(key).post(order, "refunds", refundOf(5_000));
        var second = shop.admin.withKey(key).post(order, "refunds", refundOf(5_000));

        assertThat(second.text("id")).isEqualTo(first.text("id"));
        assertThat(shop.get(order).number("total")).isEqualTo(74_000);
    }

    @Test
    void an_unpaid_order_has_nothing_to_refund() {
        var order = shop.paymentRequested();

        var rejected = shop.refund(order, 1);

        rejected.assertProblem(409, "NOT_REFUNDABLE");
        shop.customer.post(order, "refunds", refundOf(1)).expect(403);
        shop.admin.post(order, "refunds", "{\"reason\":\"x\",\"restock\":true}").expect(400);
    }
}
