package com.winemall.order.fulfilment.withdrawal;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Bottles of an order that the customer gives back.
///
/// @param settledAt when they were refunded, or the request ended without that
record Withdrawal(
        UUID id,
        OrderId orderId,
        ProductId productId,
        String name,
        int quantity,
        Status status,
        Instant requestedAt,
        @Nullable Instant settledAt) {

    enum Status {
        /// Staff do not have the bottles yet.
        REQUESTED,
        REFUNDED,
        /// The customer keeps the bottles, or they could not be taken back.
        ENDED
    }
}
