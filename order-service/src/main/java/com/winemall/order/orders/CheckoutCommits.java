package com.winemall.order.orders;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.LockedOrder;
import com.winemall.order.orders.core.OrderBatch;
import com.winemall.starter.database.commit.CommitOwner;
import com.winemall.starter.database.commit.GroupCommit;
import com.winemall.starter.database.commit.Linger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Commits the steps of many customers' checkouts together: choosing pick-up or delivery, accepting
/// the terms, and starting the payment. All winners of a release take these steps within a minute,
/// and a transaction for each step would use up the database connections (ADR 6).
@Component
public class CheckoutCommits implements CommitOwner {

    private static final int BATCH_MAX = 200;
    private static final Linger LINGER = new Linger(Duration.ofMillis(5), Duration.ofMillis(100));
    private static final int QUEUE_MAX = 5_000;

    private final OrderBatches batches;
    private final GroupCommit<Step, Optional<?>> commits;

    CheckoutCommits(OrderBatches batches, TransactionOperations transaction) {
        this.batches = batches;
        this.commits =
                new GroupCommit<>(
                        "checkouts", transaction, this::takeAll, BATCH_MAX, LINGER, QUEUE_MAX);
    }

    /// Applies a rule to a customer's own order, and waits for the commit. If two steps of a commit
    /// are for the same order, the second sees what the first has done.
    ///
    /// @param rule runs on another thread, and runs again if the shared commit fails. It should
    ///   return a refusal rather than throw it, because an exception splits the commit up.
    /// @return empty if there is no such order, or it belongs to another customer
    /// @throws GroupCommit.Overloaded if too many are waiting; nothing was changed
    @SuppressWarnings("unchecked") // each step gets the result of its own rule
    public <R> Optional<R> change(OrderId id, CustomerId customer, Function<LockedOrder, R> rule) {
        return (Optional<R>) commits.commit(new Step(id, customer, rule));
    }

    private List<Optional<?>> takeAll(List<Step> steps) {
        var ids = steps.stream().map(Step::id).collect(Collectors.toSet());
        return batches.changeAndGet(
                ids, batch -> steps.stream().<Optional<?>>map(step -> step.takeIn(batch)).toList());
    }

    @Override
    public GroupCommit<?, ?> commits() {
        return commits;
    }

    private record Step(OrderId id, CustomerId customer, Function<LockedOrder, ?> rule) {

        Optional<?> takeIn(OrderBatch batch) {
            return batch.find(id).filter(it -> it.order().customerId().equals(customer)).map(rule);
        }
    }
}
