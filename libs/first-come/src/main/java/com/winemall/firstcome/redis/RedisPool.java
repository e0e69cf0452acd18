package com.winemall.firstcome.redis;

import java.time.Duration;

/// The state of a pool in Redis at one moment, as `read.lua` returns it.
///
/// @param unwritten admitted units that PostgreSQL has not stored yet
/// @param entries of the stream that PostgreSQL has not stored yet
/// @param sameRun whether there was no restart and no failover since the pool was built
/// @param rebuilding how long the current rebuild has been running; zero if there is none
/// @param counts number of counters of the last seconds
/// @param queueMoved whether positions have changed since they were last read
/// @param closes when it closes by itself, in microseconds since 1970; empty if never
/// @param isDrawDue whether people still wait in the lottery of an opening that has come
public record RedisPool(
        String state,
        int epoch,
        long quantity,
        long free,
        long held,
        long sold,
        long withdrawn,
        long unwritten,
        long waiting,
        long entries,
        boolean sameRun,
        Duration rebuilding,
        long counts,
        boolean queueMoved,
        String closes,
        boolean isDrawDue) {

    private static final RedisPool ABSENT =
            new RedisPool("", 0, 0, 0, 0, 0, 0, 0, 0, 0, false, Duration.ZERO, 0, false, "", false);

    static RedisPool of(ScriptReply reply) {
        if (reply.isEmpty()) {
            return ABSENT;
        }
        var state = reply.text(0);
        var rebuilding =
                state.equals("REBUILDING")
                        ? Duration.between(
                                ScriptReply.instant(reply.text(8)),
                                ScriptReply.instant(reply.text(12)))
                        : Duration.ZERO;
        return new RedisPool(
                state,
                (int) reply.number(1),
                reply.number(2),
                reply.number(3),
                reply.number(4),
                reply.number(5),
                reply.number(6),
                reply.number(7),
                reply.number(9),
                reply.number(10),
                reply.text(11).equals("1"),
                rebuilding,
                reply.number(13),
                reply.text(14).equals("1"),
                reply.text(15),
                reply.text(16).equals("1"));
    }

    public boolean exists() {
        return !state.isEmpty();
    }
}
