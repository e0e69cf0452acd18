package com.winemall.product.imports;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An import of a list of wines that runs in the background. Each row of the list counts in one of
/// the numbers from `waiting` to `incomplete`.
///
/// @param waiting rows that are still to be stored, or that were not stored before the cancellation
/// @param incomplete rows that lack something, and have not been completed or discarded yet
/// @param drafts new wines that were held back, and are still drafts
/// @param undone wines that were deleted again, or have their former values back
/// @param kept wines that could not be undone
/// @param photos addresses of photos that it has taken on; their downloads go on after `endedAt`
/// @param endedAt absent while the import is stored, published or undone
record ImportJob(
        UUID id,
        Status status,
        int waiting,
        int created,
        int changed,
        int unchanged,
        int leftOut,
        int incomplete,
        int drafts,
        int undone,
        int kept,
        int photos,
        Instant startedAt,
        @Nullable Instant endedAt) {

    enum Status {
        RUNNING,
        DONE,
        CANCELLED,
        PUBLISHING,
        UNDOING,
        UNDONE
    }
}
