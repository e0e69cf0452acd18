package com.winemall.order.sales;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The merchant has called a sale event off.
///
/// @param message the merchant's words to the customers
/// @param toldUntil id of the last customer who was told
/// @param told number of customers
/// @param dueAt of the next step; absent once it is finished
public record CallOff(
        EventId eventId,
        String message,
        Instant requestedAt,
        @Nullable UUID toldUntil,
        int told,
        @Nullable Instant dueAt) {

    /// @param customers told in this step
    CallOff after(List<CustomerId> customers, @Nullable Instant next) {
        var last = customers.isEmpty() ? toldUntil : customers.getLast().value();
        return new CallOff(eventId, message, requestedAt, last, told + customers.size(), next);
    }
}
