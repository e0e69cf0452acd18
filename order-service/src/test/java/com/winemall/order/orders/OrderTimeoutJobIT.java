package com.winemall.order.orders;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.PaymentTimedOut;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.OrderServiceTest;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

@OrderServiceTest
@Tag("nightly")
class OrderTimeoutJobIT {

    private static final int OVERDUE = 10_000;
    private static final int INSTANCES = 3;
    private static final int BATCH_MAX = 500;

    private final JdbcClient jdbc;
    private final OrderTimeoutJob job;
    private final TransactionOperations transaction;
    private final TestTopic<OrderEvent> events = TestTopic.open(Topics.ORDER_EVENTS);
    private final CustomerId customer = new CustomerId(UUID.randomUUID());

    OrderTimeoutJobIT(JdbcClient jdbc, OrderTimeoutJob job, TransactionOperations transaction) {
        this.jdbc = jdbc;
        this.job = job;
        this.transaction = transaction;
    }

    @AfterEach
    void close() {
        jdbc.sql("delete from customer_order where customer_id = :customer")
                .param("customer", customer.value())
                .update();
        events.close();
    }

    @Test
    void a_backlog_of_due_orders_is_handled_once_by_several_instances() {
        jdbc.sql(
                        """
                        insert into customer_order (
                            id, customer_id, status, lines, when_out_of_stock, payment_due_at,
                            wait_until, due_at, version, placed_at, updated_at,
                            delivery_rate, withdrawal_days, deadline_counts_from)
                        select gen_random_uuid(), :customer, 'NOTPAYED', '[]', 'CANCEL', due, due,
                               due, 2, due, due, '{"prices":[{"cost":0}]}', 7, due
                        from generate_series(1, :overdue), (select :due::timestamptz as due) ago
                        """)
                .param("customer", customer.value())
                .param("overdue", OVERDUE)
                .param("due", utc(TestClock.now()))
                .update();

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, INSTANCES)
                    .mapToObj(_ -> CompletableFuture.runAsync(this::handleAllDue, threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(count("TIMEOUT", 3)).isEqualTo(OVERDUE));
        Set<String> published = new HashSet<>();
        await().atMost(Duration.ofSeconds(60))
                .pollInSameThread()
                .until(() -> {
                    events.messages().stream()
                            .filter(PaymentTimedOut.class::isInstance)
                            .forEach(event -> published.add(event.orderId().toString()));
                    return published.size() >= OVERDUE;
                });
    }

    private void handleAllDue() {
        int handled;
        do {
            handled = transaction.execute(_ -> job.handleDue(BATCH_MAX));
        } while (handled == BATCH_MAX);
    }

    private long count(String status, long version) {
        return jdbc.sql(
                        """
                        select count(*)
                        from customer_order
                        where customer_id = :customer and status = :status and version = :version
                        """)
                .params(
                        Map.of(
                                "customer", customer.value(),
                                "status", status,
                                "version", version))
                .query(Long.class)
                .single();
    }
}
