package com.winemall.starter.database.commit;

import com.winemall.starter.Futures;
import com.winemall.starter.Outage;
import com.winemall.starter.Worker;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;

/// Commits the items of concurrent callers in one transaction (group commit). Items that arrive
/// during one commit form the next.
///
/// This class is thread-safe. A bounded queue provides backpressure, and a single thread runs the
/// transactions.
///
/// @param <T> the item type
/// @param <R> the result for one item, returned after the commit
public final class GroupCommit<T, R> extends Worker {

    private static final Logger log = LoggerFactory.getLogger(GroupCommit.class);

    /// The queue length that ends a pause early. Larger batches would save little more, and the
    /// gateway sends only 32 ordinary requests at a time, so no further ones might come.
    private static final int ENOUGH_ITEMS = 24;

    private final String name;
    private final TransactionOperations transaction;
    private final Function<List<T>, List<R>> work;
    private final int batchMax;
    private final Linger linger;
    private final BlockingQueue<PendingItem<T, R>> queue;

    /// Used by the committing thread only.
    private long pauseEndNanos = System.nanoTime();

    /// @param name the name of the committing thread
    /// @param work the function that processes a batch in one transaction and returns one result
    ///   per item, in order
    /// @param batchMax the maximum number of items per transaction
    /// @param linger how long a commit waits for more items
    /// @param queueMax the maximum number of waiting callers
    public GroupCommit(
            String name,
            TransactionOperations transaction,
            Function<List<T>, List<R>> work,
            int batchMax,
            Linger linger,
            int queueMax) {
        super(name);
        this.name = name;
        this.transaction = transaction;
        this.work = work;
        this.batchMax = batchMax;
        this.linger = linger;
        this.queue = new ArrayBlockingQueue<>(queueMax);
    }

    /// Blocks until the item is committed.
    ///
    /// @throws OverloadedException if too many callers are waiting; nothing was committed
    /// @throws RuntimeException thrown by the work for this item; nothing was committed
    public R commit(T item) {
        var pending = new PendingItem<T, R>(item, new CompletableFuture<>(), Context.current());
        if (!isRunning() || !queue.offer(pending)) {
            throw new OverloadedException(name);
        }
        // The thread may have ended between the two conditions above.
        if (!isRunning() && queue.remove(pending)) {
            throw new OverloadedException(name);
        }
        return Futures.join(pending.result());
    }

    /// Starts before the web server and stops after it.
    @Override
    public int getPhase() {
        return 1;
    }

    @Override
    protected void work() {
        List<PendingItem<T, R>> batch = new ArrayList<>();
        while (isRunning() || !queue.isEmpty()) {
            try {
                var first = take(queue);
                if (first == null) {
                    continue;
                }
                batch.add(first);
                awaitMoreItems();
                queue.drainTo(batch, batchMax - 1);
                long startNanos = System.nanoTime();
                commitTogether(batch);
                var elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
                pauseEndNanos =
                        System.nanoTime() + linger.pauseAfter(batch.size(), elapsed).toNanos();
            } finally {
                batch.clear();
            }
        }
    }

    /// Unless the batch is full, waits for the shortest linger, and then until the pause has ended.
    private void awaitMoreItems() {
        while (queue.size() < batchMax - 1) {
            LockSupport.parkNanos(linger.min().toNanos());
            if (System.nanoTime() - pauseEndNanos >= 0 || queue.size() >= ENOUGH_ITEMS) {
                return;
            }
        }
    }

    /// If a batch fails, each item is retried individually, so that an item with an error fails
    /// only its own caller. During an outage all fail at once: one by one they would each wait for
    /// the timeout.
    private void commitTogether(List<PendingItem<T, R>> batch) {
        try {
            complete(batch);
        } catch (RuntimeException | Error e) {
            if (batch.size() == 1 || Outage.isCauseOf(e)) {
                batch.forEach(pending -> pending.result().completeExceptionally(e));
                return;
            }
            log.atWarn()
                    .addKeyValue("items", batch.size())
                    .setCause(e)
                    .log("group commit failed; committing its items one by one");
            batch.forEach(pending -> commitTogether(List.of(pending)));
        }
    }

    private void complete(List<PendingItem<T, R>> batch) {
        List<T> items = batch.stream().map(PendingItem::item).toList();
        List<R> results;
        try (var _ = traceOf(batch).makeCurrent()) {
            results = transaction.execute(_ -> work.apply(items));
        }
        for (int i = 0; i < batch.size(); i++) {
            batch.get(i).result().complete(results.get(i));
        }
    }

    /// The database statements appear in the first sampled trace.
    private static <T, R> Context traceOf(List<PendingItem<T, R>> batch) {
        for (var pending : batch) {
            if (Span.fromContext(pending.trace()).getSpanContext().isSampled()) {
                return pending.trace();
            }
        }
        return Context.root();
    }

    private record PendingItem<T, R>(T item, CompletableFuture<R> result, Context trace) {}

    /// Thrown to shed load when too many callers are waiting.
    public static class OverloadedException extends RuntimeException {

        private static final long serialVersionUID = 1;

        OverloadedException(String name) {
            super("too many callers wait for " + name);
        }
    }
}
