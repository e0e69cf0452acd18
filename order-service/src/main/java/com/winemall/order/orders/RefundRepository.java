package com.winemall.order.orders;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.order.orders.core.refunds.ReturnedMoney;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Stored refunds. These methods read and lease them without locking their orders.
public interface RefundRepository extends OrderChildRepository<Refund> {

    /// Adds entries to the ledger, in the transaction that stores their refunds or disputes.
    void addLedgerEntries(List<ReturnedMoney> entries);

    Optional<Refund> find(UUID id);

    /// Makes an order's refunds due now, if their state may have changed at the provider.
    void pollNow(OrderId order, Instant now);

    /// Leases refunds that are due, skipping those that another transaction has locked.
    List<Refund> lease(Instant now, Instant until, int max);

    /// Lists the refunds that customers still wait for, the oldest first.
    ///
    /// @param state the state filter, or null for all states
    List<Refund> open(@Nullable RefundState state, long offset, int size);

    long countOpen(@Nullable RefundState state);

    /// Counts the open refunds by their state.
    List<OpenRefunds> countOpenByState();

    /// @param oldest the earliest time at which one of them got this state
    record OpenRefunds(RefundState state, long refunds, Instant oldest) {}
}
