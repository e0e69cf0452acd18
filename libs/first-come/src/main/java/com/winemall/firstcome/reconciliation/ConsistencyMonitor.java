package com.winemall.firstcome.reconciliation;

import com.winemall.firstcome.pool.FirstComeLimits;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.redis.RedisPool;
import com.winemall.firstcome.rows.PoolRow;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/// Detects drift between the unit counts in Redis and PostgreSQL. They may differ for a while,
/// until the entries of a crashed instance are taken over. If a pool differs for longer than that,
/// it is compared once more while its row is locked, and paused if it still differs.
///
/// Usually Redis is compared with the rows in `pool_item`, which needs no query. A full audit also
/// counts the rows in `admission`; a coupon campaign may have a million.
///
/// Not thread-safe.
public class ConsistencyMonitor {

    private static final Logger log = LoggerFactory.getLogger(ConsistencyMonitor.class);

    public static final Duration AUDIT_INTERVAL = Duration.ofSeconds(5);
    public static final Duration FULL_AUDIT_INTERVAL = Duration.ofMinutes(1);

    private final PoolAuditor audits;
    private final PoolService pools;
    private final Clock clock;

    /// How long Redis and PostgreSQL may differ. If an instance crashes after a commit, Redis does
    /// not know of it until another instance has taken the entries over.
    private final Duration driftAllowed;

    /// When each pool began to drift.
    private final Map<UUID, Instant> drifted = new HashMap<>();

    private final AtomicLong drift = new AtomicLong();

    private Instant lastAudit = Instant.EPOCH;
    private Instant lastFullAudit = Instant.EPOCH;

    public ConsistencyMonitor(
            PoolAuditor audits,
            PoolService pools,
            Clock clock,
            FirstComeLimits limits,
            MeterRegistry meters) {
        this.audits = audits;
        this.pools = pools;
        this.clock = clock;
        this.driftAllowed = limits.takeoverDelay().multipliedBy(2).plus(AUDIT_INTERVAL);
        Gauge.builder("winemall.pool.drift", drift, AtomicLong::get)
                .description("units by which Redis and PostgreSQL differ")
                .register(meters);
    }

    /// Does nothing until the interval has passed.
    ///
    /// @param inRedis the Redis snapshots, read after `rows`; pools that could not be read are
    ///   missing
    /// @param unsynced the pools with ended admissions that are not applied in Redis yet
    public void compare(List<PoolRow> rows, Map<UUID, RedisPool> inRedis, Set<UUID> unsynced) {
        var now = clock.instant();
        if (now.isBefore(lastAudit.plus(AUDIT_INTERVAL))) {
            return;
        }
        lastAudit = now;
        boolean full = !now.isBefore(lastFullAudit.plus(FULL_AUDIT_INTERVAL));
        if (full) {
            lastFullAudit = now;
        }
        long differing = 0;
        for (var pool : rows) {
            var id = pool.poolId();
            var redisPool = inRedis.get(id);
            if (full || drifted.containsKey(id)) {
                differing += check(pool, () -> audits.drift(id));
            } else if (redisPool == null
                    || unsynced.contains(id)
                    || PoolAuditor.driftFromRows(pool, redisPool) > 0) {
                // Such a difference usually comes from changes in progress, because Redis and
                // PostgreSQL were not read at the same time. So both are read again.
                differing += check(pool, () -> audits.driftFromRow(id));
            }
        }
        drift.set(differing);
    }

    /// @return the drift in units
    private long check(PoolRow pool, LongSupplier comparison) {
        var id = pool.poolId();
        try {
            long units = comparison.getAsLong();
            var since = drifted.getOrDefault(id, lastAudit);
            boolean isLasting = !lastAudit.isBefore(since.plus(driftAllowed));
            if (units > 0 && isLasting) {
                units = audits.driftWhileLocked(id);
            }
            if (units == 0) {
                drifted.remove(id);
                return 0;
            }
            drifted.put(id, since);
            if (isLasting && pool.state() == PoolState.OPEN) {
                log.atError()
                        .addKeyValue("pool", id)
                        .addKeyValue("drift", units)
                        .log("Redis and PostgreSQL differ; pool paused");
                pools.pause(id, PoolAuditor.DRIFT);
            }
            return units;
        } catch (DataAccessException e) {
            log.atWarn().addKeyValue("pool", id).setCause(e).log("pool audit failed");
            return 0;
        }
    }
}
