package com.winemall.order.sales.core.allocation;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A line of an allocation's log, which is only ever added to.
///
/// @param requestKey the idempotency key of the request that took a share
/// @param staff the name of the staff member who performed the action
public record AllocationLogEntry(
        Instant at,
        Action action,
        @Nullable CustomerId customerId,
        int quantity,
        @Nullable OrderId orderId,
        @Nullable String requestKey,
        @Nullable String staff) {

    public static AllocationLogEntry withoutOrder(
            Instant at,
            Action action,
            @Nullable CustomerId customerId,
            int quantity,
            @Nullable String staff) {
        return new AllocationLogEntry(at, action, customerId, quantity, null, null, staff);
    }

    public enum Action {
        ALLOTTED,
        /// A customer was put on the list, or got another quantity.
        LISTED,
        UNLISTED,
        OPENED,
        /// An order for a share.
        TAKEN,
        DECLINED,
        REQUESTED,
        REMINDED,
        /// With the units that were not taken.
        ENDED,
        /// An order for an allocation request.
        GRANTED,
        /// An order that staff placed for a customer.
        GRANTED_MANUALLY,
        RETURNED
    }
}
