package com.winemall.starter.database.dataloss;

import java.time.Instant;
import java.util.UUID;

/// A sequence number that an instance has committed to the table `database_heartbeat`. PostgreSQL's
/// write-ahead log (WAL) is totally ordered, so a database that has this heartbeat also has all
/// transactions that were committed before it.
///
/// @param instance the instance ID, which changes on every restart
/// @param at the time by the database's clock
record Heartbeat(UUID instance, Writer writer, long number, Instant at) {

    /// Each writer has a row of its own, so that the scheduled task and a consumer never wait for
    /// each other.
    enum Writer {
        SCHEDULER,
        CONSUMER
    }
}
