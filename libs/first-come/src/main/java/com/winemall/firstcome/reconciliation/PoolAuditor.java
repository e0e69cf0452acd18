package com.winemall.firstcome.reconciliation;

import com.winemall.firstcome.pool.ItemKey;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.postgres.JdbcPoolRepository;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.firstcome.redis.RedisPool;
import com.winemall.firstcome.rows.ItemRow;
import com.winemall.firstcome.rows.PoolRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.springframework.transaction.support.TransactionOperations;

/// Compares the counts of a pool in Redis and in PostgreSQL.
public class PoolAuditor {

    /// The reason with which a pool is paused if its counts differ.
    public static final String DRIFT = "DRIFT";

    private static final int READS_MAX = 10;

    private final JdbcPoolRepository pools;
    private final JdbcAdmissionRepository admissions;
    private final PoolScriptClient scripts;
    private final TransactionOperations transaction;

    PoolAuditor(
            JdbcPoolRepository pools,
            JdbcAdmissionRepository admissions,
            PoolScriptClient scripts,
            TransactionOperations transaction) {
        this.pools = pools;
        this.admissions = admissions;
        this.scripts = scripts;
        this.transaction = transaction;
    }

    /// Counts all admissions of an item.
    ///
    /// @return empty if no pool has this item
    /// @throws org.springframework.dao.DataAccessException if Redis or PostgreSQL does not respond
    public Optional<PoolAudit> audit(UUID itemId) {
        return pools.ofItem(itemId)
                .flatMap(found ->
                        whileUnchanged(
                                found.poolId(),
                                pool -> {
                                    var sums = admissions.sums(List.of(pool.poolId()));
                                    return inRedis ->
                                            audit(
                                                    pool,
                                                    pool.item(itemId).orElseThrow(),
                                                    sums,
                                                    inRedis);
                                },
                                PoolAudit::drift));
    }

    /// Counts all admissions of the pool, and adds up the drift of its items.
    long drift(UUID poolId) {
        return whileUnchanged(
                        poolId,
                        pool -> {
                            var sums = admissions.sums(List.of(poolId));
                            return inRedis ->
                                    sum(pool, item -> audit(pool, item, sums, inRedis).drift());
                        },
                        drift -> drift)
                .orElse(0L);
    }

    /// Audits the pool while its row is locked. Without the lock, a large pool may change faster
    /// than its admissions can be counted.
    long driftWhileLocked(UUID poolId) {
        return transaction.execute(_ -> {
            pools.lock(List.of(poolId));
            return drift(poolId);
        });
    }

    /// Compares Redis only with the rows in `pool_item`, which is fast. Does not compare the
    /// waitlist, or the rows with their admissions.
    public long driftFromRow(UUID poolId) {
        return whileUnchanged(
                        poolId,
                        pool -> {
                            var unsynced =
                                    pool.items().stream()
                                            .collect(
                                                    Collectors.toMap(
                                                            ItemRow::position,
                                                            it ->
                                                                    admissions.unsyncedUnits(
                                                                            poolId,
                                                                            it.position())));
                            return inRedis ->
                                    sum(
                                            pool,
                                            it ->
                                                    driftFromRow(
                                                            it,
                                                            unsynced.getOrDefault(
                                                                    it.position(), 0L),
                                                            inRedis.item(it.position())));
                        },
                        drift -> drift)
                .orElse(0L);
    }

    /// Like [#driftFromRow(UUID)], for a pool whose ended admissions are all applied in Redis.
    static long driftFromRows(PoolRow pool, RedisPool inRedis) {
        return sum(pool, it -> driftFromRow(it, 0, inRedis.item(it.position())));
    }

    private static long sum(PoolRow pool, ToLongFunction<ItemRow> drift) {
        return pool.items().stream().mapToLong(drift).sum();
    }

    /// @param unsynced the released units that Redis still counts as held or sold
    private static long driftFromRow(ItemRow item, long unsynced, RedisPool.Item inRedis) {
        long sum = inRedis.free() + inRedis.held() + inRedis.sold() + inRedis.withdrawn();
        long taken = inRedis.held() + inRedis.sold() - inRedis.unwritten();
        return Math.abs(inRedis.quantity() - sum)
                + Math.abs(taken - item.taken() - unsynced)
                + Math.abs(item.quantity() - inRedis.quantity());
    }

    /// An optimistic read: reads PostgreSQL between two reads of Redis, and retries until nothing
    /// has changed in between. For a pool that always changes, the result with the smallest drift
    /// is returned.
    ///
    /// @param reading a function that reads from PostgreSQL, and returns the comparison with Redis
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

    private static PoolAudit audit(
            PoolRow pool,
            ItemRow item,
            Map<ItemKey, JdbcAdmissionRepository.Sums> all,
            RedisPool inRedis) {
        var sums =
                all.getOrDefault(
                        new ItemKey(pool.poolId(), item.position()),
                        JdbcAdmissionRepository.Sums.NONE);
        var copy = inRedis.item(item.position());
        var database = PoolAudit.Side.of(item, pool.epoch(), sums);
        // A settled pool is not rebuilt, so its copy may be missing or behind after a failover.
        if (!inRedis.sameRun() && pool.state() == PoolState.SETTLED) {
            return new PoolAudit(
                    pool.poolId(), item.quantity(), rowDrift(item, sums), database, database);
        }
        // When an item closes, its waitlist ends in Redis first.
        boolean isWaitlistUnchanged = inRedis.entries() == 0 && item.state() != PoolState.CLOSED;
        long drift =
                driftFromRow(item, sums.unsynced(), copy)
                        + rowDrift(item, sums)
                        + (isWaitlistUnchanged ? Math.abs(copy.waiting() - sums.waiting()) : 0);
        var redis = PoolAudit.Side.of(copy, inRedis.epoch());
        return new PoolAudit(pool.poolId(), item.quantity(), drift, redis, database);
    }

    /// The difference between the row in `pool_item` and its admissions.
    private static long rowDrift(ItemRow item, JdbcAdmissionRepository.Sums sums) {
        return Math.abs(item.taken() - sums.held() - sums.sold());
    }
}
