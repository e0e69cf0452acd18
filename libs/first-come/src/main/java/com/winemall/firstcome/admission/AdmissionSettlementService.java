package com.winemall.firstcome.admission;

import com.winemall.firstcome.pool.AdmissionState;
import com.winemall.firstcome.pool.ItemKey;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.postgres.JdbcPoolRepository;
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
        end(
                references,
                List.of(AdmissionState.ADMITTED, AdmissionState.SOLD),
                AdmissionState.RELEASED,
                code);
    }

    /// Marks the units as sold, once they are paid. They can still be released later.
    public void sell(Collection<UUID> references, String code) {
        end(references, List.of(AdmissionState.ADMITTED), AdmissionState.SOLD, code);
    }

    /// Releases some of the units to the pool, where the people on the waitlist receive them first.
    /// The admissions keep their receipts, and the released units still count towards each person's
    /// limit. Unknown references are ignored, and the method is idempotent.
    ///
    /// @param remaining the units that each admission keeps, by its reference and its item's ID
    public void reduce(Map<UUID, Map<UUID, Integer>> remaining) {
        if (!admissions.lockPoolsOf(remaining.keySet())) {
            return;
        }
        admissions
                .reduce(remaining)
                .forEach((item, units) -> {
                    pools.take(item, -units);
                    AfterCommit.run(() -> dirtyPools.add(item.poolId()));
                });
    }

    private void end(
            Collection<UUID> references,
            List<AdmissionState> from,
            AdmissionState to,
            String code) {
        if (!admissions.lockPoolsOf(references)) {
            return;
        }
        Map<ItemKey, Long> units = new HashMap<>();
        for (var end : admissions.end(references, from, to, code, clock.instant())) {
            units.merge(
                    new ItemKey(end.poolId(), end.item()),
                    (long) end.quantity() - end.releasedUnits(),
                    Long::sum);
        }
        units.forEach((item, ended) -> {
            if (to == AdmissionState.RELEASED) {
                pools.take(item, -ended);
            }
            AfterCommit.run(() -> dirtyPools.add(item.poolId()));
        });
    }
}
