package com.winemall.product.imports;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A background product import. Each row is counted in one of `waiting`, `created`, `changed`,
/// `unchanged`, `skipped` and `incomplete`.
///
/// @param id the import job ID
/// @param fileName the name of the file, if the request stated it
/// @param status the job status
/// @param waiting the number of rows not yet processed, including those left by a cancellation
/// @param created the number of products created
/// @param changed the number of products updated
/// @param unchanged the number of rows that changed nothing
/// @param skipped the number of rows skipped
/// @param incomplete the number of rows with missing fields, not yet completed or discarded
/// @param drafts the number of new products still held as drafts
/// @param undone the number of products deleted or restored by an undo
/// @param kept the number of products that could not be reverted
/// @param photos the number of photo URLs queued; downloads continue after `endedAt`
/// @param startedAt when the job started
/// @param endedAt when the job ended; absent while it is importing, publishing or undoing
record ImportJob(
        UUID id,
        @Nullable String fileName,
        Status status,
        int waiting,
        int created,
        int changed,
        int unchanged,
        int skipped,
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
