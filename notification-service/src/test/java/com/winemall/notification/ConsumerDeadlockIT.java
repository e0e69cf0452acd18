package com.winemall.notification;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.f4b6a3.uuid.UuidCreator;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.product.ProductEvent.StockReplenished;
import com.winemall.contracts.user.AccountState;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.contracts.user.UserEvent.CustomerRegistered;
import com.winemall.notification.email.OpenTransaction;
import com.winemall.starter.messaging.DelayedPartitioner;
import com.winemall.starter.messaging.PollListener;
import com.winemall.starter.messaging.Received;
import com.winemall.test.LockWaits;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/// In each test one poll has changed a row, and is about to change a second one. Another poll then
/// wants both rows, and would reach the second one first.
///
/// The customer's address is unknown, so that the sender leaves the emails alone.
@NotificationTest
class ConsumerDeadlockIT {

    private final JdbcClient jdbc;
    private final TransactionTemplate transaction;
    private final Map<String, PollListener<?>> listeners;

    private final Instant now = TestClock.now();
    private final CustomerId customer = new CustomerId(newId());
    private final OrderId older = new OrderId(newId());
    private final OrderId newer = new OrderId(newId());

    ConsumerDeadlockIT(
            JdbcClient jdbc, TransactionTemplate transaction, List<PollListener<?>> listeners) {
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.listeners =
                listeners.stream()
                        .collect(Collectors.toMap(PollListener::name, Function.identity()));
    }

    @Test
    void the_outcomes_of_orders_wait_for_their_events() {
        transaction.executeWithoutResult(_ -> poll("email", completed(older), completed(newer)));

        interleave(
                () -> poll("orders", new PaymentAuthorized(newer, 4, now), unchanged(older)),
                () -> poll("email", canceled(older), canceled(newer)),
                () -> poll("orders", extended(older)));

        assertThat(statusesOf("PAYMENT_REMINDER")).containsExactly("WITHDRAWN", "WITHDRAWN");
        assertThat(statusesOf("ORDER_CANCELED")).hasSize(2);
    }

    @Test
    void polls_of_different_partitions_do_not_wait_for_each_other() {
        try (var second = new OpenTransaction(transaction);
                var first = new OpenTransaction(transaction)) {
            first.run(() -> poll("email", completedInPartition(0)));
            second.run(() -> poll("email", completedInPartition(1)));
        }

        assertThat(statusesOf("PAYMENT_REMINDER")).hasSize(80);
    }

    @Test
    void the_deletion_of_an_account_waits_for_the_events_of_its_orders() {
        transaction.executeWithoutResult(_ -> poll("email", completed(older), completed(newer)));

        interleave(
                () -> poll("orders", extended(newer)),
                () -> poll("customer", new CustomerDeleted(customer, 2, now)),
                () -> poll("orders", extended(older)));

        assertThat(statusesOf("PAYMENT_REMINDER"))
                .containsExactly("RECIPIENT_DELETED", "RECIPIENT_DELETED");
    }

    @Test
    void the_deletion_of_an_account_waits_for_the_restocks_of_its_wines() {
        var barolo = subscribedWine();
        var chablis = subscribedWine();

        interleave(
                () -> poll("restock", replenished(chablis)),
                () -> poll("customer", new CustomerDeleted(customer, 2, now)),
                () -> poll("restock", replenished(barolo)));

        assertThat(statusesOf("RESTOCK")).containsExactly("RECIPIENT_DELETED", "RECIPIENT_DELETED");
    }

    @Test
    void a_new_address_leaves_the_emails_that_are_locked_for_later() {
        transaction.executeWithoutResult(_ -> poll("email", completed(older), completed(newer)));
        var confirmed = new AccountState(List.of(), false, false, null);
        var registered =
                new CustomerRegistered(
                        customer, 1, customer + "@example.com", "Jane", "en", now, confirmed);

        try (var events = new OpenTransaction(transaction)) {
            events.run(() -> poll("orders", extended(newer)));
            try (var customers = new OpenTransaction(transaction)) {
                customers.run(() -> poll("customer", registered));
            }
        }
        TestClock.RUNNING.advance(Duration.ofSeconds(5));

        assertThat(statusesOf("PAYMENT_REMINDER")).containsExactly("PENDING", "PENDING");
    }

    /// Runs the first and the last step in one transaction, and lets another transaction wait for
    /// it in between. If they deadlock, PostgreSQL ends one of them, and this method throws.
    private void interleave(Runnable firstStep, Runnable other, Runnable lastStep) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletableFuture<Void> waiting;
            try (var first = new OpenTransaction(transaction)) {
                first.run(firstStep);
                waiting =
                        CompletableFuture.runAsync(
                                () -> transaction.executeWithoutResult(_ -> other.run()), threads);
                await().until(() -> LockWaits.exist(jdbc));
                first.run(lastStep);
            }
            waiting.join();
        }
    }

    @SuppressWarnings("unchecked")
    private void poll(String consumer, Message... messages) {
        var listener = (PollListener<Message>) listeners.get(consumer);
        listener.onPoll(
                Stream.of(messages)
                        .map(it -> new Received<>(newId().toString(), it, now, null))
                        .toList());
    }

    private List<String> statusesOf(String kind) {
        return jdbc.sql("select status from email where customer_id = ? and kind = ?")
                .params(customer.value(), kind)
                .query(String.class)
                .list();
    }

    private ProductId subscribedWine() {
        var wine = new ProductId(newId());
        jdbc.sql(
                        """
                        insert into restock_subscription (product_id, customer_id, state, since)
                        values (?, ?, 'SUBSCRIBED', 'epoch')
                        """)
                .params(wine.value(), customer.value())
                .update();
        return wine;
    }

    private StockReplenished replenished(ProductId wine) {
        return new StockReplenished(wine, 1, LocalizedText.of("Barolo"), 5, now);
    }

    private OrderCompleted completed(OrderId order) {
        var line = new PricedLine(new ProductId(newId()), LocalizedText.of("Barolo"), 90_000, 1);
        return new OrderCompleted(
                order,
                2,
                customer,
                List.of(line),
                null,
                90_000,
                0,
                90_000,
                true,
                now.plusSeconds(600),
                null,
                null,
                null,
                null,
                null,
                null);
    }

    private OrderCanceled canceled(OrderId order) {
        return new OrderCanceled(
                order, 3, customer, CancelReason.OPERATOR, List.of(), null, null, now);
    }

    /// A poll locks all its orders at once, so its first step names those that it changes later.
    private PaymentExtended unchanged(OrderId order) {
        return new PaymentExtended(order, 2, now);
    }

    private static OrderId orderInPartition(int partition) {
        return Stream.generate(() -> new OrderId(newId()))
                .filter(it ->
                        DelayedPartitioner.partitionOf(it.toString().getBytes(UTF_8), 24)
                                == partition)
                .findFirst()
                .orElseThrow();
    }

    private Message[] completedInPartition(int partition) {
        return Stream.generate(() -> completed(orderInPartition(partition)))
                .limit(40)
                .toArray(Message[]::new);
    }

    private PaymentExtended extended(OrderId order) {
        return new PaymentExtended(order, 3, now.plusSeconds(1_200));
    }

    private static UUID newId() {
        return UuidCreator.getTimeOrderedEpoch();
    }
}
