package com.winemall.firstcome.rows;

import com.winemall.firstcome.pool.PoolState;
import java.util.UUID;

/// A row of `pool_item`: one kind of units in a pool, such as one wine of a release.
///
/// @param position the 0-based position in the pool
/// @param taken the units that are admitted or sold
/// @param state the pool's state, unless the item was closed earlier
public record ItemRow(
        UUID itemId, int position, long quantity, long taken, int perPerson, PoolState state) {

    public boolean isOver() {
        return state == PoolState.CLOSED || state == PoolState.SETTLED;
    }

    public long free() {
        return quantity - taken;
    }
}
