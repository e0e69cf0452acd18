package com.winemall.starter.deadletter;

import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.annotation.Scheduled;

/// Deletes the dead letters that were redriven or discarded long ago. A waiting one is never
/// deleted.
class DeadLetterRetention {

    /// This is three times as long as the dead-letter topics keep their records in production, so a
    /// deleted dead letter cannot be collected again.
    private static final Duration KEPT_FOR = Duration.ofDays(90);

    private static final int BATCH_MAX = 500;

    private final DeadLetterTable table;
    private final Clock clock;

    DeadLetterRetention(DeadLetterTable table, Clock clock) {
        this.table = table;
        this.clock = clock;
    }

    @Scheduled(fixedDelay = 60, initialDelay = 10, timeUnit = TimeUnit.MINUTES)
    void deleteOld() {
        var before = clock.instant().minus(KEPT_FOR);
        int deleted;
        do {
            deleted = table.deleteSettled(before, BATCH_MAX);
        } while (deleted == BATCH_MAX);
    }
}
