package com.winemall.order.reduction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReducedLine;
import com.winemall.contracts.order.OrderEvent.OrderReduced;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.payment.RememberingProvider;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/// A customer cancels a part of an order.
@OrderServiceTest
class CancelLinesIT {

    private final JdbcClient jdbc;
    private final RememberingProvider provider;
    private final TwoWines shop;

    CancelLinesIT(JdbcClient jdbc, RememberingProvider provider, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.provider = provider;
        this.shop = new TwoWines(port);
    }

    @AfterEach
    void close() {
        provider.down(false);
        shop.close();
    }

    @Test
    void a_line_cancelled_before_the_payment_lowers_the_total() {
        var order = shop.accepted();

        var reduced = shop.cancel(order, TwoWines.BAROLO, 1);

        assertThat(reduced.status()).isEqualTo(202);
        assertThat(reduced.body().get("lines").size()).isEqualTo(1);
        assertThat(reduced.number("discount")).isEqualTo(750);
        assertThat(reduced.number("total")).isEqualTo(59_250);
        var event = shop.reduction(order);
        assertThat(event.left())
                .containsExactly(
                        new ReducedLine(TwoWines.ALMAVIVA, 2, 0),
                        new ReducedLine(TwoWines.BAROLO, 0, 0));
        assertThat(event.total()).isEqualTo(59_250);
        assertThat(shop.cancel(order, TwoWines.BAROLO, 1).number("total")).isEqualTo(59_250);
        shop.stockSettled(event);
        shop.pay(order);
        assertThat(provider.booksOf(order).captured()).isEqualTo(59_250);
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void the_rest_of_a_reduced_order_can_be_cancelled() {
        var order = shop.paid();
        shop.stockSettled(shop.reductionBy(order, () -> shop.cancel(order, TwoWines.ALMAVIVA, 1)));

        var cancelled =
                shop.post(
                        order,
                        "cancellation",
                        shop.token,
                        TwoWines.lines(
                                new OrderLine(TwoWines.ALMAVIVA, 1),
                                new OrderLine(TwoWines.BAROLO, 1)));

        assertThat(cancelled.text("status")).isEqualTo("CANCELLED");
        await().untilAsserted(() ->
                assertThat(provider.booksOf(order).returned()).isEqualTo(TwoWines.TOTAL));
        assertThat(shop.refunds(order, 2)).containsExactlyInAnyOrder(29_625L, 49_375L);
    }

    @Test
    void a_reduction_is_published_until_its_stock_is_settled() {
        var order = shop.accepted();
        shop.cancel(order, TwoWines.BAROLO, 1);

        var repeated = shop.events.await(2, it -> TwoWines.isAbout(it, order, OrderReduced.class));

        assertThat(repeated.get(1)).isEqualTo(repeated.get(0));
        shop.stockSettled((OrderReduced) repeated.get(0));
        await().untilAsserted(() -> assertThat(due(order)).isZero());
    }

    @ParameterizedTest
    @CsvSource({
        "00000000-0000-0000-0000-000000000002, 2",
        "00000000-0000-0000-0000-000000000009, 1"
    })
    void more_than_there_is_cannot_be_cancelled(UUID wine, int quantity) {
        var order = shop.accepted();

        var refused = shop.cancel(order, new ProductId(wine), quantity);

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.text("code")).isEqualTo("INVALID_REQUEST");
        assertThat(shop.get(order).number("total")).isEqualTo(TwoWines.TOTAL);
    }

    @Test
    void the_rest_of_an_order_must_reach_the_minimum_charge() {
        var order = shop.accepted(79_800);

        var refused = shop.cancel(order, TwoWines.ALMAVIVA, 2);

        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.text("code")).isEqualTo("NOT_CANCELLABLE");
        assertThat(shop.get(order).number("total")).isEqualTo(200);
    }

    private long due(OrderId order) {
        return jdbc.sql(
                        """
                        select count(*)
                        from order_reduction
                        where order_id = :id and due_at is not null
                        """)
                .param("id", order.value())
                .query(Long.class)
                .single();
    }

    @Test
    void the_customer_reads_the_message_of_a_cancellation_and_only_staff_its_reason() {
        var order = shop.paid();

        var answer =
                shop.post(
                        order,
                        "cancellation",
                        shop.admin,
                        "{\"reason\":\"fraud?\",\"message\":\" Please call us. \"}");

        assertThat(answer.status()).isEqualTo(202);
        assertThat(shop.asStaff("/api/orders/" + order).text("cancellationNote"))
                .isEqualTo("fraud?");
        assertThat(shop.get(order).text("cancellationMessage")).isEqualTo("Please call us.");
        assertThat(shop.get(order).body().toString()).doesNotContain("fraud");
    }
}
