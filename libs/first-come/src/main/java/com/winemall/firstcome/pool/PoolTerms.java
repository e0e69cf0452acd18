package com.winemall.firstcome.pool;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// @param poolId the id of the sale or the coupon campaign that gives out the units
/// @param perPerson how many units one person may have
/// @param hasQueue whether people may wait for units that are given back
/// @param rate how many arrivals are let in each second; further ones get a ticket of the waiting
///   room. With 0 there is no waiting room.
/// @param opensAt by the clock of Redis
/// @param closesAt by the clock of Redis; null if only `Pools.close` closes the pool
public record PoolTerms(
        UUID poolId,
        long quantity,
        int perPerson,
        boolean hasQueue,
        int rate,
        Instant opensAt,
        @Nullable Instant closesAt) {}
