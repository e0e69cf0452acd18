package com.winemall.starter.outbox;

import java.time.Duration;

/// Whether a crowd is waiting for answers of this instance. What follows from those answers would
/// take the processors from the people who have none yet, so it waits ([Outbox#addAfterRush]).
public final class Rush {

    /// The longest that a message waits for the end of a rush.
    public static final Duration DELAY_MAX = Duration.ofSeconds(45);

    /// Longer than a pause of the crowd or of this JVM: what was sent cannot be called back.
    private static final Duration OVER_AFTER = Duration.ofSeconds(3);

    private volatile long endNanos = System.nanoTime();

    /// Many people are waiting right now.
    public void goesOn() {
        endNanos = System.nanoTime() + OVER_AFTER.toNanos();
    }

    public boolean isOn() {
        return System.nanoTime() - endNanos < 0;
    }
}
