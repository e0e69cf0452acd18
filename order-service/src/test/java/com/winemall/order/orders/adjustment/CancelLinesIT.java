package com.winemall.order.orders.adjustment;

import static com.winemall.order.Shop.ALMAVIVA;
import static com.winemall.order.Shop.BAROLO;
import static com.winemall.order.Shop.TOTAL;
import static com.winemall.order.Shop.linesOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.orders.core.order.OrderTimes;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.test.TestClock;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/// A customer cancels a part of an order.
@OrderServiceTest
class CancelLinesIT {

    private final JdbcClient jdbc;
    private final InMemoryPaymentProvider provider;
    @AutoClose private final Shop shop;

    CancelLinesIT(JdbcClient jdbc, InMemoryPaymentProvider provider, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.provider = provider;
        this.shop = new Shop(port);
    }

    @Test
    void a_line_cancelled_before_the_payment_lowers_the_total() {
        var order = shop.paymentRequested();

        var adjusted = cancel(order, BAROLO, 1);

        adjusted.expect(202);
        assertThat(adjusted.at("/lines").size()).isEqualTo(1);
        assertThat(adjusted.number("discount")).isEqualTo(750);
        assertThat(adjusted.number("total")).isEqualTo(59_250);
        var event = shop.saga.await(order, OrderAdjusted.class);
        assertThat(event.remaining())
                .containsExactly(new AdjustedLine(ALMAVIVA, 2, 0), new AdjustedLine(BAROLO, 0, 0));
        assertThat(event.total()).isEqualTo(59_250);
        assertThat(cancel(order, BAROLO, 1).number("total")).isEqualTo(59_250);
        shop.saga.settleStock(event);
        shop.pay(order);
        assertThat(provider.booksOf(order).captured()).isEqualTo(59_250);
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void the_rest_of_an_adjusted_order_can_be_cancelled() {
        var order = shop.paid();
        cancel(order, ALMAVIVA, 1);
        shop.saga.settleStock(shop.saga.await(order, OrderAdjusted.class));

        var cancelled =
                shop.customer.post(
                        order,
                        "cancellation",
                        linesOf(new OrderLine(ALMAVIVA, 1), new OrderLine(BAROLO, 1)));

        assertThat(cancelled.text("status")).isEqualTo("CANCELLED");
        await().untilAsserted(
                        () -> assertThat(provider.booksOf(order).returned()).isEqualTo(TOTAL));
        assertThat(shop.saga.await(2, order, OrderRefunded.class))
                .extracting(OrderRefunded::amount)
                .containsExactlyInAnyOrder(29_625L, 49_375L);
    }

    @Test
    void an_adjustment_is_published_until_its_stock_is_settled() {
        var order = shop.paymentRequested();
        cancel(order, BAROLO, 1);

        TestClock.RUNNING.advance(OrderTimes.STANDARD.outcomeTimeout());

        var repeated = shop.saga.await(2, order, OrderAdjusted.class);

        assertThat(repeated.get(1)).isEqualTo(repeated.get(0));
        shop.saga.settleStock(repeated.get(0));
        await().untilAsserted(() -> assertThat(due(order)).isZero());
    }

    @ParameterizedTest
    @CsvSource({
        "00000000-0000-0000-0000-000000000002, 2",
        "00000000-0000-0000-0000-000000000009, 1"
    })
    void more_than_there_is_cannot_be_cancelled(UUID wine, int quantity) {
        var order = shop.paymentRequested();

        var rejected = cancel(order, new ProductId(wine), quantity);

        rejected.assertProblem(400, "INVALID_REQUEST");
        assertThat(shop.get(order).number("total")).isEqualTo(TOTAL);
    }

    @Test
    void the_rest_of_an_order_must_reach_the_minimum_charge() {
        var order = shop.accept(shop.placed(), 79_800, 0);

        var rejected = cancel(order, ALMAVIVA, 2);

        rejected.assertProblem(409, "NOT_CANCELLABLE");
        assertThat(shop.get(order).number("total")).isEqualTo(200);
    }

    private TestResponse cancel(OrderId order, ProductId wine, int quantity) {
        return shop.customer.post(order, "cancellation", linesOf(new OrderLine(wine, quantity)));
    }

    private long due(OrderId order) {
        return jdbc.sql(
                        """
                        select count(*)
                        from order_adjustment
                        where order_id = :id and due_at is not null
                        """)
                .param("id", order.value())
                .query(Long.class)
                .single();
    }

    @Test
    void the_customer_reads_the_message_of_a_cancellation_and_only_staff_its_reason() {
        var order = shop.paid();

        var response =
                shop.admin.post(
                        order,
                        "cancellation",
                        "{\"reason\":\"fraud?\",\"message\":\" Please call us. \"}");

        response.expect(202);
        assertThat(shop.admin.get("/api/orders/" + order).text("cancellationNote"))
                .isEqualTo("fraud?");
        assertThat(shop.get(order).text("cancellationMessage")).isEqualTo("Please call us.");
        assertThat(shop.get(order).body().toString()).doesNotContain("fraud");
    }
}
