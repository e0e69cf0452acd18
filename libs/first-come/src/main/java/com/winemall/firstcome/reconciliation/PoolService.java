package com.winemall.firstcome.reconciliation;

import com.winemall.firstcome.admission.DirtyPoolQueue;
import com.winemall.firstcome.pool.ItemKey;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.pool.PoolTerms;
import com.winemall.firstcome.pool.PoolView;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository.Sums;
import com.winemall.firstcome.postgres.JdbcPoolRepository;
import com.winemall.firstcome.reconciliation.PoolAudit.Side;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.firstcome.rows.ItemRow;
import com.winemall.firstcome.rows.PoolRow;
import com.winemall.starter.database.commit.AfterCommit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Opens, changes and closes pools. Each method changes PostgreSQL, in the current transaction if
/// there is one. Redis is updated soon after the commit, or when it is available again. Except for
/// [#grow], [#shrink] and [#cut], the methods are idempotent.
public class PoolService {

    private static final Logger log = LoggerFactory.getLogger(PoolService.class);

    private final JdbcPoolRepository poolRepository;
    private final JdbcAdmissionRepository admissions;
    private final PoolScriptClient scripts;
    private final PoolReconciler reconciler;
    private final DirtyPoolQueue dirtyPools;
    private final TransactionOperations transaction;

    PoolService(
            JdbcPoolRepository poolRepository,
            JdbcAdmissionRepository admissions,
            PoolScriptClient scripts,
            PoolReconciler reconciler,
            DirtyPoolQueue dirtyPools,
            TransactionOperations transaction) {
        this.poolRepository = poolRepository;
        this.admissions = admissions;
        this.scripts = scripts;
        this.reconciler = reconciler;
        this.dirtyPools = dirtyPools;
        this.transaction = transaction;
    }

    /// Creates and opens the pool, or adds the item to it. What exists already is not changed.
    public void open(PoolTerms terms) {
        change(terms.poolId(), () -> poolRepository.insert(terms));
    }

    /// Stops new admissions. The waitlist keeps its order.
    public void pause(UUID poolId, String reason) {
        change(
                poolId,
                () ->
                        poolRepository.changeState(
                                poolId, List.of(PoolState.OPEN), PoolState.PAUSED, reason));
    }

    public void resume(UUID poolId) {
        change(
                poolId,
                () ->
                        poolRepository.changeState(
                                poolId, List.of(PoolState.PAUSED), PoolState.OPEN, null));
    }

    /// Adds units. People on the waitlist get them first.
    public void grow(UUID itemId, long units) {
        poolRepository
                .ofItem(itemId)
                .ifPresent(pool ->
                        change(
                                pool.poolId(),
                                () -> {
                                    lock(pool);
                                    poolRepository.resize(itemId, units);
                                }));
    }

    /// Removes units that no stored admission has. Call it in a transaction. If Redis has just
    /// admitted a person to these units, that admission is rejected before it is confirmed.
    ///
    /// @return false if the item is closed or has too few free units; nothing has changed then
    public boolean shrink(UUID itemId, long units) {
        return removeUnits(itemId, units, item -> !item.isOver() && item.free() >= units);
    }

    /// Removes units that no longer exist, even if admissions have them. The owner ends such
    /// admissions, and their units then go to no other person. Call it in a transaction.
    ///
    /// @return false if the item is closed; nothing has changed then
    public boolean cut(UUID itemId, long units) {
        return removeUnits(itemId, units, item -> !item.isOver());
    }

    private boolean removeUnits(UUID itemId, long units, Predicate<ItemRow> isAllowed) {
        var pool =
                poolRepository
                        .ofItem(itemId)
                        .map(this::lock)
                        .filter(it -> isAllowed.test(it.item(itemId).orElseThrow()));
        pool.ifPresent(it -> change(it.poolId(), () -> poolRepository.resize(itemId, -units)));
        return pool.isPresent();
    }

    private PoolRow lock(PoolRow pool) {
        return Objects.requireNonNull(
                poolRepository.lock(List.of(pool.poolId())).get(pool.poolId()));
    }

