package com.winemall.firstcome.pool;

import java.time.Duration;

/// Timeouts and batch sizes for synchronising Redis and PostgreSQL. Tests use different values.
///
/// @param batchMax the maximum number of requests whose entries share a commit
/// @param timeout the timeout for a request that depends on a write in progress or on a rebuild of
///   Redis
/// @param reconcileInterval the interval between reconciliations of a pool
/// @param takeoverDelay the delay before an instance claims entries that another has not stored
public record FirstComeLimits(
        int batchMax, Duration timeout, Duration reconcileInterval, Duration takeoverDelay) {

    public static final FirstComeLimits DEFAULT =
            new FirstComeLimits(
                    500, Duration.ofSeconds(2), Duration.ofMillis(500), Duration.ofSeconds(3));
}
