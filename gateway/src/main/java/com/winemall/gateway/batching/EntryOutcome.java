package com.winemall.gateway.batching;

import com.winemall.gateway.server.GatewayProblem;
import com.winemall.gateway.server.ProblemWriter;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The result of one attempt to send an entry that has waited in the queue.
sealed interface EntryOutcome {

    /// The service has decided.
    record Decided(EntryResponse response) implements EntryOutcome {}

    /// The entry has its place, and the service responds after the commit.
    record Pending() implements EntryOutcome {}

    /// The gateway itself rejects the entry.
    ///
    /// @param retryAfter the retry delay; null if retrying cannot help
    record Rejected(GatewayProblem problem, String detail, @Nullable Duration retryAfter)
            implements EntryOutcome {}

    /// The gateway sheds the entry, because its queue is full or it has waited too long for its
    /// turn.
    record Shed() implements EntryOutcome {}

    /// The entry is retried after this delay.
    record Retry(Duration after, Wait waitsFor) implements EntryOutcome {}

    /// What an undecided entry is waiting for.
    enum Wait {
        /// Its turn in the waiting room, or a write or a rebuild in progress. It keeps its place.
        QUEUE,
        /// The opening. Its lot is stored, so it requests the result as a new arrival.
        OPENING,
        /// The draw of a lottery, for which this or another gateway may still hold entries. No
        /// later entry may overtake it.
        DRAW,
        /// A batch of the side queue, because the order of arrival does not matter for this entry.
        SIDE_BATCH
    }

    static Rejected tooMany(Duration retryAfter) {
        return new Rejected(GatewayProblem.TOO_MANY_REQUESTS, "Try again later", retryAfter);
    }

    static Rejected unavailable() {
        return new Rejected(
                GatewayProblem.SERVICE_UNAVAILABLE,
                "Try again in a few seconds",
                ProblemWriter.RETRY_AFTER);
    }
}
