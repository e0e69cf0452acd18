package com.winemall.notification.sending;

import java.time.Duration;

/// Exponential backoff with jitter between the attempts to send one email.
record Backoff(Duration min, Duration max, int attemptsMax) {

    /// @param attempts the number of attempts made so far, at least one
    /// @param jitter the jitter, from 0 to 1; 0 halves the delay
    Duration after(int attempts, double jitter) {
        long nanos = min.toNanos();
        for (int i = 1; i < attempts && nanos < max.toNanos(); i++) {
            nanos *= 2;
        }
        long half = Math.min(nanos, max.toNanos()) / 2;
        return Duration.ofNanos(half + Math.round(half * jitter));
    }
}
