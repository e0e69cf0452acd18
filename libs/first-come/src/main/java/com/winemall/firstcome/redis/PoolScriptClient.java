package com.winemall.firstcome.redis;

import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.Arrival;
import com.winemall.firstcome.pool.BacklogEntry;
import com.winemall.firstcome.pool.FirstComeLimits;
import com.winemall.firstcome.pool.Lot;
import com.winemall.firstcome.pool.StreamEntry;
import com.winemall.firstcome.pool.WaitlistPosition;
import com.winemall.firstcome.rows.AdmissionRow;
import com.winemall.firstcome.rows.AdmissionState;
import com.winemall.firstcome.rows.CountPerSecond;
import com.winemall.firstcome.rows.PoolRow;
import com.winemall.firstcome.rows.PoolSequences;
import com.winemall.firstcome.rows.UnsyncedEnd;
import com.winemall.redis.FailoverRedisClient;
import com.winemall.starter.IdGenerator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.data.redis.core.script.RedisScript;

/// Runs the Lua scripts. Each script is one atomic decision about one pool.
///
/// Every method throws Spring's `DataAccessException` if Redis does not respond. The script may
/// have run nevertheless; a `PoolReconciliationJob` stores the entries that it created.
public class PoolScriptClient {

    /// The maximum number of entries, people or ended admissions in one round trip to Redis or
    /// PostgreSQL.
    public static final int CHUNK = 500;

    /// The replies of a pool that decides no arrival until a draw or a rebuild has finished.
    private static final Set<String> BLOCKED = Set.of("BEHIND", "NOT_READY");

    private static final int POSITIONS_MAX = 200;
    private static final Duration POSITIONS_INTERVAL = Duration.ofSeconds(1);

    private static final Logger log = LoggerFactory.getLogger(PoolScriptClient.class);

    private final FailoverRedisClient redis;

    /// This instance's name in the consumer group of the streams.
    private final String writer;

    private final Duration takeoverDelay;

    public PoolScriptClient(FailoverRedisClient redis, IdGenerator ids, FirstComeLimits limits) {
        this.redis = redis;
        this.writer = ids.next().toString();
        this.takeoverDelay = limits.takeoverDelay();
    }

    /// Decides any number of arrivals in their order, with one script for each [#CHUNK] of them.
    ///
    /// @param watermark the earliest gateway watermark; see [WatermarkTracker#earliest]
    /// @param lots a function that returns a person's lot
    /// @param ticketSeeds the supplier of the secret from which a script derives its entry queue
    ///   tickets
    public Entered enter(
            UUID poolId,
            List<Arrival> arrivals,
            @Nullable Instant watermark,
            Function<UUID, String> lots,
            Supplier<String> ticketSeeds) {
        List<StreamEntry> entries = new ArrayList<>();
        boolean hasDrawn = false;
        List<ScriptReply> replies = new ArrayList<>(arrivals.size());
        for (var chunk : chunks(arrivals)) {
            // The pool may become ready between two scripts, and no arrival may overtake earlier
            // ones.
            if (!replies.isEmpty() && BLOCKED.contains(replies.getLast().text(0))) {
                replies.addAll(Collections.nCopies(chunk.size(), replies.getLast()));
                continue;
            }
            List<Object> arguments =
                    new ArrayList<>(
                            List.of(writer, CHUNK, microsOrEmpty(watermark), ticketSeeds.get()));
            arguments.addAll(ArrivalArguments.of(chunk, lots));
            try {
                var reply = run(Script.ENTER, poolId, arguments.toArray());
                var ofDraw = reply.entries(0);
                hasDrawn |= !ofDraw.isEmpty();
                entries.addAll(ofDraw);
                for (var encoded : reply.replies(1)) {
                    var decided = encoded.withEntryDecoded();
                    if (decided.hasEntry(1)) {
                        entries.add(decided.entry(1));
                    }
                    replies.addAll(decided.perArrival());
                }
            } catch (DataAccessResourceFailureException e) {
                if (replies.isEmpty()) {
                    throw e;
                }
                // The winners of the earlier scripts still have to be stored and notified.
                log.atWarn()
                        .addKeyValue("pool", poolId)
                        .addKeyValue("reason", e.toString())
                        .log("batch partly decided; the rest will be retried");
                replies.addAll(
                        Collections.nCopies(
                                chunk.size(), new ScriptReply(poolId, List.of("NOT_READY"))));
            }
        }
        return new Entered(entries, hasDrawn, replies);
    }

