package com.winemall.starter.settings;

import java.time.Clock;
import java.time.Instant;

/// Knows when a gateway that could serve customers last polled this instance for the settings. Each
/// gateway polls every second, however few visitors it has. Thread-safe.
public final class GatewayPresence {

    private final Clock clock;
    private volatile Instant lastSeenAt = Instant.EPOCH;

    GatewayPresence(Clock clock) {
        this.clock = clock;
    }

    public void seen() {
        lastSeenAt = clock.instant();
    }

    public Instant lastSeenAt() {
        return lastSeenAt;
    }
}
