package com.winemall.gateway.batching;

import com.winemall.settings.installation.Watchdog;
import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;

/// A thread-safe FIFO queue that batches entries. One thread sends one batch at a time, and entries
/// that arrive meanwhile form the next. Batches are pipelined: the next does not wait for the
/// winners' commit (ADR 51).
///
/// The queue's *watermark* is the timestamp of its oldest undecided entry. The service draws a
/// lottery only when every gateway's watermark has passed the opening time (ADR 21).
final class EntryBatchQueue {

    private static final Logger log = LoggerFactory.getLogger(EntryBatchQueue.class);

    /// Backpressure: sending pauses while more batches than this are uncommitted, so a slow
    /// database makes entries wait here, in order.
    private static final int UNCOMMITTED_BATCHES_MAX = 8;

    /// Openings are nearly always at a full second, so the watermark is reported just after each.
    private static final long REPORT_EVERY_MILLIS = 1_000;

    /// The queue retries an entry for this long if its service cannot decide it yet.
    private static final Duration RETRY_WINDOW = Duration.ofSeconds(4);

    private final BlockingQueue<Waiting> queue = inArrivalOrder();

    /// Holds the allocation entries that the service defers. They may wait for a lock, and must not
    /// block a release or the watermark.
    private final BlockingQueue<Waiting> sideQueue = inArrivalOrder();

    /// All entries that are being checked, wait in the queue, are being sent or committed, or will
    /// be sent again, oldest first.
    private final SequencedSet<Waiting> undecided = new LinkedHashSet<>();

    /// The first sequence number of each batch whose commit is in flight.
    private final NavigableSet<Long> uncommitted = new ConcurrentSkipListSet<>();

    private final Semaphore commits = new Semaphore(UNCOMMITTED_BATCHES_MAX);

    private Disposable reporting = Disposables.disposed();
    private long lastSequence;