    /// Decides about an arrival as [#enter] would, and changes nothing.
    public ScriptReply enterWithoutWriting(UUID poolId, Arrival arrival, String lot) {
        List<Object> arguments = new ArrayList<>(List.of("", 0, "", ""));
        arguments.addAll(ArrivalArguments.of(List.of(arrival), _ -> lot));
        return run(Script.ENTER, poolId, arguments.toArray());
    }

    private static <T> List<List<T>> chunks(Collection<T> all) {
        return all.stream().gather(Gatherers.<T>windowFixed(CHUNK)).toList();
    }

    /// Rejects and counts the entries whose people have no admission, if the pool is sold out.
    ///
    /// @return the indexes of the rejected entries
    public BitSet reject(UUID poolId, List<BacklogEntry> backlog) {
        var lines = new StringBuilder();
        backlog.forEach(
                it -> lines.append(it.person()).append('|').append(it.request()).append('\n'));
        var reply = run(Script.REJECT, poolId, lines);
        var flags = reply.isEmpty() ? "" : reply.text(0);
        var rejected = new BitSet();
        for (int i = 0; i < flags.length(); i++) {
            rejected.set(i, flags.charAt(i) == '1');
        }
        return rejected;
    }

    /// Runs a lottery's draw that is due, if no arrival has started it or the last script did not
    /// finish it.
    public List<StreamEntry> draw(UUID poolId, @Nullable Instant watermark) {
        return run(Script.ENTER, poolId, writer, CHUNK, microsOrEmpty(watermark)).entries(0);
    }

    public static String microsOrEmpty(@Nullable Instant time) {
        return time == null ? "" : ScriptReply.micros(time);
    }

    /// Returns the earliest watermark; null if there is none.
    @Nullable Instant watermarks(String key, Object... report) {
        var earliest = execute(Script.WATERMARKS, List.of(key), report);
        return earliest.isEmpty() ? null : ScriptReply.instant(earliest.getFirst().toString());
    }

    public ScriptReply status(UUID poolId, UUID person, String lot) {
        return run(Script.STATUS, poolId, person, lot);
    }

    /// @param item the item position; null for all items, the entry queue and the lottery
    public ScriptReply leave(UUID poolId, UUID person, String lot, @Nullable Integer item) {
        return run(Script.LEAVE, poolId, person, writer, CHUNK, lot, Objects.toString(item, ""));
    }

    public void count(UUID poolId, String code) {
        run(Script.COUNT, poolId, code);
    }

    /// Acknowledges in Redis the entries that PostgreSQL has stored.
    ///
    /// @param rejected the entries that PostgreSQL rejected. Redis treats a rejected admission as
    ///   not stored until it has ended there, too, so it is never confirmed to a retried request.
    public void stored(UUID poolId, List<StreamEntry> entries, Set<StreamEntry> rejected) {
        // An entry that was claimed from another instance can be in one commit twice.
        chunks(new LinkedHashSet<>(entries)).forEach(chunk -> acknowledge(poolId, chunk, rejected));
    }

    private void acknowledge(UUID poolId, List<StreamEntry> entries, Set<StreamEntry> rejected) {
        List<Object> arguments = new ArrayList<>();
        for (var entry : entries) {
            if (entry.changes().isEmpty()) {
                arguments.addAll(List.of("", 0, 0, 0, entry.id()));
            }
            for (var changed : entry.changes()) {
                var admission = changed.admission();
                boolean isRejected = changed.units() > 0 && rejected.contains(changed);
                arguments.addAll(
                        List.of(
                                isRejected ? "" : admission.person(),
                                admission.item(),
                                admission.ticket(),
                                changed.units(),
                                entry.id()));
            }
        }
        run(Script.STORED, poolId, arguments.toArray());
    }

    /// Applies in Redis that an admission has ended or released units in PostgreSQL.
    public ScriptReply end(UnsyncedEnd end) {
        return run(
                Script.END,
                end.poolId(),
                end.person(),
                end.ticket(),
                end.quantity(),
                end.releasedUnits(),
                switch (end.state()) {
                    case ADMITTED -> "HELD";
                    case SOLD -> "SOLD";
                    case RELEASED, REJECTED -> "RELEASED";
                    case WAITLISTED, LEFT ->
                            throw new IllegalArgumentException(end + " has no units");
                },
                end.state() == AdmissionState.REJECTED ? "rejected" : end.code(),
                end.epoch(),
                writer,
                CHUNK,
                end.item());
    }

