package com.winemall.firstcome.admission;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.winemall.firstcome.pool.PoolStatistics;
import com.winemall.firstcome.pool.PoolStatistics.PoolSecond;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.postgres.JdbcPoolRepository;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.firstcome.rows.CountPerSecond;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/// Counts arrival outcomes per second. The scripts count in Redis; the counters are moved to
/// PostgreSQL after a few seconds. After 90 days, a settled pool keeps only their totals.
public class StatisticsRecorder implements RetentionPolicyProvider {

    private static final Logger log = LoggerFactory.getLogger(StatisticsRecorder.class);
    private static final Duration REDIS_RETENTION = Duration.ofSeconds(5);
    private static final Duration CACHE_TTL = REDIS_RETENTION.multipliedBy(2);

    private static final Duration PER_SECOND_RETENTION = Duration.ofDays(90);

    /// Instances write rows in the same order, to avoid deadlocks.
    private static final Comparator<CountPerSecond> ORDER =
            Comparator.comparing(CountPerSecond::at).thenComparing(CountPerSecond::code);

    private static final int POOLS_CACHED_MAX = 1_000;

    private final PoolScriptClient scripts;
    private final JdbcPoolRepository pools;

    /// What this instance has saved last.
    private final Cache<UUID, Set<CountPerSecond>> saved =
            Caffeine.newBuilder()
                    .maximumSize(POOLS_CACHED_MAX)
                    .expireAfterAccess(CACHE_TTL)
                    .build();

    private final JdbcAdmissionRepository admissions;

    StatisticsRecorder(
            PoolScriptClient scripts,
            JdbcPoolRepository pools,
            JdbcAdmissionRepository admissions) {
        this.scripts = scripts;
        this.pools = pools;
        this.admissions = admissions;
    }

    /// Returns the pool's statistics. If Redis does not respond, the last few seconds are missing.
    public PoolStatistics of(UUID poolId) {
        List<CountPerSecond> counts = new ArrayList<>(pools.counts(poolId));
        try {
            counts.addAll(scripts.counts(poolId).counts());
        } catch (DataAccessException e) {
            log.atDebug()
                    .setCause(e)
                    .log("failed to read counters from Redis; falling back to PostgreSQL");
        }
        Map<Instant, Map<String, Long>> seconds = new TreeMap<>();
        for (var count : counts) {
            seconds.computeIfAbsent(count.at(), _ -> new TreeMap<>())
                    .merge(count.code(), count.count(), Long::max);
        }
        Map<String, Long> totals = new TreeMap<>(pools.earlierTotals(poolId));
        List<PoolSecond> series = new ArrayList<>();
        seconds.forEach((at, codes) -> {
            codes.forEach((code, count) -> totals.merge(code, count, Long::sum));
            series.add(new PoolSecond(at, codes));
        });
        return new PoolStatistics(totals, series);
    }

    /// Returns the units that are sold now. The counters cannot tell, because they count events and
    /// never fall.
    public long soldUnits(UUID poolId) {
        return admissions.soldUnits(poolId);
    }

    /// Counts the admissions again from the rows in PostgreSQL. Before it lost the pool, Redis may
    /// have counted admissions that were never stored.
    public void recountAdmitted(UUID poolId) {
        pools.recountAdmitted(poolId);
        saved.invalidate(poolId);
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.removedBy(
                                (_, before, max) -> pools.sumUpCounts(before, max),
                                PER_SECOND_RETENTION)
                        .rarely());
    }

    /// Saves new counters, and deletes those of past seconds in Redis.
    public void save(UUID poolId) {
        var current = scripts.counts(poolId);
        var before = Objects.requireNonNullElseGet(saved.getIfPresent(poolId), Set::of);
        var changed =
                current.counts().stream()
                        .filter(count -> !before.contains(count))
                        .sorted(ORDER)
                        .toList();
        if (!changed.isEmpty()) {
            pools.saveCounts(poolId, changed);
            saved.put(poolId, Set.copyOf(current.counts()));
        }
        var expired =
                current.counts().stream()
                        .filter(count -> count.at().isBefore(current.now().minus(REDIS_RETENTION)))
                        .toList();
        if (!expired.isEmpty()) {
            scripts.deleteCounts(poolId, expired);
        }
    }
}
