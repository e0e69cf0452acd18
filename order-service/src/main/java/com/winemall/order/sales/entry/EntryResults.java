package com.winemall.order.sales.entry;

import com.winemall.contracts.Topics;
import com.winemall.contracts.order.EntryDecided;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.Worker;
import com.winemall.starter.messaging.MessagePublisher;
import com.winemall.starter.messaging.MessagesNotSent;
import com.winemall.starter.messaging.Outgoing;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Publishes the results of entries, admitted or refused, in batches from a queue. No order depends
/// on them: results that do not fit the queue, or that Kafka does not take, are counted and
/// dropped.
@Component
class EntryResults extends Worker {

    private static final Logger log = LoggerFactory.getLogger(EntryResults.class);

    /// Results are collected for this long, because each request to Kafka costs as much as dozens
    /// of results.
    private static final Duration LINGER = Duration.ofMillis(200);

    private static final int QUEUE_MAX = 50_000;
    private static final int BATCH_MAX = 1_000;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final MessagePublisher publisher;
    private final IdGenerator ids;
    private final BlockingQueue<EntryDecided> queue = new ArrayBlockingQueue<>(QUEUE_MAX);
    private final LongAdder overflowed = new LongAdder();
    private final Counter dropped;

    EntryResults(MessagePublisher publisher, IdGenerator ids, MeterRegistry meters) {
        super("entry-results");
        this.publisher = publisher;
        this.ids = ids;
        this.dropped =
                Counter.builder("winemall.event.results.dropped")
                        .description("entry results that were not sent")
                        .register(meters);
        meters.gaugeCollectionSize("winemall.event.results.waiting", List.of(), queue);
    }

    /// Queues a result without blocking. If the queue is full, the result is dropped.
    void publish(EntryDecided result) {
        if (!queue.offer(result)) {
            overflowed.increment();
        }
    }

    @Override
    protected void work() {
        List<EntryDecided> batch = new ArrayList<>();
        while (isRunning() || !queue.isEmpty()) {
            try {
                var first = take(queue);
                if (first != null) {
                    batch.add(first);
                    if (isRunning() && queue.size() < BATCH_MAX) {
                        LockSupport.parkNanos(LINGER.toNanos());
                    }
                    queue.drainTo(batch, BATCH_MAX - 1);
                    send(batch);
                }
                drop(overflowed.sumThenReset(), "queue full");
            } finally {
                batch.clear();
            }
        }
    }

    private void send(List<EntryDecided> batch) {
        try {
            publisher.sendAndAwait(
                    batch.stream()
                            .map(result ->
                                    Outgoing.to(
                                            Topics.ORDER_ENTRIES, ids.next().toString(), result))
                            .toList());
        } catch (MessagesNotSent e) {
            drop(batch.size(), e.getMessage());
        }
    }

    private void drop(long count, @Nullable String reason) {
        if (count > 0) {
            dropped.increment((double) count);
            log.atWarn()
                    .addKeyValue("results", count)
                    .addKeyValue("reason", reason)
                    .log("entry results dropped");
        }
    }

    /// Drops what is not sent within a few seconds.
    @Override
    public void stop() {
        if (!stopWithin(STOP_TIMEOUT)) {
            drop(queue.size(), "shutdown");
        }
    }

    /// With this phase, the worker starts before the web server takes requests, and stops after the
    /// server has answered the last one.
    @Override
    public int getPhase() {
        return 1;
    }
}
