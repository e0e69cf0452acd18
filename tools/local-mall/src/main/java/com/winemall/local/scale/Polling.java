package com.winemall.local.scale;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Waits for a condition in another process.
final class Polling {

    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private Polling() {}

    /// @throws IllegalStateException after the timeout
    static void until(String description, BooleanSupplier condition) {
        long startedAt = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - startedAt > TIMEOUT.toNanos()) {
                throw new IllegalStateException("Timed out waiting until " + description);
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }
}
