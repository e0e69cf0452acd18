package com.winemall.firstcome.reconciliation;

import com.winemall.firstcome.admission.DirtyPoolQueue;
import com.winemall.firstcome.pool.FirstComeLimits;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.postgres.JdbcPoolRepository;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.firstcome.rows.PoolRow;
import com.winemall.starter.Worker;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The reconciliation loop: reconciles dirty pools immediately, and all pools periodically. An idle
/// pool costs one read of Redis.
public class PoolReconciliationJob extends Worker {

    private static final Logger log = LoggerFactory.getLogger(PoolReconciliationJob.class);

    private final DirtyPoolQueue dirtyPools;
    private final JdbcPoolRepository poolRepository;
    private final JdbcAdmissionRepository admissions;
    private final PoolScriptClient scripts;
    private final PoolReconciler reconciler;
    private final PoolService pools;
    private final ConsistencyMonitor monitor;
    private final Clock clock;
    private final Duration interval;

    public PoolReconciliationJob(
            DirtyPoolQueue dirtyPools,
            JdbcPoolRepository poolRepository,
            JdbcAdmissionRepository admissions,
            PoolScriptClient scripts,
            PoolReconciler reconciler,
            PoolService pools,
            ConsistencyMonitor monitor,
            Clock clock,
            FirstComeLimits limits) {
        super("reconcile-pools");
        this.dirtyPools = dirtyPools;
        this.poolRepository = poolRepository;
        this.admissions = admissions;
        this.scripts = scripts;
        this.reconciler = reconciler;
        this.pools = pools;
        this.monitor = monitor;
        this.clock = clock;
        this.interval = limits.reconcileInterval();
    }

    /// Starts after the group commits that it uses, and stops before them.
    @Override
    public int getPhase() {
        return 2;
    }

    /// The loop is timed with `nanoTime`. If it used the wall clock and that was set back, the next
    /// run and a shutdown would both be delayed by the same amount.
    @Override
    protected void work() throws InterruptedException {
        long nextRun = System.nanoTime();
        while (isRunning()) {
            try {
                var untilNextRun = Duration.ofNanos(nextRun - System.nanoTime());
                dirtyPools
                        .take(untilNextRun)
                        .forEach(poolId -> logFailure(poolId, () -> reconciler.reconcile(poolId)));
                if (System.nanoTime() - nextRun >= 0) {
                    nextRun = System.nanoTime() + interval.toNanos();
                    reconcileAll();
                }
            } catch (RuntimeException e) {
                log.atWarn().setCause(e).log("reconciliation loop failed; will retry");
            }
        }
    }

    private void reconcileAll() {
        Set<UUID> unsynced = new HashSet<>(admissions.poolsWithUnsynced());
        var unsettled = poolRepository.unsettled();
        unsettled.stream()
                .filter(this::isToBeClosed)
                .forEach(pool -> pools.closeIfOver(pool.poolId(), clock.instant()));
        var inRedis = scripts.readAll(unsettled.stream().map(PoolRow::poolId).toList());
        monitor.compare(unsettled, inRedis, unsynced);
        for (var pool : unsettled) {
            var id = pool.poolId();
            boolean isUnsynced = unsynced.remove(id);
            var redisPool = inRedis.get(id);
            logFailure(
                    id,
                    () -> {
                        if (redisPool == null) {
                            reconciler.reconcile(id);
                        } else {
                            reconciler.reconcile(pool, redisPool, isUnsynced);
                        }
                    });
        }
        // Admissions may also end after their pool is settled.
        unsynced.forEach(poolId -> logFailure(poolId, () -> reconciler.reconcile(poolId)));
    }

    private boolean isToBeClosed(PoolRow pool) {
        return pool.closesAt() != null
                && !pool.isOver()
                && !clock.instant().isBefore(pool.closesAt());
    }

    /// A failure must not keep the other pools from being reconciled.
    private static void logFailure(UUID poolId, Runnable reconciliation) {
        try {
            reconciliation.run();
        } catch (RuntimeException e) {
            log.atWarn()
                    .addKeyValue("pool", poolId)
                    .setCause(e)
                    .log("pool reconciliation failed; will retry");
        }
    }
}
