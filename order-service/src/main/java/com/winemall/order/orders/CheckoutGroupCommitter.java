package com.winemall.order.orders;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.starter.database.commit.CommitOwner;
import com.winemall.starter.database.commit.GroupCommit;
import com.winemall.starter.database.commit.Linger;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Commits the steps of many customers' checkouts together: choosing pick-up or delivery, accepting
/// the terms, starting the payment, and storing each provider response. All winners of a release
/// take these steps within a minute, and a transaction for each step would use up the database
/// connections (ADR 6).
@Component
public class CheckoutGroupCommitter implements CommitOwner {

    private static final int BATCH_MAX = 200;
    private static final Linger LINGER =
            new Linger(Duration.ofMillis(5), Duration.ofMillis(100), 2);
    private static final int QUEUE_MAX = 5_000;

    private final OrderChangeService orderChanges;
    private final GroupCommit<Step, Optional<?>> commits;

    CheckoutGroupCommitter(OrderChangeService orderChanges, TransactionOperations transaction) {
        this.orderChanges = orderChanges;
        this.commits =
                new GroupCommit<>(
                        "checkouts", transaction, this::applyAll, BATCH_MAX, LINGER, QUEUE_MAX);
    }

    /// Applies a rule to a customer's own order, and waits for the commit. If two steps of a commit
    /// are for the same order, the second sees what the first has done.
    ///
    /// @param rule the rule to apply. It runs on another thread, and is retried if the group commit
    ///   fails. It should return rejections instead of throwing, because an exception splits the
    ///   batch
    /// @return empty if there is no such order, or it belongs to another customer
    /// @throws GroupCommit.OverloadedException if too many are waiting; nothing was changed
    @SuppressWarnings("unchecked") // each step gets the result of its own rule
    public <R> Optional<R> change(OrderId id, CustomerId customer, Function<LockedOrder, R> rule) {
        return (Optional<R>) commits.commit(new Step(id, customer, rule));
    }

    /// Like [#change], for a rule that applies a response of the payment provider.
    ///
    /// @throws IllegalStateException if there is no such order
    @SuppressWarnings("unchecked") // each step gets the result of its own rule
    public <R> R applyResponse(OrderId id, Function<LockedOrder, R> rule) {
        var result = (Optional<R>) commits.commit(new Step(id, null, rule));
        return result.orElseThrow(() -> new IllegalStateException("no order " + id));
    }

    private List<Optional<?>> applyAll(List<Step> steps) {
        var ids = steps.stream().map(Step::id).collect(Collectors.toSet());
        return orderChanges.changeAndGet(ids, batch -> applyInOrder(steps, batch));
    }

    /// Provider responses are applied last. Otherwise one commit could end an attempt to pay and
    /// start the next one, and the caller of the failed attempt would find its order PAYING.
    static List<Optional<?>> applyInOrder(List<Step> steps, OrderBatch batch) {
        var results = new Optional<?>[steps.size()];
        IntStream.range(0, steps.size())
                .boxed()
                .sorted(Comparator.comparing(i -> steps.get(i).isProviderResponse()))
                .forEachOrdered(i -> results[i] = steps.get(i).applyTo(batch));
        return List.of(results);
    }

    @Override
    public GroupCommit<?, ?> commits() {
        return commits;
    }

    /// @param customer the customer ID, or null for a provider response
    record Step(OrderId id, @Nullable CustomerId customer, Function<LockedOrder, ?> rule) {

        boolean isProviderResponse() {
            return customer == null;
        }

        Optional<?> applyTo(OrderBatch batch) {
            return batch.find(id)
                    .filter(it -> isProviderResponse() || it.order().customerId().equals(customer))
                    .map(rule);
        }
    }
}
