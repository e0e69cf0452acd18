package com.winemall.gateway.batching;

import java.time.Duration;
import java.util.function.IntSupplier;

/// Decides from the service's last response how large the next batch of a queue is, and whether it
/// lists its [Backlog]. It is not thread-safe: each sender thread has its own.
final class BatchPolicy {

    static final int ENTRIES_MAX = 1_300;

    /// Once a release is sold out, an entry costs far less in the backlog than in the batch.
    private static final int ENTRIES_WHEN_SOLD_OUT = 50;

    private static final Duration SOLD_OUT_PERIOD = Duration.ofSeconds(5);

    /// With one more entry and the backlog, a batch is still within the services' limit of 2 MB.
    private static final int BYTES_MAX = 1_100 * 1024;

    private static final Duration LINGER_STEP = Duration.ofMillis(25);

    /// Entries of other gateways can overtake a batch while it lingers.
    private static final Duration LINGER_MAX = Duration.ofMillis(250);

    /// Entries that arrive at least this fast are a burst.
    private static final int BURST_PER_STEP = 10;

    private boolean includesBacklog = true;
    private long soldOutUntilNanos = System.nanoTime();

    /// Lingers for a fuller batch during a burst. Otherwise the first few winners would be sent
    /// alone, and their sagas would take CPU from the entries still waiting.
    ///
    /// @param queued the supplier of the current queue length
    void lingerDuringBurst(IntSupplier queued) throws InterruptedException {
        long deadline = System.nanoTime() + LINGER_MAX.toNanos();
        int before = 0;
        while (queued.getAsInt() < entriesMax() && System.nanoTime() - deadline < 0) {
            Thread.sleep(LINGER_STEP);
            int now = queued.getAsInt();
            if (now - before < BURST_PER_STEP) {
                return;
            }
            before = now;
        }
    }

    boolean isFull(int entries, int bytes) {
        return entries >= entriesMax() || bytes > BYTES_MAX;
    }

    private int entriesMax() {
        return System.nanoTime() - soldOutUntilNanos < 0 ? ENTRIES_WHEN_SOLD_OUT : ENTRIES_MAX;
    }

    boolean listsBacklog() {
        return includesBacklog;
    }

    /// Batches shrink after a rejection, and stay small while bulk rejections clear most of the
    /// queue.
    ///
    /// @param queued the number of entries that were behind the batch when it was sent
    void onResponse(EntryBatchClient.Outcomes outcomes, int queued) {
        var rejected = outcomes.rejectedBacklog();
        includesBacklog = rejected != null;
        boolean isSoldOut =
                outcomes.isSoldOut() && rejected != null && 2 * rejected.cardinality() >= queued;
        soldOutUntilNanos = System.nanoTime() + (isSoldOut ? SOLD_OUT_PERIOD.toNanos() : 0);
    }
}
