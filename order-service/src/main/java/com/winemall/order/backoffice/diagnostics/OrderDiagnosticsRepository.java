package com.winemall.order.backoffice.diagnostics;

import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

@Repository
class OrderDiagnosticsRepository {

    private final JdbcClient jdbc;

    OrderDiagnosticsRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// A pending order always has a timeout, so the partial index on `due_at` skips the history.
    long countPending() {
        return jdbc.sql(
                        "select count(*) from customer_order where due_at is not null and status = 'PENDING'")
                .query(Long.class)
                .single();
    }

    Optional<String> traceIdOf(UUID orderId) {
        return jdbc.sql(
                        """
                        select split_part(traceparent, '-', 2) from customer_order
                        where id = :id and traceparent is not null
                        """)
                .param("id", orderId)
                .query(String.class)
                .optional();
    }
}
