package com.winemall.order.sales.web;

import com.winemall.order.sales.core.Sale;

/// The status of an allocation, as the HTTP API names it.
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

    public static AllocationStatus of(Sale allocation) {
        return switch (allocation.status()) {
            case SCHEDULED -> allocation.missing() > 0 ? SHORT : ALLOTTING;
            case ALLOTTING -> ALLOTTING;
            case OPEN -> allocation.offers().sentAt() == null ? SCHEDULED : OPEN;
            case CLOSING, SETTLED -> GRANTING;
            case KEPT -> KEPT;
            case RETURNING -> RETURNING;
            case CLOSED -> CLOSED;
        };
    }
}
