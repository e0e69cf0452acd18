package com.winemall.firstcome.reconciliation;

import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.PoolOwner;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.postgres.JdbcPoolRepository;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.firstcome.rows.AdmissionRow;
import com.winemall.firstcome.rows.AdmissionState;
import com.winemall.firstcome.rows.PoolRow;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Recovers the admissions that PostgreSQL has committed and then lost, from their copies in Redis.
/// That has to happen before a rebuild deletes the copies.
///
/// A person who waited gets the same position on the waitlist. A person who was admitted is
/// admitted again if the [PoolOwner] allows it, and is otherwise notified. The admission is stored
/// in either case, so that the `AdmissionLog` agrees with its receipt.
public class AdmissionRecoveryService {

    private static final String LOST = "LOST";
    private static final Logger log = LoggerFactory.getLogger(AdmissionRecoveryService.class);

    private final JdbcPoolRepository pools;
    private final JdbcAdmissionRepository admissions;
    private final PoolScriptClient scripts;
    private final PoolOwner owner;
    private final Clock clock;

    AdmissionRecoveryService(
            JdbcPoolRepository pools,
            JdbcAdmissionRepository admissions,
            PoolScriptClient scripts,
            PoolOwner owner,
            Clock clock) {
        this.pools = pools;
        this.admissions = admissions;
        this.scripts = scripts;
        this.owner = owner;
        this.clock = clock;
    }

    /// Returns what Redis has as stored and PostgreSQL lacks, in the order of the tickets. It reads
    /// the people of the pool only if Redis has issued more tickets or numbers than there are rows.
    List<Admission> find(PoolRow pool) {
        var issued = scripts.issued(pool.poolId());
        var rows = admissions.counts(pool.poolId());
        if (issued.ticket() <= rows.ticket() && issued.number() <= rows.number()) {
            return List.of();
        }
        Map<Long, Admission> lost = new HashMap<>();
        scripts.readConfirmed(
                pool.poolId(),
                chunk -> {
                    Map<Long, Admission> stored = new HashMap<>();
                    admissions
                            .related(chunk)
                            .forEach(it -> stored.put(it.admission().ticket(), it.admission()));
                    for (var confirmed : chunk) {
                        var row = stored.get(confirmed.ticket());
                        if (row == null || (row.number() == null && confirmed.number() != null)) {
                            lost.putIfAbsent(confirmed.ticket(), confirmed);
                        }
                    }
                });
        return lost.values().stream().sorted(Comparator.comparingLong(Admission::ticket)).toList();
    }

    /// Stores the lost admissions. Call it while the pool's row is locked.
    ///
    /// @return whether there were any
    boolean recover(PoolRow pool) {
        var lost = find(pool);
        List<Admission> toNotify = new ArrayList<>();
        for (var lines : Admission.byReference(lost)) {
            boolean hasReentered = lines.stream().anyMatch(this::hasReentered);
            var first = lines.getFirst();
            if (first.number() == null) {
                boolean hasWaitlist =
                        pool.item(first.item())
                                .filter(it -> it.state() != PoolState.SETTLED)
                                .isPresent();
                save(
                        first,
                        hasWaitlist && !hasReentered
                                ? AdmissionState.WAITLISTED
                                : AdmissionState.LEFT);
            } else if (owner.readmitsAfterDataLoss()
                    && !hasReentered
                    && fit(lines)
                    && owner.admitted(lines).isEmpty()) {
                for (var line : lines) {
                    save(line, AdmissionState.ADMITTED);
                    pools.take(line.itemKey(), line.quantity());
                }
            } else {
                lines.forEach(line -> save(line, AdmissionState.REJECTED));
                toNotify.addAll(lines);
            }
        }
        if (!toNotify.isEmpty()) {
            owner.lost(toNotify);
        }
        if (!lost.isEmpty()) {
            log.atError()
                    .addKeyValue("pool", pool.poolId())
                    .addKeyValue("lost", lost.size())
                    .addKeyValue("notAdmittedAgain", toNotify.size())
                    .log("admissions recovered from Redis after database data loss");
        }
        return !lost.isEmpty();
    }

    private boolean hasReentered(Admission lost) {
        return admissions
                .ofPerson(lost.poolId(), lost.person(), lost.item())
                .filter(it ->
                        it.state() != AdmissionState.SOLD
                                && it.admission().ticket() != lost.ticket())
                .isPresent();
    }

    private boolean fit(List<Admission> lines) {
        var pool = pools.find(lines.getFirst().poolId()).orElseThrow();
        return lines.stream().allMatch(it -> it.quantity() <= pool.free(it.item()));
    }

    private void save(Admission admission, AdmissionState state) {
        admissions.save(
                List.of(
                        new AdmissionRow(
                                admission, state, state == AdmissionState.REJECTED ? LOST : null)),
                clock.instant());
    }
}
