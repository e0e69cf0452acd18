package com.winemall.firstcome.pool;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The terms of a pool, and of one of its items.
///
/// @param poolId the id of the sale or the coupon campaign that gives out the units
/// @param item its position in the pool, from 0
/// @param perPerson how many units of the item one person may have
/// @param hasWaitlist whether people may wait for units that are given back
/// @param rate how many arrivals are let in each second; further ones get a ticket of the waiting
///   room. With 0 there is no waiting room.
/// @param opensAt by the clock of Redis
/// @param closesAt by the clock of Redis; null if only `Pools.close` closes the pool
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

    /// A pool with one item, which has the pool's id.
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
