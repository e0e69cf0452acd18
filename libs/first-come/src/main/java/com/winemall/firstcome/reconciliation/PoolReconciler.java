package com.winemall.firstcome.reconciliation;

import com.winemall.firstcome.admission.EntryWriter;
import com.winemall.firstcome.admission.StatisticsRecorder;
import com.winemall.firstcome.pool.PoolOwner;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.pool.StreamEntry;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.postgres.JdbcPoolRepository;
import com.winemall.firstcome.postgres.LotRepository;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.firstcome.redis.RedisPool;
import com.winemall.firstcome.redis.WatermarkTracker;
import com.winemall.firstcome.rows.ItemRow;
import com.winemall.firstcome.rows.PoolRow;
import com.winemall.firstcome.rows.PoolSequences;
import com.winemall.firstcome.rows.UnsyncedEnd;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;

/// Reconciles Redis with PostgreSQL, the source of truth, and persists Redis's pending decisions.
/// Several instances may reconcile the same pool at the same time.
public class PoolReconciler {

    private static final Logger log = LoggerFactory.getLogger(PoolReconciler.class);

    /// After this time, the instance that rebuilds a pool has probably crashed.
    private static final Duration REBUILD_TIMEOUT = Duration.ofSeconds(15);

    /// The TTL of a settled pool in Redis.
    private static final Duration RETENTION = Duration.ofDays(7);

    private final LotRepository lots;
    private final WatermarkTracker watermarks;
    private final JdbcPoolRepository pools;
    private final JdbcAdmissionRepository admissions;
    private final PoolScriptClient scripts;
    private final EntryWriter writer;
    private final AdmissionRecoveryService lostAdmissions;
    private final StatisticsRecorder statistics;
    private final PoolOwner owner;
    private final Clock clock;
    private final TransactionOperations transaction;

    PoolReconciler(
            LotRepository lots,
            WatermarkTracker watermarks,
            JdbcPoolRepository pools,
            JdbcAdmissionRepository admissions,
            PoolScriptClient scripts,
            EntryWriter writer,
            AdmissionRecoveryService lostAdmissions,
            StatisticsRecorder statistics,
            PoolOwner owner,
            Clock clock,
            TransactionOperations transaction) {
        this.lots = lots;
        this.watermarks = watermarks;
        this.pools = pools;
        this.admissions = admissions;
        this.scripts = scripts;
        this.writer = writer;
        this.lostAdmissions = lostAdmissions;
        this.statistics = statistics;
        this.owner = owner;
        this.clock = clock;
        this.transaction = transaction;
    }

    void reconcile(UUID poolId) {
        pools.find(poolId).ifPresent(pool -> reconcile(pool, scripts.read(poolId), true));
    }

    /// Does nothing if the two agree and nothing is pending.
    ///
    /// @param pool the pool row, read before `inRedis`
    /// @param unsynced whether the pool has ended admissions that are not applied in Redis yet
    void reconcile(PoolRow pool, RedisPool inRedis, boolean unsynced) {
        if (pool.state() != PoolState.SETTLED) {
            boolean lost = isLost(inRedis, pool);
            if (lost) {
                rebuild(pool.poolId(), false);
            }
            if (lost || !agree(inRedis, pool)) {
                update(pool.poolId());
            }
            if (inRedis.entries() > 0) {
                writer.write(scripts.takeOver(pool.poolId()));
            }
            if (inRedis.isDrawDue()) {
                draw(pool.poolId());
            }
            if (isWaitlistUnserved(inRedis)) {
                writeAndServe(pool.poolId(), scripts.serveWaitlist(pool.poolId()));
            }
        }
        if (unsynced) {
            syncEnds(pool);
        }
        if (inRedis.waitlistMoved()) {
            publishPositions(pool.poolId());
        }
        if (unsynced || inRedis.counts() > 0) {
            statistics.save(pool.poolId());
        }
        switch (pool.state()) {
            case OPEN, PAUSED -> settleClosedItems(pool);
            case CLOSED -> settle(pool.poolId());
            case SETTLED -> scripts.expire(pool.poolId(), RETENTION);
        }
    }

    /// Completes a lottery draw even if no entrant requests a result.
    private void draw(UUID poolId) {
        List<StreamEntry> entries;
        do {
            entries = scripts.draw(poolId, watermarks.earliest());
            writer.write(entries);
        } while (entries.size() >= PoolScriptClient.CHUNK);
    }

