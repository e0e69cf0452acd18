package com.winemall.firstcome.admission;

import com.winemall.firstcome.pool.ItemKey;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.postgres.JdbcPoolRepository;
import com.winemall.firstcome.rows.AdmissionState;
import com.winemall.firstcome.rows.UnsyncedEnd;
import com.winemall.starter.database.commit.AfterCommit;
import java.time.Clock;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// Records that the units of admissions were sold or released. The pool's owner calls these methods
/// in the transaction that makes the change. Redis is updated after the commit, exactly once.
public class AdmissionSettlementService {

    private final JdbcPoolRepository pools;
    private final JdbcAdmissionRepository admissions;
    private final DirtyPoolQueue dirtyPools;
    private final Clock clock;

    AdmissionSettlementService(
            JdbcPoolRepository pools,
            JdbcAdmissionRepository admissions,
            DirtyPoolQueue dirtyPools,
            Clock clock) {
        this.pools = pools;
        this.admissions = admissions;
        this.dirtyPools = dirtyPools;
        this.clock = clock;
    }

    /// Releases the units to the pool, where the people on the waitlist receive them first. Unknown
    /// references and admissions that were released before are ignored.
    ///
    /// @param code the statistics code, such as `timedOut`
    public void release(Collection<UUID> references, String code) {
        var from = List.of(AdmissionState.ADMITTED, AdmissionState.SOLD);
        Map<ItemKey, Long> units = new HashMap<>();
        for (var end : end(references, from, AdmissionState.RELEASED, code)) {
            units.merge(
                    new ItemKey(end.poolId(), end.item()),
                    (long) end.quantity() - end.releasedUnits(),
                    Long::sum);
        }
        units.forEach(this::returnToPool);
    }

    /// Marks the units as sold, once they are paid. They can still be released later.
    ///
    /// A sale frees no unit, so it does not wake the reconciler. The next periodic reconciliation
    /// applies all new sales in Redis together.
    public void sell(Collection<UUID> references, String code) {
        end(references, List.of(AdmissionState.ADMITTED), AdmissionState.SOLD, code);
    }

    /// Releases some of the units to the pool, where the people on the waitlist receive them first.
    /// The admissions keep their receipts, and the released units still count towards each person's
    /// limit. Unknown references are ignored, and the method is idempotent.
    ///
    /// @param remaining the units that each admission keeps, by its reference and its item's ID
    public void reduce(Map<UUID, Map<UUID, Integer>> remaining) {
        if (admissions.lockPoolsOf(remaining.keySet())) {
            admissions.reduce(remaining).forEach(this::returnToPool);
        }
    }

    private List<UnsyncedEnd> end(
            Collection<UUID> references,
            List<AdmissionState> from,
            AdmissionState to,
            String code) {
        return admissions.lockPoolsOf(references)
                ? admissions.end(references, from, to, code, clock.instant())
                : List.of();
    }

    private void returnToPool(ItemKey item, long units) {
        pools.take(item, -units);
        AfterCommit.run(() -> dirtyPools.add(item.poolId()));
    }
}
