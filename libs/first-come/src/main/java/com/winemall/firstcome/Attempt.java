package com.winemall.firstcome;

import java.time.Duration;

/// What became of an arrival, without waiting for anything but the commit.
public sealed interface Attempt {

    record Decided(AdmissionResult result) implements Attempt {}

    /// The arrival has to be repeated: its opening or its turn in the waiting room is about to
    /// come, or it depends on a write or a rebuild in progress.
    record Again(Duration after) implements Attempt {}
}
