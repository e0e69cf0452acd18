package com.winemall.firstcome.pool;

import java.time.Duration;

/// The result of one attempt to decide an arrival. An attempt waits only for the commit; for
/// anything else it returns [Retry].
public sealed interface AdmissionAttempt {

    record Decided(AdmissionResult result) implements AdmissionAttempt {}

    /// The arrival has to be retried after this time.
    record Retry(Duration after, Wait waitsFor) implements AdmissionAttempt {}

    enum Wait {
        /// Its turn in the entry queue, or a write or a rebuild in progress. The arrival keeps its
        /// time.
        QUEUE,
        /// The opening, which is at most a second away. The person has a lot, and requests its
        /// result as a new arrival.
        OPENING,
        /// The draw of an opening that came before the arrival. The arrival keeps its time, and
        /// later ones must not overtake it. The pool limits how long this takes.
        DRAW,
        /// A batch without a watermark, because the order of arrival does not matter for this
        /// entry.
        SIDE_BATCH
    }
}
