package com.winemall.order.backoffice.customer;

import com.winemall.contracts.SaleId;
import com.winemall.order.orders.web.OrderView;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What one customer did in an offer, and what came of it.
///
/// @param quantity the units of all wines of the offer
/// @param calledOff the merchant's message, if the sale was cancelled
/// @param attempts oldest first; without those that became an order
/// @param orders oldest first
/// @param share absent unless it is an allocation
/// @param wished units beyond the limit or the share
/// @param granted how many of the requested units were granted; their orders are included in
///   `orders`
/// @param isOver whether the sale no longer sells or grants units automatically
record Participation(
        SaleId eventId,
        String name,
        int quantity,
        Instant opensAt,
        Instant endsAt,
        boolean isOver,
        @Nullable String calledOff,
        List<Attempt> attempts,
        List<OrderView> orders,
        @Nullable OfferedShare share,
        int wished,
        int granted) {

    /// @param position the customer's position on the waitlist now, or at the time when the
    ///   waitlist ended without serving the customer
    /// @param lastSoldAt for `SOLD_OUT`: when the last unit before this attempt was taken
    record Attempt(
            Result result, Instant at, @Nullable Integer position, @Nullable Instant lastSoldAt) {}

    enum Result {
        WAITING,
        /// The customer left the waitlist.
        LEFT,
        /// The customer got no units, because the waitlist ended, or too few units could still
        /// become free.
        NOT_SERVED,
        SOLD_OUT,
        ALREADY_ENTERED,
        INELIGIBLE,
        EVENT_NOT_OPEN,
        EVENT_CLOSED,
        /// The customer has a lot in a ballot. What it has won is among the orders.
        LOT_ENTERED,
        LOT_WITHDRAWN,
        LOT_EXCLUDED
    }

    /// @param removed whether staff took the customer off the list
    record OfferedShare(int quantity, boolean declined, boolean removed) {}
}
