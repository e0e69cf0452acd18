package com.winemall.starter.database.dataloss;

import java.time.Instant;
import java.util.UUID;

/// A rising number that an instance has committed to the table `database_mark`. PostgreSQL's log
/// has one order, so a database that has this heartbeat also has all transactions that were
/// committed before it.
///
/// @param instance is new after each start
/// @param at by the database's clock
record Heartbeat(UUID instance, Writer writer, long number, Instant at) {

    /// Each writer has a row of its own, so that the timer and a consumer never wait for each
    /// other.
    enum Writer {
        TIMER,
        CONSUMER
    }
}
