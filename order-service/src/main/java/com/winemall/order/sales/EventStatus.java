package com.winemall.order.sales;

/// The state of a sale event. Whether an open one is paused or sold out is known to its pool.
public enum EventStatus {
    /// Its units are earmarked, as far as there are any.
    SCHEDULED,
    /// Its allotment was requested from product-service.
    ALLOTTING,
    /// It has its units and admits customers from `opensAt`.
    OPEN,
    /// It admits no more customers; earlier admissions are still being stored.
    CLOSING,
    /// All its orders are placed. It keeps its units while the saga may reserve some for one of
    /// them, and for its [Leftovers].
    SETTLED,
    /// product-service was asked to take back the rest.
    RETURNING,
    CLOSED;

    /// Whether it has ended or was closed.
    public boolean isOver() {
        return switch (this) {
            case SCHEDULED, ALLOTTING, OPEN -> false;
            case CLOSING, SETTLED, RETURNING, CLOSED -> true;
        };
    }
}
