package com.winemall.order.sales.web;

import com.winemall.contracts.OrderId;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import org.jspecify.annotations.Nullable;

/// A customer's requests to one sale. A release handles them through its pool, an allocation
/// through its list, and a ballot through its entries. All methods throw a [ProblemException] if
/// the request is rejected.
public interface CustomerActionHandler {

    /// Returns the entry with the action `leave`.
    EntryView entryOf(Sale sale, Caller caller);

    /// Applies the checks of an entry to the most that its customer could request, and changes
    /// nothing.
    ///
    /// @param entry a validated entry, whose quantities are ignored
    void checkEntry(EnterSale entry);

    void leave(Sale sale, Caller caller);

    /// Withdraws from one wine of an offer, and keeps the others.
    default void leaveItem(Sale item, Caller caller) {
        throw ProblemException.invalid("productId", "must be absent for this kind of sale");
    }

    OwnAllocationRequest requestOf(Sale sale, Caller caller);

    void request(Sale sale, Caller caller, int quantity);

    void cancelRequest(Sale sale, Caller caller);

    /// The current customer's allocation request.
    ///
    /// @param quantity the number of units requested; 0 if there is no request
    /// @param granted the number of units granted, if any
    /// @param orderId the ID of the most recent order placed for the request
    /// @param actions what the caller can do now
    record OwnAllocationRequest(
            int quantity,
            @Nullable Integer granted,
            @Nullable OrderId orderId,
            RequestActions actions) {}
}
