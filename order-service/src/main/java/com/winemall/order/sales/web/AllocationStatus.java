package com.winemall.order.sales.web;

import com.winemall.order.sales.core.sale.Sale;

/// The status of an allocation, as the HTTP API names it.
public enum AllocationStatus {
    /// Its units were requested from product-service.
    ALLOTTING,
    /// product-service has too few units. Those that it has are earmarked, and the allocation
    /// retries later.
    SHORT,
    /// The allocation has its units, but the offers have not been sent yet.
    SCHEDULED,
    /// The offers were sent.
    OPEN,
    /// The time to decide is over. Free units go to allocation requests, until all orders are paid
    /// or ended.
    GRANTING,
    /// The remaining units are kept until staff decide about them.
    KEPT,
    /// product-service is releasing the leftover units.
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
