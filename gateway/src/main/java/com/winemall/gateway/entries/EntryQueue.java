package com.winemall.gateway.entries;

import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Queues entries in the order of their arrival. One thread sends them, one batch at a time. The
/// entries that arrive while a batch is being sent form the next batch.
final class EntryQueue {

    private static final Logger log = LoggerFactory.getLogger(EntryQueue.class);

    /// Batches are limited because Redis does nothing else while it decides one.
    private static final int BATCH_MAX = 500;

    /// A batch can exceed this size by one entry. Even then it is within the services' limit for
    /// request bodies.
    private static final int BATCH_BYTES_MAX = 230 * 1024;

    private static final int WAITING_MAX = 30_000;

    /// The first entry after a pause waits this long for others. If it is the first of a crowd,
    /// they share a batch and a commit.
    private static final Duration LINGER = Duration.ofMillis(50);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /// The queue keeps resending an entry for this long if its service cannot decide it yet.
    private static final Duration REPEATED_FOR = Duration.ofSeconds(4);

    private final BlockingQueue<Waiting> queue =
            new PriorityBlockingQueue<>(BATCH_MAX, Comparator.comparingLong(Waiting::place));
    private long places;
    private final Thread sender =
            Thread.ofPlatform().name("entries").daemon().unstarted(this::sendAll);
    private final PoolKind kind;
    private final EntryBatches batches;
    private final Clock clock;

    EntryQueue(PoolKind kind, EntryBatches batches, Clock clock) {
        this.clock = clock;
        this.kind = kind;
        this.batches = batches;
    }

    /// @param entry empty if the request cannot be sent in a batch
    CompletableFuture<Outcome> add(Sender from, Optional<Entry> entry) {
        if (queue.size() >= WAITING_MAX) {
            return CompletableFuture.completedFuture(Outcome.unavailable());
        }
        var outcome = new CompletableFuture<Outcome>();
        arrive(from, entry, null, outcome);
        return outcome;
    }

    /// This method is synchronized so that a later place in the queue never gets an earlier arrival
    /// time.
    private synchronized void arrive(
            Sender from,
            Optional<Entry> entry,
            @Nullable Long repeatedSinceNanos,
            CompletableFuture<Outcome> outcome) {
        queue.add(new Waiting(++places, clock.instant(), from, entry, repeatedSinceNanos, outcome));
    }

    void start() {
        sender.start();
    }

    void stop() {
        sender.interrupt();
    }

    private void sendAll() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                send(nextBatch());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private List<Waiting> nextBatch() throws InterruptedException {
        List<Waiting> batch = new ArrayList<>();
        int bytes = 0;
        for (var next = first(); next != null; next = queue.poll()) {
            // An entry is cancelled when its client has disconnected, and is then not sent.
            if (!next.outcome().isCancelled()) {
                batch.add(next);
                bytes += next.entry().map(Entry::bytes).orElse(0);
            }
            if (batch.size() == BATCH_MAX || bytes > BATCH_BYTES_MAX) {
                break;
            }
        }
        return batch;
    }

    private Waiting first() throws InterruptedException {
        var first = queue.poll(PAUSE.toMillis(), TimeUnit.MILLISECONDS);
        if (first == null) {
            first = queue.take();
            LockSupport.parkNanos(LINGER.toNanos());
        }
        return first;
    }

    private void send(List<Waiting> batch) {
        try {
            var outcomes = batches.send(kind, batch).iterator();
            batch.forEach(waiting -> finish(waiting, outcomes.next()));
        } catch (RuntimeException | Error e) {
            // The service hangs, so all waiting entries fail now. Otherwise each further batch
            // would wait for its own timeout.
            if (e.getCause() instanceof TimeoutException) {
                queue.drainTo(batch);
            }
            if (!(e instanceof CallNotPermittedException)) {
                log.atWarn()
                        .addKeyValue("entries", batch.size())
                        .addKeyValue("reason", e.toString())
                        .log("no response to entries");
            }
            batch.forEach(waiting -> waiting.outcome().complete(Outcome.unavailable()));
        }
    }

    private void finish(Waiting waiting, Outcome outcome) {
        if (!(outcome instanceof Outcome.Again(var after, var keepsPlace))) {
            waiting.outcome().complete(outcome);
            return;
        }
        long now = System.nanoTime();
        long since = Objects.requireNonNullElse(waiting.repeatedSinceNanos(), now);
        if (keepsPlace && now - since > REPEATED_FOR.toNanos()) {
            waiting.outcome().complete(Outcome.unavailable());
        } else {
            CompletableFuture.delayedExecutor(
                            after.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> {
                        if (keepsPlace) {
                            queue.add(waiting.repeated(since));
                        } else {
                            arrive(
                                    waiting.from(),
                                    waiting.entry(),
                                    System.nanoTime(),
                                    waiting.outcome());
                        }
                    });
        }
    }

    /// @param repeatedSinceNanos null while the entry has not been sent
    record Waiting(
            long place,
            Instant arrivedAt,
            Sender from,
            Optional<Entry> entry,
            @Nullable Long repeatedSinceNanos,
            CompletableFuture<Outcome> outcome) {

        Waiting repeated(long sinceNanos) {
            return new Waiting(place, arrivedAt, from, entry, sinceNanos, outcome);
        }
    }
}
