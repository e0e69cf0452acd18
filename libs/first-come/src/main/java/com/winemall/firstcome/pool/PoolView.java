package com.winemall.firstcome.pool;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The counts of one item of a pool.
///
/// @param held the units that are admitted and neither sold nor released
/// @param withdrawn the units that were left when the pool closed, or were released later
/// @param waiting the number of people on the waitlist
public record PoolView(
        UUID poolId,
        PoolState state,
        @Nullable String pauseReason,
        long free,
        long held,
        long sold,
        long withdrawn,
        long waiting) {

    /// A pool with a waitlist counts as sold out, because any free units are kept for the people on
    /// the waitlist.
    public boolean soldOut() {
        return free <= 0 || waiting > 0;
    }
}
