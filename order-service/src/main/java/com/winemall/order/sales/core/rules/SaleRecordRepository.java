package com.winemall.order.sales.core.rules;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.core.allocation.AllocationRequest;
import com.winemall.order.sales.core.ballot.BallotRecordRepository;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.shares.AllocationBalances;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The shares, entries, requests and orders of one sale. The rules read only what they need.
public interface SaleRecordRepository {

    /// Returns the whole list of an allocation, with its orders.
    AllocationBalances balances();

    /// Returns one customer's part of the list of an allocation.
    AllocationBalances balancesOf(CustomerId customer);

    /// Returns the tables of a ballot. They belong to its first item.
    BallotRecordRepository ballot();

    /// Returns whether a customer was ever waitlisted or had an order.
    boolean hasCustomers();

    /// Returns whether a customer of a release has a lot that is not drawn yet, or is on the
    /// waitlist.
    boolean hasWaitingCustomers();

    /// Returns the customers who were admitted, waitlisted or offered a share, ordered by their
    /// ids.
    ///
    /// @param after the pagination cursor, or null for the first page
    List<CustomerId> participants(@Nullable UUID after, int max);

    /// Returns whether an allocation is going to transfer its leftover units to this sale.
    boolean isTargetRelease();

    /// Reads the status of another sale without locking it.
    SaleStatus statusOf(SaleId other);

    /// Returns whether the saga may still reserve units for an order of this sale.
    boolean hasUndecidedOrders();

    /// Returns orders that can be cancelled now, and whose cancellation was not requested before.
    Set<OrderId> cancellableOrders(int max);

    OrderCounts orderCounts();

    /// Counts the units of an ended release that no order has.
    UnitsLeft unitsLeft();

    /// Locks the oldest allocation requests of a release that have not had their turn, if their
    /// customers still have an order of the release.
    List<AllocationRequest> lockNextRequests(int max);

    /// @param open the number of orders that have not ended, shipped or been collected
    /// @param sent the shipped or collected orders, which cannot be cancelled
    record OrderCounts(int open, int cancelled, List<OrderId> sent) {}

    /// @param mayGrow whether orders are unpaid, or are releasing their units
    record UnitsLeft(int free, boolean mayGrow) {}
}