    /// An instance serves a long waitlist in several steps, and may have crashed in between.
    private static boolean isWaitlistUnserved(RedisPool inRedis) {
        return inRedis.state().equals("OPEN")
                && inRedis.items().values().stream()
                        .anyMatch(it -> it.free() > 0 && it.waiting() > 0);
    }

    private static boolean agree(RedisPool inRedis, PoolRow pool) {
        return inRedis.state().equals(pool.redisState())
                && pool.items().stream().allMatch(it -> agree(inRedis.item(it.position()), it))
                && (pool.isOver()
                        || inRedis.closes()
                                .equals(PoolScriptClient.microsOrEmpty(pool.closesAt())));
    }

    private static boolean agree(RedisPool.Item inRedis, ItemRow item) {
        return inRedis.quantity() == item.quantity() && inRedis.isOpen() != item.isOver();
    }

    private static boolean isLost(RedisPool inRedis, PoolRow pool) {
        // After a restart of Redis, a rebuild that was in progress has to start again.
        if (inRedis.state().equals("REBUILDING") && inRedis.sameRun()) {
            return inRedis.rebuilding().compareTo(REBUILD_TIMEOUT) > 0;
        }
        // Only a database that has lost data lacks an item.
        return !inRedis.exists()
                || !inRedis.sameRun()
                || inRedis.epoch() != pool.epoch()
                || inRedis.items().size() > pool.items().size();
    }

    /// @param isForced whether to rebuild a pool that Redis has not lost, because PostgreSQL has
    ///   lost data
    public void rebuild(UUID poolId, boolean isForced) {
        Optional<PoolRow> rebuilt =
                Objects.requireNonNull(transaction.execute(_ -> rebuildLocked(poolId, isForced)));
        rebuilt.ifPresent(pool -> {
            writeAndServe(poolId, scripts.finish(pool).entries(1));
            log.atInfo()
                    .addKeyValue("pool", poolId)
                    .addKeyValue("epoch", pool.epoch())
                    .log("pool rebuilt in Redis");
        });
    }

    /// Locks the pool's row, so that no other instance stores an admission that the rebuilt pool
    /// would miss. After the commit, entries of the earlier epoch are fenced off.
    private Optional<PoolRow> rebuildLocked(UUID poolId, boolean isForced) {
        var locked = pools.lock(List.of(poolId)).get(poolId);
        if (locked == null || !(isForced || isLost(scripts.read(poolId), locked))) {
            return Optional.empty();
        }
        // A lost admission that has ended since cannot be recovered. Its ticket and its number must
        // not be issued again, so the rebuilt pool continues after those that Redis has issued.
        boolean skipsIssued = lostAdmissions.recover(locked) || isForced;
        var issued = skipsIssued ? scripts.issued(poolId) : new PoolSequences(0, 0);
        // After a data loss, the database lacks lots that it has confirmed.
        lots.addMissing(scripts.undrawnLots(poolId));
        pools.setEpoch(poolId, locked.epoch() + 1);
        pools.countUnsynced(poolId);
        admissions.allSynced(poolId);
        statistics.recountAdmitted(poolId);
        var pool = pools.find(poolId).orElseThrow();
        var last = admissions.last(poolId);
        scripts.rebuild(
                pool,
                Math.max(last.ticket(), issued.ticket()),
                Math.max(last.number(), issued.number()),
                admissions.lastArrival(poolId));
        var chunk = admissions.current(poolId, 0, PoolScriptClient.CHUNK);
        while (!chunk.isEmpty()) {
            scripts.restore(poolId, chunk);
            long lastTicket = chunk.getLast().admission().ticket();
            chunk = admissions.current(poolId, lastTicket, PoolScriptClient.CHUNK);
        }
        for (var next = lots.current(poolId, null);
                !next.isEmpty();
                next = lots.current(poolId, next.getLast())) {
            scripts.restoreLots(poolId, next);
        }
        return Optional.of(pool);
    }

    private void update(UUID poolId) {
        var pool = pools.find(poolId).orElseThrow();
        var inRedis = scripts.read(poolId);
        if (inRedis.epoch() == pool.epoch() && !agree(inRedis, pool)) {
            var reply = scripts.update(pool);
            if (reply.text(0).equals("DONE")) {
                writeAndServe(poolId, reply.entries(1));
            }
        }
    }

