package com.winemall.firstcome.redis;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.stream.Collectors;

/// A snapshot of a pool in Redis, as `read.lua` returns it.
///
/// @param items the items by position; empty during a rebuild
/// @param entries the stream entries that PostgreSQL has not stored yet
/// @param sameRun whether there was no restart and no failover since the pool was built
/// @param rebuilding how long the current rebuild has been running; zero if there is none
/// @param counts the number of counters of the last seconds
/// @param waitlistMoved whether positions have changed since they were last read
/// @param closes the automatic closing time, in microseconds since the Unix epoch; empty if there
///   is none
/// @param isDrawDue whether people still wait in the lottery of an opening that has come
public record RedisPool(
        String state,
        int epoch,
        Map<Integer, Item> items,
        long entries,
        boolean sameRun,
        Duration rebuilding,
        long counts,
        boolean waitlistMoved,
        String closes,
        boolean isDrawDue) {

    private static final RedisPool ABSENT =
            new RedisPool("", 0, Map.of(), 0, false, Duration.ZERO, 0, false, "", false);

    static RedisPool of(ScriptReply reply) {
        if (reply.isEmpty()) {
            return ABSENT;
        }
        return new RedisPool(
                reply.text(0),
                (int) reply.number(1),
                reply.replies(2).stream()
                        .collect(Collectors.toMap(it -> (int) it.number(0), Item::of)),
                reply.number(3),
                reply.number(4) == 1,
                Duration.of(reply.number(5), ChronoUnit.MICROS),
                reply.number(6),
                reply.number(7) == 1,
                reply.text(8),
                reply.number(9) == 1);
    }

    public boolean exists() {
        return !state.isEmpty();
    }

    /// An item that Redis does not have is closed and has no units.
    public Item item(int position) {
        return items.getOrDefault(position, Item.NONE);
    }

    /// @param unwritten the admitted units that PostgreSQL has not stored yet
    public record Item(
            boolean isOpen,
            long waiting,
            long quantity,
            long free,
            long held,
            long sold,
            long withdrawn,
            long unwritten) {

        private static final Item NONE = new Item(false, 0, 0, 0, 0, 0, 0, 0);

        private static Item of(ScriptReply reply) {
            return new Item(
                    reply.number(1) == 1,
                    reply.number(2),
                    reply.number(3),
                    reply.number(4),
                    reply.number(5),
                    reply.number(6),
                    reply.number(7),
                    reply.number(8));
        }
    }
}
