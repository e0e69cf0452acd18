package com.winemall.firstcome.rows;

import java.util.UUID;

/// An admission that has ended or released units in PostgreSQL, and not yet in Redis.
///
/// @param releasedUnits all units that it has released so far
/// @param state the admission state: ADMITTED, SOLD, RELEASED or REJECTED
/// @param code the name under which the statistics count the end; empty if they do not count it
/// @param epoch the pool's epoch when the admission ended
public record UnsyncedEnd(
        UUID poolId,
        int item,
        long ticket,
        UUID person,
        int quantity,
        int releasedUnits,
        AdmissionState state,
        String code,
        int epoch) {}
