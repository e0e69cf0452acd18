package com.winemall.gateway.server;

import java.time.Duration;

/// The latest sample of a delay. It expires, so a service that is idle or down does not count as
/// overloaded.
///
/// Thread-safe.
public final class RecentDelay {

    private static final long LIFETIME_NANOS = Duration.ofSeconds(2).toNanos();

    private volatile Sample latest = new Sample(0, 0);

    /// @param startNanos the start time, from [System#nanoTime]
    public void recordSince(long startNanos) {
        latest = new Sample(startNanos, System.nanoTime());
    }

    /// Returns zero if there is no recent sample.
    public Duration get() {
        var sample = latest;
        return System.nanoTime() - sample.endNanos() > LIFETIME_NANOS
                ? Duration.ZERO
                : Duration.ofNanos(sample.endNanos() - sample.startNanos());
    }

    private record Sample(long startNanos, long endNanos) {}
}
