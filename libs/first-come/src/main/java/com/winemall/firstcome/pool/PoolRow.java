package com.winemall.firstcome.pool;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A row of `pool`.
///
/// @param taken units that are admitted or sold
public record PoolRow(
        UUID poolId,
        long quantity,
        long taken,
        int perPerson,
        boolean hasQueue,
        int rate,
        Instant opensAt,
        @Nullable Instant closesAt,
        PoolState state,
        @Nullable String pauseReason,
        int epoch) {

    public boolean isOver() {
        return state == PoolState.CLOSED || state == PoolState.SETTLED;
    }

    /// Redis has no state SETTLED.
    public String redisState() {
        return isOver() ? PoolState.CLOSED.name() : state.name();
    }
}
