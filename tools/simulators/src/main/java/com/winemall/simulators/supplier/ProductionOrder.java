package com.winemall.simulators.supplier;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// @param reference the customer's own name for the order
/// @param delivered units that the customer has accepted
@RecordBuilder
record ProductionOrder(
        UUID id,
        UUID productId,
        int quantity,
        @Nullable String reference,
        Status status,
        Instant acceptedAt,
        int delivered)
        implements ProductionOrderBuilder.With {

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
        return withDelivered(units)
                .withStatus(units < quantity ? Status.ACCEPTED : Status.DELIVERED);
    }

    /// @param deliveryId the same whenever this delivery is resent
    record Delivery(String deliveryId, UUID productId, int quantity) {}
}
