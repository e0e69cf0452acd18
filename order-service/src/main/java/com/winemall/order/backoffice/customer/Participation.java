package com.winemall.order.backoffice.customer;

import com.winemall.contracts.SaleId;
import com.winemall.order.orders.web.OrderView;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A customer's activity in a sale, and its outcome.
///
/// @param saleId the sale ID
/// @param name the sale name
/// @param quantity the total units in the sale, across all wines
/// @param opensAt when the sale opens
/// @param endsAt when the sale ends
/// @param isOver whether the sale has stopped selling and automatically granting units
/// @param cancellationMessage the merchant's cancellation message; present only after cancellation
/// @param attempts the entry attempts that did not result in an order, oldest first
/// @param orders the customer's orders in the sale, oldest first
/// @param share the customer's share; allocations only
/// @param requested the units requested beyond the purchase limit or share
/// @param granted the requested units that were granted; their orders are included in `orders`
@RecordBuilder
record Participation(
        SaleId saleId,
        String name,
        int quantity,
        Instant opensAt,
        Instant endsAt,
        boolean isOver,
        @Nullable String cancellationMessage,
        List<Attempt> attempts,
        List<OrderView> orders,
        @Nullable OfferedShare share,
        int requested,
        int granted)
        implements ParticipationBuilder.With {

    /// An entry attempt that did not result in an order.
    ///
    /// @param result the outcome. `LEFT` means that the customer left the waitlist, and
    ///   `NOT_SERVED` that the waitlist ended or too few units could become available
    /// @param at the time of the attempt
    /// @param position the current waitlist position, or the final position if the customer was not
    ///   served
    /// @param lastSoldAt when the last unit before this attempt was sold; `SOLD_OUT` only
    record Attempt(
            Result result, Instant at, @Nullable Integer position, @Nullable Instant lastSoldAt) {}

    enum Result {
        WAITLISTED,
        /// The customer left the waitlist.
        LEFT,
        /// The customer got no units, because the waitlist ended, or too few units could still
        /// become free.
        NOT_SERVED,
        SOLD_OUT,
        ALREADY_ENTERED,
        INELIGIBLE,
        SALE_NOT_OPEN,
        SALE_CLOSED,
        /// The customer has a lot in a ballot. What it has won is among the orders.
        LOT_ENTERED,
        LOT_WITHDRAWN,
        LOT_EXCLUDED
    }

    /// The allocation share offered to a customer.
    ///
    /// @param quantity the units offered
    /// @param declined whether the customer declined the offer
    /// @param removed whether staff removed the customer from the list
    record OfferedShare(int quantity, boolean declined, boolean removed) {}
}
