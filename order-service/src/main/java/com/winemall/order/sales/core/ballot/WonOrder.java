package com.winemall.order.sales.core.ballot;

import com.winemall.contracts.CancelReason;
import com.winemall.order.orders.core.order.OrderStatus;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The order of a lot, with the units of that lot's wine.
///
/// @param reason the cancellation reason; null until the order ends
/// @param quantity the line quantity, which an ended order retains
/// @param writtenOff the units removed from the order and not restocked
/// @param removedByShop the units removed through no choice of the customer
/// @param refundedOnRequest the units refunded at the customer's request
/// @param unitsKept the units that product-service has not released from the order
/// @param isStaffInvolved whether staff or an API key touched the order, its money or its
///   customer's account before the outcome (ADR 92)
/// @param outcomeAt when its payment started, or when it ended unpaid
/// @param payableUntil its last payment deadline
public record WonOrder(
        OrderStatus status,
        @Nullable CancelReason reason,
        Instant placedAt,
        Instant updatedAt,
        int quantity,
        int writtenOff,
        int removedByShop,
        int refundedOnRequest,
        int unitsKept,
        boolean isStaffInvolved,
        @Nullable Instant outcomeAt,
        @Nullable Instant payableUntil) {

    int held() {
        return status.isEnded() ? 0 : quantity;
    }

    /// Returns whether the units that the order has released can go to another lot.
    public boolean isSettled() {
        return unitsKept == held() + writtenOff;
    }
}
