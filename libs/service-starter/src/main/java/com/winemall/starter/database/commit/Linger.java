package com.winemall.starter.database.commit;

import java.time.Duration;

/// The adaptive batching delay of a [GroupCommit]. A slow commit is a sign of a busy CPU or a busy
/// database, and one with many items is a sign of many callers. Larger batches relieve the former
/// and need the latter, so the pause grows with both (ADR 6).
///
/// @param min the wait after the first item of a batch has arrived
/// @param max the longest pause after a commit
/// @param factor the pause for each item after the first, as a multiple of the commit's time
public record Linger(Duration min, Duration max, int factor) {

    /// Returns a wait that does not grow.
    public static Linger fixed(Duration time) {
        return new Linger(time, time, 1);
    }

    /// Returns the pause between a commit and the next one. There is none after a single item,
    /// because a lone caller has no others to wait for.
    Duration pauseAfter(int items, Duration commitTime) {
        var pause = commitTime.multipliedBy(factor * (items - 1L));
        return pause.compareTo(max) > 0 ? max : pause;
    }
}
