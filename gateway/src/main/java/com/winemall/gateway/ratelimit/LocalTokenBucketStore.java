package com.winemall.gateway.ratelimit;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import io.github.bucket4j.Bucket;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;

/// In-memory token buckets, used for direct routes and as the fallback while Redis is unavailable.
/// They start full, and each gateway instance has its own. Thread-safe.
final class LocalTokenBucketStore {

    private static final int BUCKETS_MAX = 50_000;
    private static final Duration UNUSED_MAX = Duration.ofMinutes(1);

    private final Cache<String, Bucket> buckets =
            Caffeine.newBuilder()
                    .maximumSize(BUCKETS_MAX)
                    .expireAfterAccess(UNUSED_MAX)
                    .scheduler(Scheduler.systemScheduler())
                    .executor(Runnable::run)
                    .build();

    /// Takes one token from each of a request's buckets. If one of them is empty, it takes none.
    ///
    /// @return the time until there are enough tokens; zero if they were taken
    synchronized Duration take(List<Limit> limits) {
        var all = limits.stream().map(limit -> buckets.get(limit.key(), _ -> full(limit))).toList();
        long nanos = 0;
        for (var bucket : all) {
            nanos = Math.max(nanos, bucket.estimateAbilityToConsume(1).getNanosToWaitForRefill());
        }
        if (nanos == 0) {
            all.forEach(bucket -> bucket.consumeIgnoringRateLimits(1));
        }
        return Duration.ofNanos(nanos);
    }

    private static Bucket full(Limit limit) {
        var interval = Duration.of(limit.microsPerToken(), ChronoUnit.MICROS);
        return Bucket.builder()
                .withNanosecondPrecision()
                .addLimit(it -> it.capacity(limit.size().burst()).refillGreedy(1, interval))
                .build();
    }
}
