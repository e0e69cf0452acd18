package com.winemall.firstcome.pool;

import java.util.UUID;

/// A row of `pool_item`: one kind of units in a pool, such as one wine of a release.
///
/// @param position in the pool, from 0
/// @param taken units that are admitted or sold
/// @param state that of the pool, unless the item was closed before it
public record ItemRow(
        UUID itemId, int position, long quantity, long taken, int perPerson, PoolState state) {

    public boolean isOver() {
        return state == PoolState.CLOSED || state == PoolState.SETTLED;
    }

    public long free() {
        return quantity - taken;
    }
}
