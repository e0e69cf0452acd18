package com.winemall.order.orders;

import com.winemall.contracts.CustomerId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/// Answers the questions of other modules about customers, from their orders.
public interface Buyers {

    /// Returns those of the customers who have an order from before this time that is paid, and
    /// neither refunded nor on hold.
    Set<CustomerId> whoBoughtBefore(Instant time, Collection<CustomerId> among);

    /// Returns those of the customers who have deleted their accounts.
    Set<CustomerId> whoLeft(Collection<CustomerId> among);

    /// Returns what customers have paid for orders since a time, less refunds, with the highest
    /// amount first. Former customers are left out.
    List<Buyer> bySpending(Instant since, int max);

    /// @param spent in minor units
    record Buyer(CustomerId customerId, long spent) {}
}
