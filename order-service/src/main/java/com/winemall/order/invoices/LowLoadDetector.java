package com.winemall.order.invoices;

import java.time.Duration;
import java.time.Instant;

/// Detects whether the shop has CPU time to spare for documents. The rate at which orders change
/// shows a release on any instance, from its first entries to its last payments.
final class LowLoadDetector {

    /// An order that is placed and paid makes about ten changes.
    private static final long CHANGES_PER_SECOND_MAX = 30;

    private static final Duration SAMPLE = Duration.ofSeconds(1);
    private static final Duration COOLDOWN = Duration.ofSeconds(5);

    /// Load that lasts longer counts as normal.
    private static final Duration WAIT_MAX = Duration.ofMinutes(10);

    private Instant sampledAt = Instant.EPOCH;
    private long sampledChange;
    private Instant busySince = Instant.EPOCH;
    private Instant busyUntil = Instant.EPOCH;

    /// @param lastChange the number of the newest change of any order
    /// @param isPeakLoad whether this instance is under peak load from visitors who may not have
    ///   ordered yet
    boolean isAt(Instant now, long lastChange, boolean isPeakLoad) {
        boolean isBusy = isPeakLoad;
        var passed = Duration.between(sampledAt, now);
        if (passed.compareTo(SAMPLE) >= 0) {
            isBusy |= lastChange - sampledChange > CHANGES_PER_SECOND_MAX * passed.toSeconds();
            sampledAt = now;
            sampledChange = lastChange;
        }
        if (isBusy) {
            busySince = now.isBefore(busyUntil) ? busySince : now;
            busyUntil = now.plus(COOLDOWN);
        }
        return !now.isBefore(busyUntil) || now.isAfter(busySince.plus(WAIT_MAX));
    }
}