    /// Sets the state, the end and the items of the pool.
    public ScriptReply update(PoolRow pool) {
        return runWithItems(
                Script.UPDATE,
                pool,
                pool.epoch(),
                pool.redisState(),
                microsOrEmpty(pool.closesAt()),
                writer,
                CHUNK);
    }

    /// Admits people from the waitlist while there are free units.
    public List<StreamEntry> serveWaitlist(UUID poolId) {
        return run(Script.SERVE, poolId, writer, CHUNK).entries();
    }

    /// The first people on the waitlist; empty if nothing has changed, or if another instance has
    /// just read them.
    public List<WaitlistPosition> waitlistHead(UUID poolId) {
        var reply = run(Script.HEAD, poolId, POSITIONS_MAX, POSITIONS_INTERVAL.toMillis());
        if (reply.isEmpty()) {
            return List.of();
        }
        return reply.replies(0).stream()
                .map(it ->
                        new WaitlistPosition(
                                poolId,
                                (int) it.number(1),
                                UUID.fromString(it.text(0)),
                                it.number(2),
                                it.number(3)))
                .toList();
    }

    /// Claims pending entries (`XAUTOCLAIM`) that another instance has not stored in time.
    public List<StreamEntry> takeOver(UUID poolId) {
        return run(Script.TAKEOVER, poolId, writer, takeoverDelay.toMillis(), CHUNK).entries();
    }

    public RedisPool read(UUID poolId) {
        return RedisPool.of(run(Script.READ, poolId));
    }

