package com.winemall.starter.messaging.outbox;

import java.time.Duration;

/// Detects a traffic spike on this instance. During a spike, messages that only trigger emails are
/// deferred ([Outbox#addAfterSpike]), which leaves the CPU to customers who are waiting for a
/// response or to pay. Saga messages are never deferred. This class is thread-safe.
public final class TrafficSpikeDetector {

    /// The number of concurrent entries or admissions that counts as a spike.
    private static final int THRESHOLD = 16;

    /// The longest that anything waits for the end of a spike.
    static final Duration DELAY_MAX = Duration.ofSeconds(45);

    private long beginNanos = System.nanoTime();
    private long endNanos = beginNanos;

    /// Starts or extends a spike if enough customers are being served concurrently.
    ///
    /// @param duration the duration of the spike unless it is extended
    public synchronized void observe(long customers, Duration duration) {
        long now = System.nanoTime();
        if (customers >= THRESHOLD) {
            beginNanos = now - endNanos < 0 ? beginNanos : now;
            endNanos = now + duration.toNanos();
        }
    }

    /// A spike that lasts longer than [#DELAY_MAX] counts as normal load.
    public synchronized boolean isActive() {
        long now = System.nanoTime();
        return now - endNanos < 0 && now - beginNanos < DELAY_MAX.toNanos();
    }
}
