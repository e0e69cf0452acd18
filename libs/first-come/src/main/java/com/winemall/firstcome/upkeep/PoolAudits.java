package com.winemall.firstcome.upkeep;

import com.winemall.firstcome.pool.PoolRow;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.postgres.JdbcAdmissions;
import com.winemall.firstcome.postgres.JdbcPools;
import com.winemall.firstcome.redis.PoolScripts;
import com.winemall.firstcome.redis.RedisPool;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.springframework.transaction.support.TransactionOperations;

/// Compares the counts of a pool in Redis and in PostgreSQL.
public class PoolAudits {

    /// The reason with which a pool is paused if its counts differ.
    public static final String DRIFT = "DRIFT";

    private static final int READS_MAX = 10;

    private final JdbcPools pools;
    private final JdbcAdmissions admissions;
    private final PoolScripts scripts;
    private final TransactionOperations transaction;

    PoolAudits(
            JdbcPools pools,
            JdbcAdmissions admissions,
            PoolScripts scripts,
            TransactionOperations transaction) {
        this.pools = pools;
        this.admissions = admissions;
        this.scripts = scripts;
        this.transaction = transaction;
    }

    /// Counts all admissions of the pool.
    ///
    /// @return empty if there is no such pool
    /// @throws org.springframework.dao.DataAccessException if Redis or PostgreSQL does not answer
    public Optional<PoolAudit> audit(UUID poolId) {
        return whileUnchanged(
                poolId,
                pool -> {
                    var sums = admissions.sums(pool.poolId());
                    return inRedis -> audit(pool, sums, inRedis);
                },
                PoolAudit::drift);
    }

    /// Audits the pool while its row is locked. Without the lock, a large pool may change faster
    /// than its admissions can be counted.
    long driftWhileLocked(UUID poolId) {
        return transaction.execute(_ -> {
            pools.lock(List.of(poolId));
            return audit(poolId).map(PoolAudit::drift).orElse(0L);
        });
    }

    /// Compares Redis only with the row in `pool`, which is fast. Does not compare the queue, or
    /// the row with its admissions.
    public long driftFromRow(UUID poolId) {
        return whileUnchanged(
                        poolId,
                        pool -> {
                            long unsynced = admissions.unsyncedUnits(pool.poolId());
                            return inRedis -> driftFromRow(pool, unsynced, inRedis);
                        },
                        drift -> drift)
                .orElse(0L);
    }

    /// @param unsynced released units that Redis still counts as held or sold
    public static long driftFromRow(PoolRow pool, long unsynced, RedisPool inRedis) {
        long sum = inRedis.free() + inRedis.held() + inRedis.sold() + inRedis.withdrawn();
        long taken = inRedis.held() + inRedis.sold() - inRedis.unwritten();
        return Math.abs(inRedis.quantity() - sum)
                + Math.abs(taken - pool.taken() - unsynced)
                + Math.abs(pool.quantity() - inRedis.quantity());
    }

    /// Reads PostgreSQL between two reads of Redis, until nothing has changed in between. For a
    /// pool that always changes, the result with the smallest drift is returned.
    ///
    /// @param reading reads from PostgreSQL, and returns the comparison with Redis
    private <T> Optional<T> whileUnchanged(
            UUID poolId,
            Function<PoolRow, Function<RedisPool, T>> reading,
            ToLongFunction<T> driftOf) {
        Optional<T> best = Optional.empty();
        var before = scripts.read(poolId);
        for (int i = 0; i < READS_MAX; i++) {
            var pool = pools.find(poolId);
            if (pool.isEmpty()) {
                return Optional.empty();
            }
            var comparison = reading.apply(pool.get());
            var after = scripts.read(poolId);
            var result = comparison.apply(after);
            long drift = driftOf.applyAsLong(result);
            if (best.isEmpty() || drift < driftOf.applyAsLong(best.get())) {
                best = Optional.of(result);
            }
            if (drift == 0 || (before.equals(after) && i > 1)) {
                return Optional.of(result);
            }
            before = after;
        }
        return best;
    }

    private static PoolAudit audit(PoolRow pool, JdbcAdmissions.Sums sums, RedisPool inRedis) {
        var database = PoolAudit.Side.of(pool, sums);
        // A settled pool is not rebuilt, so its copy may be missing or behind after a failover.
        if (!inRedis.sameRun() && pool.state() == PoolState.SETTLED) {
            return new PoolAudit(
                    pool.poolId(), pool.quantity(), rowDrift(pool, sums), database, database);
        }
        // When a pool closes, its queue ends in Redis first.
        boolean isQueueUnchanged = inRedis.entries() == 0 && pool.state() != PoolState.CLOSED;
        long drift =
                driftFromRow(pool, sums.unsynced(), inRedis)
                        + rowDrift(pool, sums)
                        + (isQueueUnchanged ? Math.abs(inRedis.waiting() - sums.waiting()) : 0);
        var redis = PoolAudit.Side.of(inRedis);
        return new PoolAudit(pool.poolId(), pool.quantity(), drift, redis, database);
    }

    /// The difference between the row in `pool` and its admissions.
    private static long rowDrift(PoolRow pool, JdbcAdmissions.Sums sums) {
        return Math.abs(pool.taken() - sums.held() - sums.sold());
    }
}