    /// Reads many pools at once. Lettuce pipelines the commands of all threads over one connection.
    /// Pools that could not be read are missing in the result.
    public Map<UUID, RedisPool> readAll(Collection<UUID> poolIds) {
        Map<UUID, RedisPool> pools = new ConcurrentHashMap<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var poolId : poolIds) {
                threads.execute(() -> {
                    try {
                        pools.put(poolId, read(poolId));
                    } catch (DataAccessException e) {
                        log.atDebug()
                                .addKeyValue("pool", poolId)
                                .setCause(e)
                                .log("pool not read from Redis");
                    }
                });
            }
        }
        return pools;
    }

    /// Returns the highest ticket and number that Redis has issued; 0 if it does not have the pool.
    public PoolSequences issued(UUID poolId) {
        var key = PoolKeys.of(poolId.toString(), "pool");
        var values = redis.call(it -> it.hmget(key, "tickets", "numbers"));
        return new PoolSequences(
                Long.parseLong(values.get(0).getValueOrElse("0")),
                Long.parseLong(values.get(1).getValueOrElse("0")));
    }

    /// Reads the admissions that PostgreSQL has reported as stored, in chunks. Some come twice.
    public void readConfirmed(UUID poolId, Consumer<List<Admission>> chunks) {
        for (var hash : List.of("people", "results")) {
            var cursor = "0";
            do {
                var reply = run(Script.CONFIRMED, poolId, hash, cursor, CHUNK);
                cursor = reply.text(0);
                chunks.accept(
                        reply.replies(1).stream()
                                .map(it -> it.admission(1, UUID.fromString(it.text(0))))
                                .toList());
            } while (!cursor.equals("0"));
        }
    }

    public List<Lot> undrawnLots(UUID poolId) {
        return redis.call(it -> it.hvals(PoolKeys.of(poolId.toString(), "lot-arrivals"))).stream()
                .map(arrival -> Lot.of(poolId, Lot.State.UNDRAWN, arrival))
                .toList();
    }

    /// Deletes the pool's state in Redis. [#restore], [#restoreLots] and [#finish] have to follow.
    public void rebuild(PoolRow pool, long lastTicket, long lastNumber, Instant lastArrival) {
        run(
                Script.REBUILD,
                pool.poolId(),
                "epoch",
                pool.epoch(),
                "hasWaitlist",
                pool.hasWaitlist() ? 1 : 0,
                "rate",
                pool.rate(),
                "tickets",
                lastTicket,
                "numbers",
                lastNumber,
                "lastArrival",
                ScriptReply.micros(lastArrival),
                "opens",
                ScriptReply.micros(pool.opensAt()),
                "closes",
                microsOrEmpty(pool.closesAt()));
    }

    public void restore(UUID poolId, List<AdmissionRow> rows) {
        run(Script.RESTORE, poolId, rows.stream().flatMap(PoolScriptClient::fields).toArray());
    }

    public void restoreLots(UUID poolId, List<Lot> lots) {
        run(
                Script.RESTORE_LOTS,
                poolId,
                lots.stream()
                        .flatMap(lot -> Stream.of(lot.state().name(), lot.arrival()))
                        .toArray());
    }

    public ScriptReply finish(PoolRow pool) {
        return runWithItems(Script.FINISH, pool, pool.epoch(), pool.redisState(), writer, CHUNK);
    }

    public Counts counts(UUID poolId) {
        return Counts.of(run(Script.COUNTS, poolId));
    }

    public void deleteCounts(UUID poolId, List<CountPerSecond> counts) {
        var names = counts.stream().map(CountPerSecond::name).toArray(String[]::new);
        redis.call(it -> it.hdel(PoolKeys.of(poolId.toString(), "seconds"), names));
    }

    public void delete(UUID poolId) {
        redis.call(it -> it.del(PoolKeys.of(poolId.toString()).toArray(String[]::new)));
    }

    public void expire(UUID poolId, Duration after) {
        PoolKeys.of(poolId.toString()).forEach(key -> redis.call(it -> it.pexpire(key, after)));
    }

    private static Stream<Object> fields(AdmissionRow row) {
        var admission = row.admission();
        var state =
                switch (row.state()) {
                    case WAITLISTED -> "W";
                    case ADMITTED -> "H";
                    case SOLD -> "S";
                    case LEFT, RELEASED, REJECTED ->
                            throw new IllegalArgumentException(row.state() + " is not restored");
                };
        return Stream.of(
                admission.person(),
                state,
                admission.ticket(),
                admission.number() == null ? 0 : admission.number(),
                admission.quantity(),
                ScriptReply.micros(admission.arrivedAt()),
                admission.admittedAt() == null ? 0 : ScriptReply.micros(admission.admittedAt()),
                admission.reference(),
                Objects.requireNonNullElse(admission.request(), ""),
                admission.upTo(),
                row.releasedUnits(),
                admission.item());
    }

    private ScriptReply runWithItems(Script script, PoolRow pool, Object... first) {
        List<Object> arguments = new ArrayList<>(List.of(first));
        for (var item : pool.items()) {
            arguments.addAll(
                    List.of(
                            item.position(),
                            item.quantity(),
                            item.perPerson(),
                            item.isOver() ? 0 : 1));
        }
        return run(script, pool.poolId(), arguments.toArray());
    }

    private ScriptReply run(Script script, UUID poolId, Object... arguments) {
        return new ScriptReply(poolId, execute(script, PoolKeys.of(poolId.toString()), arguments));
    }

    private List<?> execute(Script script, List<String> keys, Object... arguments) {
        var texts = Arrays.stream(arguments).map(Object::toString).toArray(String[]::new);
        return redis.run(script.lua, keys, texts);
    }

    private static String source(String name) {
        try {
            return new ClassPathResource("lua/" + name + ".lua", PoolScriptClient.class)
                    .getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The files in `lua`, except for `pool.lua`, which precedes each of them.
    private enum Script {
        CONFIRMED,
        COUNT,
        COUNTS,
        END,
        ENTER,
        FINISH,
        HEAD,
        LEAVE,
        READ,
        REBUILD,
        REJECT,
        RESTORE,
        RESTORE_LOTS,
        SERVE,
        STATUS,
        STORED,
        TAKEOVER,
        UPDATE,
        WATERMARKS;

        @SuppressWarnings("ImmutableEnumChecker") // never changed
        private final RedisScript<?> lua =
                RedisScript.of(
                        source("pool") + source(name().toLowerCase(Locale.ROOT)), List.class);
    }

    /// @param entries all entries that the scripts have made
    /// @param hasDrawn whether some of them are those of a draw that was due
    /// @param replies one reply per arrival
    public record Entered(List<StreamEntry> entries, boolean hasDrawn, List<ScriptReply> replies) {}

    /// The counters of the last seconds.
    ///
    /// @param now the current second of the Redis clock
    public record Counts(Instant now, List<CountPerSecond> counts) {

        private static Counts of(ScriptReply reply) {
            var pairs = (List<?>) reply.items().get(1);
            List<CountPerSecond> counts = new ArrayList<>();
            for (int i = 0; i < pairs.size(); i += 2) {
                long count = Long.parseLong(pairs.get(i + 1).toString());
                counts.add(CountPerSecond.of(pairs.get(i).toString(), count));
            }
            return new Counts(Instant.ofEpochSecond(reply.number(0)), counts);
        }
    }
}
