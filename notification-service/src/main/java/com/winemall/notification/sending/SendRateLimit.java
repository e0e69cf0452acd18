package com.winemall.notification.sending;

import java.time.Duration;

/// A rate limit with even spacing: each mail has a time slot, and slots are assigned ahead of time,
/// so that one claim serves many mails. An unused slot is lost; no burst follows.
///
/// @param ahead how far ahead slots are assigned
record SendRateLimit(double perSecond, Duration ahead) {

    /// How many slots can be assigned now.
    ///
    /// @param untilNext the time until the first unassigned slot
    int slots(Duration untilNext) {
        if (untilNext.compareTo(ahead) >= 0) {
            return 0;
        }
        return Math.max(1, (int) (ahead.minus(untilNext).toNanos() / (double) intervalNanos()));
    }

    /// The time that this many slots take.
    Duration length(int slots) {
        return Duration.ofNanos(intervalNanos() * slots);
    }

    private long intervalNanos() {
        return Math.round(1e9 / perSecond);
    }
}
