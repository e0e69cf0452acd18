package com.winemall.product.replenishment;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReplenishmentId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A request for more of a product.
///
/// @param attempts calls made to the supplier
/// @param lastError of the last failed call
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
        /// The last call failed, or the supplier refused the order.
        FAILED
    }
}
