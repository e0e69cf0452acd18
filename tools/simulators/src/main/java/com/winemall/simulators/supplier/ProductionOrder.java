package com.winemall.simulators.supplier;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// @param reference the customer's own name for the order
/// @param delivered units that the customer has accepted
record ProductionOrder(
        UUID id,
        UUID productId,
        int quantity,
        @Nullable String reference,
        Status status,
        Instant acceptedAt,
        int delivered) {

    enum Status {
        ACCEPTED,
        DELIVERED
    }

    static ProductionOrder accepted(
            UUID productId, int quantity, @Nullable String reference, Instant at) {
        return new ProductionOrder(
                UUID.randomUUID(), productId, quantity, reference, Status.ACCEPTED, at, 0);
    }

    /// The next of several equal deliveries.
    Delivery next(int parts) {
        int size = Math.ceilDiv(quantity, parts);
        return new Delivery(id + "-" + delivered, productId, Math.min(size, quantity - delivered));
    }

    ProductionOrder with(Delivery accepted) {
        int units = delivered + accepted.quantity();
        return new ProductionOrder(
                id,
                productId,
                quantity,
                reference,
                units < quantity ? Status.ACCEPTED : Status.DELIVERED,
                acceptedAt,
                units);
    }

    /// @param deliveryId the same whenever this delivery is resent
    record Delivery(String deliveryId, UUID productId, int quantity) {}
}
