package com.winemall.firstcome.pool;

import java.util.UUID;

/// @param ticket the ticket of the [Admission]; the lowest on the waitlist is first
/// @param position the 1-based position, which never increases
public record WaitlistPosition(UUID poolId, int item, UUID person, long ticket, long position) {

    public ItemKey itemKey() {
        return new ItemKey(poolId, item);
    }
}
