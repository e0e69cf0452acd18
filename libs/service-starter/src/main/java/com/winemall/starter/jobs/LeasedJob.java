package com.winemall.starter.jobs;

import com.winemall.starter.database.commit.AfterCommit;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/// A polling job that calls an external system for each due row, under a lease.
///
/// The row is leased in a transaction and becomes due again when the lease expires. The call runs
/// after the commit, on a virtual thread outside any transaction, and stores its own result. Calls
/// run concurrently, up to a limit (bulkhead), so subclasses must be thread-safe.
///
/// Execution is at least once: a call is retried if its instance crashes, so the external system
/// must deduplicate it, for example by an idempotency key.
///
/// @param <T> the type of a leased row
public abstract class LeasedJob<T> implements PollingJob, SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(LeasedJob.class);

    private final String name;
    private final Duration lease;
    private final int callsMax;
    private final Clock clock;
    private final Semaphore permits;
    private final AtomicInteger leased = new AtomicInteger();

    private volatile @Nullable ExecutorService threads;

    /// @param callsMax the maximum number of concurrent calls
    /// @param lease the lease duration, which must exceed a call including all its timeouts
    protected LeasedJob(String name, int callsMax, Duration lease, Clock clock) {
        this.name = name;
        this.callsMax = callsMax;
        this.lease = lease;
        this.clock = clock;
        this.permits = new Semaphore(callsMax);
    }

    /// Leases rows that are due, in the current transaction; see [#handleDue]. A job that is not
    /// transactional commits its leases itself.
    ///
    /// @param until the lease expiry
    protected abstract List<T> lease(Instant now, Instant until, int max);

    /// Makes the call and stores its result: when the row is due again, if ever. If this throws,
    /// the row is due again when its lease expires.
    protected abstract void call(T row);

    /// Names a row in logs.
    protected abstract Object idOf(T row);

    /// Returns the expiry of a lease that starts now.
    public final Instant leaseEnd() {
        return clock.instant().plus(lease);
    }

    /// Makes the calls for these rows right after the commit, without waiting for the next
    /// interval. The current transaction must have leased the rows until [#leaseEnd].
    public final void callAfterCommit(Collection<T> rows) {
        var end = leaseEnd();
        AfterCommit.run(() -> callAll(rows, end));
    }

    private void callAll(Collection<T> rows, Instant leaseEnd) {
        var running = threads;
        if (running != null) {
            leased.addAndGet(rows.size());
            rows.forEach(row -> running.execute(() -> callOnce(row, leaseEnd)));
        }
    }

    /// Returns whether a call may still begin. A subclass whose leases have the database's time has
    /// to check them there instead.
    protected boolean mayCall(Instant leaseEnd) {
        return clock.instant().isBefore(leaseEnd);
    }

    private void callOnce(T row, Instant leaseEnd) {
        permits.acquireUninterruptibly();
        try {
            // If the lease ended while this call waited for a permit, another instance may have
            // leased the row, so the call is skipped.
            if (mayCall(leaseEnd)) {
                call(row);
            }
        } catch (RuntimeException e) {
            log.atError()
                    .addKeyValue("job", name)
                    .addKeyValue("id", idOf(row))
                    .setCause(e)
                    .log("leased job failed; retrying when its lease expires");
        } finally {
            permits.release();
            leased.decrementAndGet();
        }
    }

    @Override
    public final String jobName() {
        return name;
    }

    @Override
    public final int batchMax() {
        return callsMax;
    }

    @Override
    public final int handleDue(int max) {
        int free = threads == null ? 0 : max - leased.get();
        if (free <= 0) {
            return 0;
        }
        var now = clock.instant();
        var rows = lease(now, now.plus(lease), free);
        if (isTransactional()) {
            callAfterCommit(rows);
        } else {
            callAll(rows, now.plus(lease));
        }
        return rows.size();
    }

    @Override
    public final void start() {
        threads =
                Executors.newThreadPerTaskExecutor(
                        Thread.ofVirtual().name(name + "-", 0).factory());
    }

    /// Waits for in-flight calls, so that their results are stored.
    @Override
    public final void stop() {
        var stopped = Objects.requireNonNull(threads);
        threads = null;
        stopped.shutdown();
        try {
            if (!stopped.awaitTermination(lease.toMillis(), TimeUnit.MILLISECONDS)) {
                log.atWarn()
                        .addKeyValue("job", name)
                        .log("stopped with calls in flight; retrying when their leases expire");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public final boolean isRunning() {
        return threads != null;
    }

    /// Stops after the web server and the consumers. It stops before the group commits and the
    /// outbox, which calls in progress need to store their results.
    @Override
    public final int getPhase() {
        return 2;
    }
}
