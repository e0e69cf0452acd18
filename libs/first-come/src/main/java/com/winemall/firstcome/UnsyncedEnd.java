package com.winemall.firstcome;

import java.util.UUID;

/// An admission that has ended in PostgreSQL and not yet in Redis.
///
/// @param state SOLD, RELEASED or REFUSED
/// @param code the name under which the statistics count the end; empty if they do not count it
/// @param epoch of the pool when it ended
record UnsyncedEnd(
        UUID poolId,
        long ticket,
        UUID person,
        int quantity,
        AdmissionState state,
        String code,
        int epoch) {}
