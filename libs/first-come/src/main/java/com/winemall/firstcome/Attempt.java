package com.winemall.firstcome;

import java.time.Duration;

/// What became of an arrival, without waiting for anything but the commit.
public sealed interface Attempt {

    record Decided(AdmissionResult result) implements Attempt {}

    /// The arrival has to be repeated.
    ///
    /// @param keepsPlace true if its turn in the waiting room is about to come, or if it depends on
    ///   a write or a rebuild in progress. False if it is in the lottery of an opening that is
    ///   about to come: it then asks for its result as a new arrival, behind those that are still
    ///   on their way to the lottery.
    record Again(Duration after, boolean keepsPlace) implements Attempt {

        public Again(Duration after) {
            this(after, true);
        }
    }
}
