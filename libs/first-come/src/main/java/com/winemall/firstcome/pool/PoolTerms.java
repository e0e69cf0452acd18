package com.winemall.firstcome.pool;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The terms of a pool, and of one of its items.
///
/// @param poolId the ID of the sale or the coupon campaign that gives out the units
/// @param item the item's 0-based position in the pool
/// @param perPerson how many units of the item one person may have
/// @param hasWaitlist whether people may wait for released units
/// @param rate the rate limit in admissions per second, above which arrivals get an entry queue
///   ticket; 0 disables the entry queue
/// @param opensAt the opening time by the Redis clock
/// @param closesAt the closing time by the Redis clock; null if only `PoolService.close` closes the
///   pool
public record PoolTerms(
        UUID poolId,
        UUID itemId,
        int item,
        long quantity,
        int perPerson,
        boolean hasWaitlist,
        int rate,
        Instant opensAt,
        @Nullable Instant closesAt) {

    /// A pool with one item, which has the pool's ID.
    public PoolTerms(
            UUID poolId,
            long quantity,
            int perPerson,
            boolean hasWaitlist,
            int rate,
            Instant opensAt,
            @Nullable Instant closesAt) {
        this(poolId, poolId, 0, quantity, perPerson, hasWaitlist, rate, opensAt, closesAt);
    }
}