    /// Returns the units of the stored admissions that are held or sold.
    public long takenUnits(UUID itemId) {
        return poolRepository
                .ofItem(itemId)
                .flatMap(pool -> pool.item(itemId))
                .map(ItemRow::taken)
                .orElse(0L);
    }

    /// Changes the automatic closing time of this item's pool. Call it in a transaction.
    ///
    /// @return false if the pool is closed already
    public boolean closeAt(UUID itemId, Instant closesAt) {
        poolRepository
                .ofItem(itemId)
                .ifPresent(pool -> AfterCommit.run(() -> dirtyPools.add(pool.poolId())));
        return poolRepository.closeAt(itemId, closesAt);
    }

    /// Closes the pool if its closing time has passed.
    void closeIfOver(UUID poolId, Instant now) {
        change(poolId, () -> poolRepository.closeIfOver(poolId, now));
    }

    /// Stops new admissions to an item permanently, and closes the pool with its last open item.
    /// `PoolOwner.settled` is called when the item's earlier admissions are stored.
    public void close(UUID itemId) {
        poolRepository
                .ofItem(itemId)
                .ifPresent(pool -> change(pool.poolId(), () -> close(lock(pool), itemId)));
    }

    private void close(PoolRow locked, UUID itemId) {
        var open = locked.items().stream().filter(it -> !it.isOver()).map(ItemRow::itemId).toList();
        if (open.equals(List.of(itemId))) {
            poolRepository.changeState(
                    locked.poolId(), List.of(locked.state()), PoolState.CLOSED, null);
        } else if (open.contains(itemId)) {
            poolRepository.changeItemState(itemId, PoolState.CLOSED);
        }
    }

    /// Returns an item's counts from Redis, falling back to PostgreSQL if Redis does not respond or
    /// has no current copy of the pool.
    public Optional<PoolView> find(UUID itemId) {
        return Optional.ofNullable(findAll(List.of(itemId)).get(itemId));
    }

    /// Like [#find], for many items at once.
    public Map<UUID, PoolView> findAll(Collection<UUID> itemIds) {
        var found = poolRepository.ofItems(itemIds);
        var inRedis =
                scripts.readAll(
                        found.stream()
                                .filter(pool -> pool.state() != PoolState.SETTLED)
                                .map(PoolRow::poolId)
                                .toList());
        Map<UUID, PoolView> views = new HashMap<>();
        List<PoolRow> others = new ArrayList<>();
        for (var pool : found) {
            var redisPool = inRedis.get(pool.poolId());
            if (redisPool != null
                    && redisPool.epoch() == pool.epoch()
                    && redisPool.sameRun()
                    && redisPool.items().size() == pool.items().size()) {
                for (var item : pool.items()) {
                    views.put(
                            item.itemId(),
                            view(
                                    pool,
                                    item,
                                    Side.of(redisPool.item(item.position()), pool.epoch())));
                }
            } else {
                others.add(pool);
            }
        }
        if (!others.isEmpty()) {
            var sums = admissions.sums(others.stream().map(PoolRow::poolId).toList());
            for (var pool : others) {
                for (var item : pool.items()) {
                    var ofItem =
                            sums.getOrDefault(
                                    new ItemKey(pool.poolId(), item.position()), Sums.NONE);
                    views.put(item.itemId(), view(pool, item, Side.of(item, pool.epoch(), ofItem)));
                }
            }
        }
        views.keySet().retainAll(Set.copyOf(itemIds));
        return views;
    }

    private static PoolView view(PoolRow pool, ItemRow item, Side side) {
        return new PoolView(
                pool.poolId(),
                item.state(),
                pool.pauseReason(),
                Math.max(0, side.free()),
                side.held(),
                side.sold(),
                side.withdrawn(),
                side.waiting());
    }

    private void change(UUID poolId, Runnable change) {
        if (TransactionSynchronizationManager.isActualTransactionActive()) {
            change.run();
            AfterCommit.run(() -> dirtyPools.add(poolId));
            return;
        }
        transaction.executeWithoutResult(_ -> change.run());
        try {
            reconciler.reconcile(poolId);
        } catch (DataAccessException e) {
            log.atWarn()
                    .addKeyValue("pool", poolId)
                    .setCause(e)
                    .log("pool not updated in Redis; will be retried");
        }
    }
}