    private final Thread sender =
            Thread.ofPlatform()
                    .name("entries")
                    .daemon()
                    .uncaughtExceptionHandler(Watchdog::onThreadDeath)
                    .unstarted(() -> sendAll(queue, this::watermark));
    private final Thread sideSender =
            Thread.ofVirtual()
                    .name("side-entries")
                    .uncaughtExceptionHandler(Watchdog::onThreadDeath)
                    .unstarted(() -> sendAll(sideQueue, () -> null));
    private final ExecutorService responder =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().name("entry-responses").daemon().factory());
    private final PoolKind kind;
    private final EntryBatchClient batches;
    private final Clock clock;

    EntryBatchQueue(PoolKind kind, EntryBatchClient batches, Clock clock) {
        this.clock = clock;
        this.kind = kind;
        this.batches = batches;
    }

    private static BlockingQueue<Waiting> inArrivalOrder() {
        return new PriorityBlockingQueue<>(
                BatchPolicy.ENTRIES_MAX, Comparator.comparingLong(it -> it.sequence));
    }

    /// Assigns a timestamp and a sequence number. The caller must then call [Waiting#join] or
    /// complete the outcome.
    Waiting receive(Entry entry) {
        return receive(entry, new CompletableFuture<>());
    }

    /// This method is synchronized so that a later sequence number never gets an earlier time, and
    /// no watermark passes an entry that has its time already.
    private synchronized Waiting receive(Entry entry, CompletableFuture<EntryOutcome> outcome) {
        var waiting = new Waiting(++lastSequence, clock.instant(), entry, outcome);
        undecided.add(waiting);
        var _ = outcome.whenComplete((_, _) -> decided(waiting));
        return waiting;
    }

    private synchronized void decided(Waiting waiting) {
        undecided.remove(waiting);
    }

    private synchronized Instant watermark() {
        return undecided.isEmpty() ? clock.instant() : undecided.getFirst().arrivedAt();
    }

    void start() {
        sender.start();
        sideSender.start();
        reporting =
                Mono.defer(() ->
                                Mono.delay(
                                        Duration.ofMillis(
                                                REPORT_EVERY_MILLIS
                                                        - clock.millis() % REPORT_EVERY_MILLIS)))
                        .repeat()
                        .flatMap(_ -> report())
                        .subscribe();
    }

    private Mono<Void> report() {
        return Mono.defer(() -> batches.report(kind, watermark()))
                .doOnError(e -> log.debug("failed to report watermark; retrying", e))
                .onErrorComplete();
    }

    void stop() {
        reporting.dispose();
        sender.interrupt();
        sideSender.interrupt();
        responder.shutdown();
    }

    private void sendAll(BlockingQueue<Waiting> source, Supplier<@Nullable Instant> watermark) {
        var policy = new BatchPolicy();
        try {
            while (!Thread.currentThread().isInterrupted()) {
                send(nextBatch(source, policy), source, policy, watermark.get());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<Waiting> nextBatch(BlockingQueue<Waiting> source, BatchPolicy policy)
            throws InterruptedException {
        List<Waiting> batch = new ArrayList<>();
        int bytes = 0;
        // The entry goes back, because an older one may join the queue during the linger.
        source.add(source.take());
        policy.lingerDuringBurst(source::size);
        for (var next = source.poll(); next != null; next = source.poll()) {
            // An entry is cancelled when its client has disconnected, and is then not sent.
            if (!next.outcome().isCancelled()) {
                batch.add(next);
                bytes += next.entry().bytes();
            }
            if (policy.isFull(batch.size(), bytes)) {
                break;
            }
        }
        return batch;
    }

    private void send(
            List<Waiting> batch,
            BlockingQueue<Waiting> source,
            BatchPolicy policy,
            @Nullable Instant watermark) {
        try {
            int queued = source.size();
            var backlog = policy.listsBacklog() ? Backlog.behind(batch, source) : Backlog.NONE;
            var outcomes = batches.send(kind, batch, backlog, watermark);
            policy.onResponse(outcomes, queued);
            var pending = apply(batch, outcomes.immediate());
            applyToBacklog(backlog, source, outcomes);
            if (!pending.isEmpty()) {
                applyAfterCommit(pending, source, outcomes.afterCommit());
            }
            // The oldest entry still waits for a draw, so another gateway or instance has to go on
            // first.
            if (!batch.isEmpty()
                    && outcomes.immediate().getFirst()
                            instanceof EntryOutcome.Retry(var after, var waitsFor)
                    && waitsFor == EntryOutcome.Wait.DRAW) {
                LockSupport.parkNanos(after.toNanos());
            }
        } catch (RuntimeException | Error e) {
            fail(batch, source, e);
        }
    }

    private void applyToBacklog(
            Backlog backlog, BlockingQueue<Waiting> source, EntryBatchClient.Outcomes outcomes) {
        var indexes = outcomes.rejectedBacklog();
        if (indexes != null && !indexes.isEmpty()) {
            var items = indexes.stream().mapToObj(backlog.items()::get).toList();
            var rejected = items.stream().map(Backlog.Item::waiting).toList();
            apply(
                    rejected,
                    items.stream().map(it -> outcomes.immediate().get(it.sameAs())).toList());
            source.removeAll(new HashSet<>(rejected));
        }
    }

    /// Completes or retries the entries, and returns those awaiting their commit.
    private List<Waiting> apply(List<Waiting> batch, List<EntryOutcome> outcomes) {
        var next = outcomes.iterator();
        List<Waiting> pending = new ArrayList<>();
        List<Runnable> completions = new ArrayList<>();
        for (var waiting : batch) {
            switch (next.next()) {
                case EntryOutcome.Pending _ -> pending.add(waiting);
                case EntryOutcome.Retry(var after, var waitsFor) -> retry(waiting, after, waitsFor);
                case EntryOutcome outcome -> {
                    decided(waiting);
                    completions.add(() -> waiting.outcome().complete(outcome));
                }
            }
        }
        // Respond asynchronously, so that the next batch is not delayed.
        responder.execute(() -> completions.forEach(Runnable::run));
        return pending;
    }

    /// Blocks only if too many commits are in flight.
    private void applyAfterCommit(
            List<Waiting> pending,
            BlockingQueue<Waiting> source,
            Mono<List<EntryOutcome>> outcomes) {
        long sequence = pending.getFirst().sequence;
        uncommitted.add(sequence);
        outcomes.doOnTerminate(() -> uncommitted.remove(sequence))
                .doOnNext(it -> apply(pending, it))
                .doFinally(_ -> commits.release())
                .subscribe(null, e -> fail(pending, source, e));
        commits.acquireUninterruptibly();
    }

    private static void fail(List<Waiting> batch, BlockingQueue<Waiting> source, Throwable cause) {
        // The service is hanging, so fail all waiting entries fast. Otherwise each batch would wait
        // for its own timeout.
        if (Exceptions.unwrap(cause) instanceof TimeoutException) {
            source.drainTo(batch);
        }
        if (!(cause instanceof CallNotPermittedException)) {
            log.atWarn()
                    .addKeyValue("entries", batch.size())
                    .addKeyValue("reason", cause.toString())
                    .log("entry batch failed");
        }
        batch.forEach(waiting -> waiting.outcome().complete(EntryOutcome.unavailable()));
    }

    private void retry(Waiting waiting, Duration after, EntryOutcome.Wait waitsFor) {
        var later =
                CompletableFuture.delayedExecutor(
                        after.toMillis(), TimeUnit.MILLISECONDS, Runnable::run);
        switch (waitsFor) {
            case DRAW -> queue.add(waiting);
            case SIDE_BATCH -> {
                decided(waiting);
                sideQueue.add(waiting);
            }
            case OPENING -> {
                decided(waiting);
                later.execute(
                        () -> receive(waiting.entry(), waiting.outcome()).join(waiting.customer()));
            }
            case QUEUE -> {
                if (waiting.mayBeRetried()) {
                    later.execute(() -> queue.add(waiting));
                } else {
                    waiting.outcome().complete(new EntryOutcome.Shed());
                }
            }
        }
    }

    /// An entry from its arrival until its outcome.
    final class Waiting {

        private final long sequence;
        private final Instant arrivedAt;
        private final Entry entry;
        private final CompletableFuture<EntryOutcome> outcome;
        private @Nullable String customer;
        private @Nullable Long retryingSinceNanos;

        private Waiting(
                long sequence,
                Instant arrivedAt,
                Entry entry,
                CompletableFuture<EntryOutcome> outcome) {
            this.sequence = sequence;
            this.arrivedAt = arrivedAt;
            this.entry = entry;
            this.outcome = outcome;
        }

        Instant arrivedAt() {
            return arrivedAt;
        }

        Entry entry() {
            return entry;
        }

        CompletableFuture<EntryOutcome> outcome() {
            return outcome;
        }

        /// Returns the customer's id, which is known once the entry has joined the queue.
        String customer() {
            return Objects.requireNonNull(customer);
        }

        boolean isAfter(Waiting other) {
            return sequence > other.sequence;
        }

        /// Takes its place in the queue.
        ///
        /// @param customerId the subject of the entry's verified JWT
        void join(String customerId) {
            customer = customerId;
            queue.add(this);
        }

        /// The retry limit is suspended while an earlier entry is committing, because this one may
        /// be a duplicate that must get the same response.
        private boolean mayBeRetried() {
            long now = System.nanoTime();
            if (retryingSinceNanos == null || uncommitted.lower(sequence) != null) {
                retryingSinceNanos = now;
            }
            return now - retryingSinceNanos <= RETRY_WINDOW.toNanos();
        }
    }
}
