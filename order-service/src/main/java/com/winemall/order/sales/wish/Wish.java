package com.winemall.order.sales.wish;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.OrderId;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A customer of a sale event would like more units than the event allows.
///
/// @param granted units that were granted; absent until then
/// @param orderId of the granted units
record Wish(
        UUID id,
        EventId eventId,
        CustomerId customerId,
        int quantity,
        Instant wishedAt,
        @Nullable Integer granted,
        @Nullable OrderId orderId) {

    Wish granted(int units, OrderId order) {
        return new Wish(id, eventId, customerId, quantity, wishedAt, units, order);
    }
}
