package com.winemall.order.sales.core;

import com.winemall.contracts.CancelReason;
import com.winemall.order.orders.core.OrderStatus;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The order of a lot, with the units of that lot's wine.
///
/// @param reason absent until the order has ended
/// @param quantity in its line, which an ended order keeps
/// @param writtenOff units that have left the order, and are not for sale again
/// @param shopsFault units that have left it through no choice of the customer
/// @param givenUp units that were refunded at the customer's request
/// @param unitsKept that product-service has not taken back from it
public record WonOrder(
        OrderStatus status,
        @Nullable CancelReason reason,
        Instant placedAt,
        Instant updatedAt,
        int quantity,
        int writtenOff,
        int shopsFault,
        int givenUp,
        int unitsKept) {

    int held() {
        return status.isEnded() ? 0 : quantity;
    }

    /// Returns whether the units that the order has given up can go to another lot.
    boolean isSettled() {
        return unitsKept == held() + writtenOff;
    }
}
