package com.winemall.starter.outbox;

import java.time.Duration;
import java.util.function.Supplier;

/// Whether this instance is busy with a crowd. Mails and the history of entries would take the
/// processors from customers who have no answer yet or cannot pay yet, so they wait until it is
/// over ([Outbox#addAfterRush]). Other messages, which start the sagas of the winners, wait only
/// while one batch of answers follows the other, and for [#HEAD_START] at most.
public final class Rush {

    /// So many entries or admissions at once are a crowd.
    private static final int CROWD = 16;

    /// The longest that anything waits for the end of a rush.
    static final Duration DELAY_MAX = Duration.ofSeconds(45);

    /// How long the answers to a crowd may go before all messages of the outbox.
    private static final Duration HEAD_START = Duration.ofSeconds(4);

    /// Longer than the gateway needs to send the next batch, and than a garbage collection.
    private static final Duration BETWEEN_BATCHES = Duration.ofMillis(250);

    /// After the last batch of answers, this leaves time for the sagas of the last winners.
    private static final Duration AFTER_ANSWERS = Duration.ofSeconds(5);

    private int batches;
    private long lullNanos = System.nanoTime();
    private long beginNanos = System.nanoTime();
    private long endNanos = beginNanos;

    /// Answers this many people together, which begins or prolongs a rush if they are a crowd.
    public <T> T answer(int people, Supplier<T> answering) {
        if (people < CROWD) {
            return answering.get();
        }
        count(1);
        try {
            return answering.get();
        } finally {
            count(-1);
        }
    }

    private synchronized void count(int change) {
        observe(CROWD, AFTER_ANSWERS);
        batches += change;
        lullNanos = System.nanoTime() + BETWEEN_BATCHES.toNanos();
    }

    /// Whether the answers to a crowd go before the messages of the outbox at the moment.
    synchronized boolean hasHeadStart() {
        long now = System.nanoTime();
        return (batches > 0 || now - lullNanos < 0) && now - beginNanos < HEAD_START.toNanos();
    }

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
