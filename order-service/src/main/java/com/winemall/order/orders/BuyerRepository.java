package com.winemall.order.orders;

import com.winemall.contracts.CustomerId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/// Queries about customers for other modules, based on their orders.
public interface BuyerRepository {

    /// Returns those of the customers who paid for an order before this time. The order must not be
    /// on hold, and the shop must have kept some of its money, counted as in [#bySpending].
    Set<CustomerId> findBuyersBefore(Instant time, Collection<CustomerId> among);

    /// Returns those of the customers who have deleted their accounts.
    Set<CustomerId> findDeleted(Collection<CustomerId> among);

    /// Returns whether the customer's account has been blocked at any moment since this time.
    boolean wasBlockedSince(CustomerId customer, Instant time);

    /// Returns what customers have paid for orders since a time, less refunds and chargebacks, with
    /// the highest amount first. Former customers are left out, and so are orders whose money had
    /// been recorded by mistake, and test payments once the shop is live.
    List<Buyer> bySpending(Instant since, int max);

    /// Returns what those of the customers who have bought anything have paid in all, counted as in
    /// [#bySpending].
    List<Buyer> among(Collection<CustomerId> customers);

    /// Returns the first customers of a ranking of all buyers. It is a read model, which lags
    /// behind [#among] by some seconds.
    List<CustomerId> top(Ranking ranking, int max);

    /// Locks the read model of [#top] until the transaction ends, so that its projection cannot
    /// store what it read earlier. Call it before locking an order, which would otherwise stay
    /// locked while this waits for the projection.
    void lockSpending();

    /// Recalculates a customer in the read model of [#top]. Call [#lockSpending] first.
    void updateSpendingOf(CustomerId customer);

    /// Deletes what the read model of [#top] stores about deleted accounts.
    void deleteSpendingOfFormerCustomers();

    /// A descending order of buyers. Ties are broken by customer ID.
    enum Ranking {
        SPENT,
        LAST_ORDER
    }

    /// @param spent the amount spent, in minor units
    /// @param orders the paid orders that were not fully refunded
    /// @param lastOrderAt when the last of them was placed
    record Buyer(CustomerId customerId, long spent, int orders, Instant lastOrderAt) {}
}
