package com.winemall.order.sales.core.sale;

/// The stages that every sale goes through. Whether an open release is paused or sold out is known
/// to its pool.
public enum SaleStatus {
    /// The sale is planned. Its units are earmarked, as far as there are any.
    SCHEDULED,
    /// The sale has requested its allotment from product-service.
    ALLOTTING,
    /// The sale has its units, and admits customers from `opensAt` until its end.
    OPEN,
    /// The sale admits no more customers. A release is still storing earlier admissions, or an
    /// allocation waits for units that it has requested.
    CLOSING,
    /// All admissions are orders. The sale keeps the rest of its units for its allocation requests,
    /// and while orders may still take or return some.
    SETTLED,
    /// The leftover units of an allocation wait for a decision of staff.
    KEPT,
    /// The sale has requested that product-service release its leftover units.
    RETURNING,
    CLOSED;

    /// Returns whether the sale has ended or was closed.
    public boolean isOver() {
        return compareTo(OPEN) > 0;
    }

    public boolean hasUnits() {
        return switch (this) {
            case OPEN, CLOSING, SETTLED, KEPT -> true;
            case SCHEDULED, ALLOTTING, RETURNING, CLOSED -> false;
        };
    }
}
