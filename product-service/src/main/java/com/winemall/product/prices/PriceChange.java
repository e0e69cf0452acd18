package com.winemall.product.prices;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A bulk price change.
///
/// @param id the price change ID
/// @param status the price change status
/// @param rule the pricing rule
/// @param changed the number of prices changed, or that a preview would change
/// @param skipped the number of products skipped
/// @param undone the number of prices restored by an undo
/// @param kept the number of prices that an undo could not restore
/// @param createdAt the creation time
/// @param createdBy the staff member who created the preview
/// @param appliedAt when the change was applied
/// @param appliedBy the staff member who applied it
/// @param undoneAt when the change was undone
/// @param undoneBy the staff member who undid it
record PriceChange(
        UUID id,
        Status status,
        PriceRule rule,
        int changed,
        int skipped,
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
