package com.winemall.product.prices;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A change of many prices, with the numbers of its lines.
///
/// @param changed the prices that a preview would change, or that were changed
/// @param leftOut the other wines
/// @param undone those of `changed` that have their former value again
/// @param kept those of `changed` that could not be undone
record PriceChange(
        UUID id,
        Status status,
        PriceRule rule,
        int changed,
        int leftOut,
        int undone,
        int kept,
        Instant createdAt,
        String createdBy,
        @Nullable Instant appliedAt,
        @Nullable String appliedBy,
        @Nullable Instant undoneAt,
        @Nullable String undoneBy) {

    enum Status {
        PREVIEW,
        APPLIED,
        UNDONE
    }
}
