package com.winemall.order.sales.allocation;

/// The state of an allocation.
public enum AllocationStatus {
    /// Its units were requested from product-service.
    ALLOTTING,
    /// There were too few units. It has them earmarked, and asks again later.
    SHORT,
    /// It has its units. Customers know nothing yet.
    SCHEDULED,
    /// The offers were sent.
    OPEN,
    /// The time to decide is over. Free units go to wishes, until all orders are paid or ended.
    GRANTING,
    /// The rest waits for staff.
    KEPT,
    /// product-service was asked to take back the rest.
    RETURNING,
    CLOSED;

    /// Whether the time to decide is over.
    public boolean isOver() {
        return compareTo(OPEN) > 0;
    }

    boolean hasUnits() {
        return this == SCHEDULED || this == OPEN || this == GRANTING || this == KEPT;
    }
}
