package com.winemall.product.replenishment;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReplenishmentId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.spi.LoggingEventBuilder;

/// A replenishment request to the supplier.
///
/// @param id the replenishment ID
/// @param productId the product ID
/// @param quantity the number of units requested
/// @param status the replenishment status
/// @param attempts the number of requests sent to the supplier
/// @param lastError the error from the last failed attempt
/// @param createdAt the creation time
/// @param updatedAt the time of the last update
public record Replenishment(
        ReplenishmentId id,
        ProductId productId,
        int quantity,
        Status status,
        int attempts,
        @Nullable String lastError,
        Instant createdAt,
        Instant updatedAt) {

    public enum Status {
        /// The supplier has not accepted the order yet.
        OPEN,
        /// The supplier has accepted the order, and may have delivered a part of it.
        ORDERED,
        /// All of it was delivered.
        FULFILLED,
        /// The last attempt failed, or the supplier rejected the order.
        FAILED
    }

    LoggingEventBuilder identifyIn(LoggingEventBuilder entry) {
        return entry.addKeyValue("replenishmentId", id)
                .addKeyValue("productId", productId)
                .addKeyValue("attempt", attempts + 1);
    }
}
