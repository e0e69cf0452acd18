package com.winemall.firstcome.pool;

import java.util.UUID;

/// @param ticket of the [Admission]; the lowest on the waitlist is first
/// @param position from 1; it never grows
public record WaitlistPosition(UUID poolId, int item, UUID person, long ticket, long position) {

    public ItemKey itemKey() {
        return new ItemKey(poolId, item);
    }
}
