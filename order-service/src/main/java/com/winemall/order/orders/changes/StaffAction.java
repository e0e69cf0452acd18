package com.winemall.order.orders.changes;

import com.winemall.order.orders.core.fulfilment.PackingStep;
import com.winemall.order.orders.core.order.OrderStatus;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// An audit log entry for an order change made by a staff member or an API key.
///
/// @param at when the change was made
/// @param by the name of the staff member or API key
/// @param subject the part of the order that changed
/// @param status the order status after the change
/// @param packing the packing step, if the change was one
/// @param refund the sum of the refunds that were issued or handled, in minor units of the shop's
///   currency
record StaffAction(
        Instant at,
        String by,
        Subject subject,
        OrderStatus status,
        @Nullable PackingStep packing,
        @Nullable Long refund) {

    /// What was changed. If a request changes several of these, the first one counts.
    enum Subject {
        STATUS,
        REFUND,
        WITHDRAWAL,
        PAYMENT,
        /// Anything else, such as the address, the packing or a deadline.
        DETAILS
    }
}
