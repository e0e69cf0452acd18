package com.winemall.starter.database.commit;

import java.time.Duration;

/// The adaptive batching delay of a [GroupCommit]. Slow commits are a sign of a busy CPU or a busy
/// database. Larger batches relieve both, so the wait grows with the time that the last commit took
/// (ADR 6).
///
/// @param min the wait after the first item of a batch has arrived
/// @param max the longest pause after a slow commit
public record Linger(Duration min, Duration max) {

    private static final int PAUSE_PER_COMMIT_TIME = 6;

    /// Returns a wait that does not grow.
    public static Linger fixed(Duration time) {
        return new Linger(time, time);
    }

    /// Returns the pause between a commit and the next one. There is none after a single item,
    /// because a lone caller has no others to wait for.
    Duration pauseAfter(int items, Duration commitTime) {
        if (items == 1) {
            return Duration.ZERO;
        }
        var pause = commitTime.multipliedBy(PAUSE_PER_COMMIT_TIME);
        return pause.compareTo(max) > 0 ? max : pause;
    }
}
