package com.winemall.order.payments;

import com.winemall.order.orders.OrderBatches;
import com.winemall.order.orders.OrderWatchers;
import com.winemall.order.orders.Orders;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderBatch;
import com.winemall.order.orders.core.OrderSettings;
import com.winemall.order.orders.core.OrderStatus;
import com.winemall.order.orders.core.PayOrder;
import com.winemall.order.orders.core.PayOrder.Outcome;
import com.winemall.order.orders.core.Payment;
import com.winemall.order.orders.core.PaymentProvider.ActionRequired;
import com.winemall.order.orders.core.PaymentProvider.Authorized;
import com.winemall.order.orders.core.PaymentProvider.Charged;
import com.winemall.order.orders.core.PaymentProvider.Declined;
import com.winemall.order.orders.core.PaymentProvider.NotDone;
import com.winemall.order.orders.core.PaymentProvider.Rejected;
import com.winemall.order.orders.core.PaymentProvider.Unknown;
import com.winemall.order.orders.core.PaymentRules;
import com.winemall.starter.commit.CommitOwner;
import com.winemall.starter.commit.GroupCommit;
import com.winemall.starter.commit.Linger;
import io.github.resilience4j.bulkhead.Bulkhead;
import io.github.resilience4j.bulkhead.BulkheadRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Starts a payment: sets the order to PAYING and authorises the money. Then the saga commits the
/// stock, and [PaymentCalls] captures the money, unless the provider has charged at once. Both
/// later steps are driven by the database, so they happen even if this instance crashes.
@Component
public class PayOrderHandler implements CommitOwner {

    private static final int BATCH_MAX = 200;
    private static final Linger LINGER = new Linger(Duration.ofMillis(5), Duration.ofMillis(100));
    private static final int QUEUE_MAX = 5_000;

    private final Orders orders;
    private final OrderBatches batches;
    private final OrderWatchers watchers;
    private final PaymentCalls calls;
    private final PaymentSettlement settlement;
    private final Supplier<OrderSettings> settings;
    private final Clock clock;
    private final Bulkhead turns;
    private final GroupCommit<PayOrder, Optional<Started>> commits;

    PayOrderHandler(
            Orders orders,
            OrderBatches batches,
            OrderWatchers watchers,
            PaymentCalls calls,
            PaymentSettlement settlement,
            Supplier<OrderSettings> settings,
            TransactionOperations transaction,
            BulkheadRegistry bulkheads,
            Clock clock) {
        this.orders = orders;
        this.batches = batches;
        this.watchers = watchers;
        this.calls = calls;
        this.settlement = settlement;
        this.settings = settings;
        this.clock = clock;
        this.turns = bulkheads.bulkhead("payments");
        this.commits =
                new GroupCommit<>(
                        "begin-payments",
                        transaction,
                        this::startAll,
                        BATCH_MAX,
                        LINGER,
                        QUEUE_MAX);
    }

    /// Waits a few seconds for a permit of the bulkhead, and later a few seconds for the capture.
    /// When a crowd pays at once, the payments queue here, before anything has changed. Otherwise
    /// each payment would set its order to PAYING, find all calls to the provider in use, and have
    /// to set the order back.
    public Outcome handle(PayOrder command) {
        if (!turns.tryAcquirePermission()) {
            return new Outcome.Busy();
        }
        try {
            return commits.commit(command).map(this::pay).orElseGet(() -> refused(command));
        } finally {
            turns.onComplete();
        }
    }

    private Outcome pay(Started started) {
        try (var watch =
                watchers.watch(started.order(), order -> order.status() != OrderStatus.PAYING)) {
            var payment = started.payment();
            var answer = calls.steps().pay(payment);
            var order = settlement.settle(payment, answer).orElse(started.order());
            return switch (answer) {
                case Declined(var reason) -> new Outcome.Declined(order, reason);
                case Rejected(var reason) -> new Outcome.Rejected(order, reason);
                case ActionRequired(var url) ->
                        order.status() == OrderStatus.NOTPAYED
                                ? new Outcome.ActionRequired(order, url)
                                : new Outcome.WindowClosed(order);
                case NotDone _ -> new Outcome.Unavailable(order);
                case Authorized _, Charged _ ->
                        new Outcome.Taken(
                                watch.await(settings.get().payments().answerTimeout(), order));
                // PaymentCalls asks the provider again later.
                case Unknown _ -> new Outcome.Taken(order);
            };
        }
    }

    /// Finds out why a payment was not started. If the order can be paid by now, another payment
    /// was under way at the time, and the outcome is `NotPayable`.
    private Outcome refused(PayOrder command) {
        return orders.find(command.orderId())
                .filter(order -> order.customerId().equals(command.customerId()))
                .<Outcome>map(
                        order -> refusal(order).orElseGet(() -> new Outcome.NotPayable(order)))
                .orElseGet(Outcome.NotFound::new);
    }

    /// Returns why an order cannot be paid now, or empty if it can.
    public Optional<Outcome.Refusal> refusal(Order order) {
        return PaymentRules.refusal(order, settings.get().fulfilment(), clock.instant());
    }

    /// Starts the payments of a batch. If two commands are for the same order, the second finds it
    /// PAYING, so a double click pays only once.
    private List<Optional<Started>> startAll(List<PayOrder> commands) {
        var ids = commands.stream().map(PayOrder::orderId).collect(Collectors.toSet());
        return batches.changeAndGet(
                ids, batch -> commands.stream().map(it -> start(batch, it)).toList());
    }

    private static Optional<Started> start(OrderBatch batch, PayOrder command) {
        return batch.find(command.orderId())
                .filter(it -> it.order().customerId().equals(command.customerId()))
                .flatMap(it ->
                        it.payment()
                                .start(command.token())
                                .map(payment -> new Started(it.order(), payment)));
    }

    @Override
    public GroupCommit<?, ?> commits() {
        return commits;
    }

    private record Started(Order order, Payment payment) {}
}
