package com.winemall.order;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.topic.Topics;
import com.winemall.test.TestClock;
import com.winemall.test.kafka.OtherVersions;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Messages of older and newer versions of the other services.
@OrderServiceTest
class OtherVersionsIT {

    private final JdbcClient jdbc;

    OtherVersionsIT(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Test
    void outcomes_of_other_versions_of_the_saga_are_used() {
        var rejected =
                OtherVersions.send(Topics.ORDER_OUTCOMES, "order-service.orders", this::place);

        assertThat(rejected).isEmpty();
        // The frozen deadline has passed, so only the order that awaits its email can be paid.
        await().untilAsserted(() ->
                assertThat(
                                jdbc.sql(
                                                """
                                                select status, count(*) from customer_order
                                                where customer_id = '0199a0b0-0000-7000-8000-000000000002'
                                                group by status
                                                order by status
                                                """)
                                        .query((row, _) -> row.getString(1) + " " + row.getInt(2))
                                        .list())
                        .containsExactly(
                                "BACKORDERED 1",
                                "CANCELLED 2",
                                "NOTPAYED 1",
                                "PAYING 1",
                                "TIMEOUT 2"));
    }

    @Test
    void allotment_replies_of_other_versions_are_used() {
        var rejected =
                OtherVersions.send(Topics.ORDER_REPLIES, "order-service.allotments", this::plan);

        assertThat(rejected).isEmpty();
    }

    @Test
    void coupon_events_of_other_versions_are_forwarded() {
        var rejected = OtherVersions.send(Topics.COUPON_EVENTS, "order-service.live", (_, _) -> {});

        assertThat(rejected).isEmpty();
    }

    /// Other tests audit all orders, and these have no payments. The random ids of the sales would
    /// come before the newest sale of another test.
    @AfterEach
    void delete_orders_and_sales() {
        jdbc.sql("delete from sale where name = 'of another version'").update();
        jdbc.sql(
                        """
                        delete from customer_order
                        where customer_id = '0199a0b0-0000-7000-8000-000000000002'
                        """)
                .update();
    }

    /// Creates an order in the status that the outcome needs, with no event due.
    private void place(String outcome, UUID order) {
        jdbc.sql(
                        """
                        insert into customer_order (
                            id, customer_id, status, lines, when_out_of_stock, wait_until, version,
                            placed_at, updated_at,
                            delivery_rate, withdrawal_days)
                        values (
                            :id, '0199a0b0-0000-7000-8000-000000000002', :status, '[]', 'BACKORDER',
                            :now, 1, :now, :now, '{"prices":[{"cost":0}]}', 7)
                        """)
                .param("id", order)
                .param("now", utc(TestClock.now()))
                .param("status", outcome.equals("OrderStockCommitted") ? "PAYING" : "PENDING")
                .update();
    }

    private void plan(String reply, UUID sale) {
        jdbc.sql(
                        """
                        insert into sale (
                            id, offer_id, name, product_id, quantity, per_customer, has_waitlist, starts_at,
                            opens_at, ends_at, status, requests, created_at, due_at)
                        values (
                            :id, :id, 'of another version', :id, 500, 1, false, :now + interval '1 hour',
                            :now + interval '1 hour', :now + interval '2 hours', 'SCHEDULED', 0, :now, :now + interval '1 hour')

                        """)
                .param("id", sale)
                .param("now", utc(TestClock.now()))
                .update();
    }
}
