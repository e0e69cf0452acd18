package com.winemall.starter.messaging.outbox;

import java.time.Duration;

/// Tracks whether this instance is busy with a crowd. During a rush, messages that only lead to
/// mails are held back ([Outbox#addAfterRush]), because handling them would take processor time
/// from customers who still wait for an answer or to pay. Sagas never wait for it.
public final class RushDetector {

    /// At least this many entries or admissions at once count as a crowd.
    private static final int CROWD = 16;

    /// The longest that anything waits for the end of a rush.
    static final Duration DELAY_MAX = Duration.ofSeconds(45);

    private long beginNanos = System.nanoTime();
    private long endNanos = beginNanos;

    /// Begins or prolongs a rush if this many people are being served together.
    ///
    /// @param lasting how long the rush goes on if no other crowd follows
    public synchronized void observe(long people, Duration lasting) {
        long now = System.nanoTime();
        if (people >= CROWD) {
            beginNanos = now - endNanos < 0 ? beginNanos : now;
            endNanos = now + lasting.toNanos();
        }
    }

    /// A crowd that stays for longer than [#DELAY_MAX] is the shop's normal load, and no rush.
    public synchronized boolean isOn() {
        long now = System.nanoTime();
        return now - endNanos < 0 && now - beginNanos < DELAY_MAX.toNanos();
    }
}
