package com.winemall.order.orders;

import static com.winemall.order.Concurrently.atOnce;
import static com.winemall.order.Shop.ALMAVIVA;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.order.Answer;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The limits of [OrderServiceTest]: 1,000 bottles, and 400 orders that end unpaid.
@OrderServiceTest
class UnpaidOrdersIT {

    private final JdbcClient jdbc;
    @AutoClose private final Shop shop;

    UnpaidOrdersIT(JdbcClient jdbc, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.shop = new Shop(port);
    }

    @Test
    void of_many_orders_at_once_only_the_limit_is_accepted() {
        var answers = atOnce(30, _ -> order(100));

        assertThat(answers.stream().filter(it -> it.status() == 202)).hasSize(10);
        assertThat(answers.stream().filter(it -> it.status() != 202))
                .allMatch(it -> it.code().equals("UNPAID_LIMIT_REACHED"))
                .allMatch(it -> it.number("limit") == 1000);
    }

    @Test
    void a_cancelled_order_makes_room_for_another_one() {
        var first = order(999).orderId();
        order(2).expect(409);
        order(1).expect(202);
        shop.accept(first);

        shop.customer.post(first, "cancellation").expect(202);

        order(2).expect(202);
    }

    @Test
    void a_customer_whose_orders_end_unpaid_has_to_wait() {
        leaveUnpaid(399);
        order(1).expect(202);
        leaveUnpaid(1);

        var refused = order(1);

        refused.assertProblem(409, "ORDERING_PAUSED");
        jdbc.sql(
                        """
                        update customer_order
                        set updated_at = updated_at - interval '1 hour'
                        where customer_id = :customer and status = 'TIMEOUT'
                        """)
                .param("customer", shop.customer.id().value())
                .update();
        order(1).expect(202);
    }

    private Answer order(int bottles) {
        return shop.customer.order(ALMAVIVA, bottles);
    }

    private void leaveUnpaid(int orders) {
        jdbc.sql(
                        """
                        insert into customer_order (
                            id, customer_id, status, reason, lines, when_out_of_stock, wait_until,
                            version, placed_at, updated_at)
                        select gen_random_uuid(), :customer, 'TIMEOUT', 'PAYMENT_TIMEOUT', '[]',
                               'CANCEL', now(), 3, now(), now()
                        from generate_series(1, :orders)
                        """)
                .param("customer", shop.customer.id().value())
                .param("orders", orders)
                .update();
    }
}
