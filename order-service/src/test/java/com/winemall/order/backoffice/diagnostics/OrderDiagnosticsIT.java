package com.winemall.order.backoffice.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.order.OrderServiceTest;
import com.winemall.order.backoffice.diagnostics.OrderDiagnosticsController.OrderTrace;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

/// Each test sees one snapshot of the database, and its rows are rolled back.
@OrderServiceTest
@Transactional(isolation = Isolation.REPEATABLE_READ)
class OrderDiagnosticsIT {

    private final JdbcClient jdbc;
    private final OrderDiagnosticsRepository orders;

    OrderDiagnosticsIT(JdbcClient jdbc, OrderDiagnosticsRepository orders) {
        this.jdbc = jdbc;
        this.orders = orders;
    }

    @Test
    void only_pending_orders_are_counted() {
        long before = orders.countPending();

        insert("PENDING", null);
        insert("BACKORDERED", null);

        assertThat(orders.countPending()).isEqualTo(before + 1);
    }

    @Test
    void only_a_sampled_order_links_to_its_trace() {
        var controller =
                new OrderDiagnosticsController(
                        orders, new TraceSettings("https://jaeger.example/{traceId}"));

        assertThat(controller.trace(insert("PENDING", "00-4bf92f35-00f067aa-01")))
                .isEqualTo(new OrderTrace("4bf92f35", "https://jaeger.example/4bf92f35"));
        assertThat(controller.trace(insert("PENDING", null))).isEqualTo(new OrderTrace(null, null));
    }

    private UUID insert(String status, @Nullable String traceparent) {
        return jdbc.sql(
                        """
                        insert into customer_order (id, customer_id, status, traceparent, due_at, lines,
                            when_out_of_stock, wait_until, version, placed_at, updated_at, delivery_rate, withdrawal_days)
                        values (gen_random_uuid(), gen_random_uuid(), ?, ?, now(), '[]',
                            'CANCEL', now(), 1, now(), now(), '{"prices":[{"cost":0}]}', 7)
                        returning id
                        """)
                .param(status)
                .param(traceparent)
                .query(UUID.class)
                .single();
    }
}
