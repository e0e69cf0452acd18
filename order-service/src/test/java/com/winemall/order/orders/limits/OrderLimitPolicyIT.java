package com.winemall.order.orders.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.orders.PlaceOrder;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.test.LockWaits;
import com.winemall.test.TestClock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

@OrderServiceTest
class OrderLimitPolicyIT {

    private final JdbcClient jdbc;
    private final TransactionOperations transaction;
    private final OrderLimitPolicy limits;

    OrderLimitPolicyIT(
            JdbcClient jdbc, TransactionOperations transaction, OrderLimitPolicy limits) {
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.limits = limits;
    }

    @Test
    void orders_and_backorders_do_not_deadlock_with_those_of_another_instance() {
        var customers =
                jdbc.sql(
                                """
                                select id
                                from (values (gen_random_uuid()), (gen_random_uuid())) as customer (id)
                                order by hashtextextended(id::text, 7302)
                                """)
                        .query(UUID.class)
                        .list();
        var first = customers.getFirst();
        var second = customers.getLast();
        var placed =
                List.of(
                        order(first, WhenOutOfStock.CANCEL),
                        order(second, WhenOutOfStock.BACKORDER));

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var rejected =
                    transaction.execute(_ -> {
                        lock(first);
                        int pid = jdbc.sql("select pg_backend_pid()").query(Integer.class).single();
                        var here = CompletableFuture.supplyAsync(() -> check(placed), threads);
                        await().until(() -> LockWaits.existFor(jdbc, pid));
                        lock(second);
                        return here;
                    });

            assertThat(rejected.join()).isEmpty();
        }
    }

    private Map<OrderId, PlaceOrder.Outcome.Rejection> check(List<Order> placed) {
        return transaction.execute(
                _ -> limits.check(placed.stream().map(PlaceOrder::granted).toList(), _ -> false));
    }

    private void lock(UUID customer) {
        jdbc.sql("select pg_advisory_xact_lock(hashtextextended(:customer, 7302))")
                .param("customer", customer.toString())
                .query((_, _) -> true)
                .list();
    }

    private static Order order(UUID customer, WhenOutOfStock whenOutOfStock) {
        return Order.placed(
                new OrderId(UUID.randomUUID()),
                new CustomerId(customer),
                List.of(LineItem.ordered(new ProductId(UUID.randomUUID()), 1, null)),
                whenOutOfStock,
                Checkout.NONE,
                null,
                StoredOrder.TIMES,
                TestClock.now());
    }
}
