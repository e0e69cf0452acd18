package com.winemall.starter.outbox;

import java.time.Duration;
import java.util.function.Supplier;

/// Tracks whether this instance is busy with a crowd. During a rush, messages for mails and for the
/// history of entries are held back ([Outbox#addAfterRush]), because handling them would take
/// processor time from customers who still wait for an answer or to pay. All other messages, and so
/// the sagas of the winners, wait only while the crowd is being answered, and for a few seconds at
/// most ([#answerFirst]).
public final class Rush {

    /// At least this many entries or admissions at once count as a crowd.
    private static final int CROWD = 16;

    /// The longest that anything waits for the end of a rush.
    static final Duration DELAY_MAX = Duration.ofSeconds(45);

    /// All messages wait at most this long for the answers to a crowd. It must be far shorter than
    /// the lease of the outbox.
    private static final Duration HEAD_START = Duration.ofSeconds(4);

    /// The crowd has its answers if no further batch follows within this time.
    private static final Duration GAP_BETWEEN_BATCHES = Duration.ofMillis(300);

    private long beginNanos = System.nanoTime();
    private long endNanos = beginNanos;
    private long nextBatchByNanos = beginNanos;
    private int batches;
    private boolean hasSeenCrowd;

    /// Begins or prolongs a rush if this many people are being served together.
    ///
    /// @param lasting how long the rush goes on if no other crowd follows
    public synchronized void observe(long people, Duration lasting) {
        long now = System.nanoTime();
        if (people >= CROWD) {
            beginNanos = now - endNanos < 0 ? beginNanos : now;
            endNanos = now + lasting.toNanos();
            hasSeenCrowd = true;
        }
    }

    /// Answers a batch of people. If they are a crowd, the outbox sends nothing meanwhile.
    public <T> T answerFirst(int people, Supplier<T> answers) {
        if (people < CROWD) {
            return answers.get();
        }
        countBatches(1);
        try {
            return answers.get();
        } finally {
            countBatches(-1);
        }
    }

    private synchronized void countBatches(int change) {
        batches += change;
        nextBatchByNanos = System.nanoTime() + GAP_BETWEEN_BATCHES.toNanos();
    }

    /// Whether a crowd is being answered, and its head start is not over.
    synchronized boolean hasHeadStart() {
        long now = System.nanoTime();
        return (batches > 0 || now - nextBatchByNanos < 0)
                && now - beginNanos < HEAD_START.toNanos();
    }

    /// Whether the last rush began less than this time ago. It may have ended since.
    public synchronized boolean beganWithin(Duration time) {
        return hasSeenCrowd && System.nanoTime() - beginNanos < time.toNanos();
    }

    /// A crowd that stays for longer than [#DELAY_MAX] is the shop's normal load, and no rush.
    public synchronized boolean isOn() {
        long now = System.nanoTime();
        return now - endNanos < 0 && now - beginNanos < DELAY_MAX.toNanos();
    }
}
