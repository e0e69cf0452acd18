package com.winemall.product.imports;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An import of a list of wines that runs in the background. Each row of the list counts in one of
/// the five numbers.
///
/// @param waiting rows that are still to be stored, or that were not stored before the cancellation
record ImportJob(
        UUID id,
        Status status,
        int waiting,
        int created,
        int changed,
        int unchanged,
        int leftOut,
        Instant startedAt,
        @Nullable Instant endedAt) {

    enum Status {
        RUNNING,
        DONE,
        CANCELLED
    }
}
