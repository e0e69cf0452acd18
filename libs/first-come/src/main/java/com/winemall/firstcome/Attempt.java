package com.winemall.firstcome;

import java.time.Duration;

/// The result of one attempt to decide an arrival. An attempt waits only for the commit; for
/// anything else it returns [Again].
public sealed interface Attempt {

    record Decided(AdmissionResult result) implements Attempt {}

    /// The arrival has to be repeated.
    ///
    /// @param keepsPlace true if the arrival waits for its turn in the waiting room, or for a write
    ///   or a rebuild in progress. False if it takes part in a lottery that is about to be drawn.
    ///   It then asks for its result as a new arrival, behind the entries that have yet to join the
    ///   lottery.
    record Again(Duration after, boolean keepsPlace) implements Attempt {

        public Again(Duration after) {
            this(after, true);
        }
    }
}
