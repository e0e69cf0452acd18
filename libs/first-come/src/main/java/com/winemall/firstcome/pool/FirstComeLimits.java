package com.winemall.firstcome.pool;

import java.time.Duration;

/// Times and sizes of the work between Redis and PostgreSQL. Tests use other ones.
///
/// @param batchMax the maximum number of requests whose entries share a commit
/// @param timeout for a request that depends on a write in progress or on a rebuild of Redis
/// @param reconcileInterval between two comparisons of a pool in Redis and in PostgreSQL
/// @param takeoverDelay after which an instance stores the entries that another one has not stored
public record FirstComeLimits(
        int batchMax, Duration timeout, Duration reconcileInterval, Duration takeoverDelay) {

    public static final FirstComeLimits DEFAULT =
            new FirstComeLimits(
                    500, Duration.ofSeconds(2), Duration.ofMillis(500), Duration.ofSeconds(3));
}
