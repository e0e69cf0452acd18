package com.winemall.order.sales.release;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.starter.Outage;
import com.winemall.starter.Worker;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Adds rejections and waitlist positions to the [EntryHistoryRepository] in the background
/// (write-behind), with one statement for all that are queued. It retries while the database is
/// slow or down. No order depends on these rows: results that do not fit the queue are counted and
/// dropped.
@Component
class EntryHistoryWriter extends Worker {

    private static final Logger log = LoggerFactory.getLogger(EntryHistoryWriter.class);

    /// Results are collected for this long, because each commit costs as much as dozens of rows.
    private static final Duration LINGER = Duration.ofMillis(200);

    private static final int QUEUE_MAX = 100_000;
    private static final int BATCH_MAX = 10_000;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final EntryHistoryRepository history;
    private final BlockingQueue<EntryResult> queue = new ArrayBlockingQueue<>(QUEUE_MAX);
    private final LongAdder overflowed = new LongAdder();
    private final Counter dropped;

    EntryHistoryWriter(EntryHistoryRepository history, MeterRegistry meters) {
        super("entry-results");
        this.history = history;
        this.dropped =
                Counter.builder("winemall.entry.history.dropped")
                        .description("entry results that were not stored")
                        .register(meters);
        meters.gaugeCollectionSize("winemall.entry.history.waiting", List.of(), queue);
    }

    /// Queues a result without blocking. If the queue is full, the result is dropped.
    void add(SaleId release, CustomerId customer, EntryOutcome outcome, Instant at) {
        if (!queue.offer(EntryResult.withoutOrder(release, customer, outcome.name(), at))) {
            overflowed.increment();
        }
    }

    @Override
    protected void work() throws InterruptedException {
        List<EntryResult> batch = new ArrayList<>();
        while (isRunning() || !queue.isEmpty()) {
            try {
                var first = take(queue);
                if (first != null) {
                    batch.add(first);
                    if (isRunning() && queue.size() < BATCH_MAX) {
                        LockSupport.parkNanos(LINGER.toNanos());
                    }
                    queue.drainTo(batch, BATCH_MAX - 1);
                    store(batch);
                }
                drop(overflowed.sumThenReset(), "queue full");
            } finally {
                batch.clear();
            }
        }
    }

    private void store(List<EntryResult> batch) throws InterruptedException {
        var delays = Outage.backOff().start();
        while (true) {
            try {
                history.add(batch);
                return;
            } catch (RuntimeException e) {
                if (!isRunning() || !Outage.isTransient(e)) {
                    drop(batch.size(), e.toString());
                    return;
                }
                log.atWarn()
                        .addKeyValue("results", batch.size())
                        .addKeyValue("reason", e.toString())
                        .log("entry results not stored; will be retried");
                Thread.sleep(delays.nextBackOff());
            }
        }
    }

    private void drop(long count, String reason) {
        if (count > 0) {
            dropped.increment((double) count);
            log.atWarn()
                    .addKeyValue("results", count)
                    .addKeyValue("reason", reason)
                    .log("entry results dropped");
        }
    }

    /// Drops what is not stored within a few seconds.
    @Override
    public void stop() {
        if (!stopWithin(STOP_TIMEOUT)) {
            drop(queue.size(), "shutdown");
        }
    }

    /// With this phase, the worker starts before the web server takes requests, and stops after the
    /// server has responded to the last one.
    @Override
    public int getPhase() {
        return 1;
    }
}