    /// Applies ended admissions in Redis, which may admit people from the waitlist.
    private void syncEnds(PoolRow pool) {
        var ends = admissions.unsynced(pool.poolId(), PoolScriptClient.CHUNK);
        while (!ends.isEmpty() && syncEnds(pool, ends)) {
            ends = admissions.unsynced(pool.poolId(), PoolScriptClient.CHUNK);
        }
    }

    /// @return whether all were applied
    private boolean syncEnds(PoolRow pool, List<UnsyncedEnd> ends) {
        // If an item was cut or closed since it was read, these units must go to no other person.
        if (pools.find(pool.poolId()).orElseThrow().items().stream()
                .anyMatch(current ->
                        pool.item(current.position())
                                .filter(previous ->
                                        previous.quantity() <= current.quantity()
                                                && previous.isOver() == current.isOver())
                                .isEmpty())) {
            update(pool.poolId());
        }
        List<UnsyncedEnd> synced = new ArrayList<>();
        List<StreamEntry> served = new ArrayList<>();
        for (var end : ends) {
            var reply = scripts.end(end);
            if (reply.text(0).equals("DONE")) {
                synced.add(end);
                served.addAll(reply.entries(1));
            }
        }
        admissions.synced(synced);
        writeAndServe(pool.poolId(), served);
        if (synced.size() < ends.size() && pool.state() == PoolState.SETTLED) {
            // Redis has deleted the settled pool.
            transaction.executeWithoutResult(_ -> {
                pools.countUnsynced(pool.poolId());
                admissions.allSynced(pool.poolId());
            });
        }
        return synced.size() == ends.size();
    }

    private void publishPositions(UUID poolId) {
        var at = clock.instant();
        var head = scripts.waitlistHead(poolId);
        if (!head.isEmpty()) {
            transaction.executeWithoutResult(_ -> owner.waitlistMoved(head, at));
        }
    }

    private void settle(UUID poolId) {
        var inRedis = scripts.read(poolId);
        if (!inRedis.state().equals("CLOSED")
                || inRedis.entries() > 0
                || !admissions.unsynced(poolId, 1).isEmpty()) {
            return;
        }
        statistics.save(poolId);
        // The TTL is set before the commit. A settled pool is not reconciled again, so a crash
        // right after the commit would leave its keys in Redis forever.
        scripts.expire(poolId, RETENTION);
        transaction.executeWithoutResult(_ -> {
            owner.settling(poolId);
            var pool = Objects.requireNonNull(pools.lock(List.of(poolId)).get(poolId));
            if (pool.state() == PoolState.CLOSED) {
                lostAdmissions.recover(pool);
                var recovered = pools.find(poolId).orElseThrow();
                pools.changeState(poolId, List.of(PoolState.CLOSED), PoolState.SETTLED, null);
                settleItems(recovered, _ -> true);
            }
        });
    }

    /// Settles the items that were closed alone, once Redis has closed them too and their
    /// admissions are stored.
    private void settleClosedItems(PoolRow read) {
        if (read.items().stream().noneMatch(it -> it.state() == PoolState.CLOSED)) {
            return;
        }
        var poolId = read.poolId();
        var inRedis = scripts.read(poolId);
        transaction.executeWithoutResult(_ -> {
            owner.settling(poolId);
            settleItems(
                    Objects.requireNonNull(pools.lock(List.of(poolId)).get(poolId)),
                    item -> {
                        var copy = inRedis.items().get(item.position());
                        return copy != null && !copy.isOpen() && copy.unwritten() == 0;
                    });
        });
    }

    private void settleItems(PoolRow locked, Predicate<ItemRow> isStored) {
        var items =
                locked.items().stream()
                        .filter(it -> it.state() == PoolState.CLOSED)
                        .filter(isStored)
                        .toList();
        items.forEach(it -> pools.changeItemState(it.itemId(), PoolState.SETTLED));
        // The waitlists are ended only now, because until all entries were stored, one of them
        // could still admit a waiting person.
        var waiting = admissions.endWaiting(locked.poolId(), clock.instant());
        if (!waiting.isEmpty()) {
            owner.unserved(waiting);
        }
        items.forEach(it -> owner.settled(it.itemId(), it.free()));
    }

    /// Stores entries, and goes on serving the waitlist if a script has stopped at its limit.
    private void writeAndServe(UUID poolId, List<StreamEntry> entries) {
        writer.write(entries);
        int served = entries.size();
        while (served >= PoolScriptClient.CHUNK) {
            var more = scripts.serveWaitlist(poolId);
            writer.write(more);
            served = more.size();
        }
    }
}
