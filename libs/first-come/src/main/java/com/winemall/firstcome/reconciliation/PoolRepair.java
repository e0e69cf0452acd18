package com.winemall.firstcome.reconciliation;

import com.winemall.audit.RepairKind;
import com.winemall.audit.repair.Repair;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.PoolOwner;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.postgres.JdbcPoolRepository;
import com.winemall.firstcome.rows.PoolRow;
import com.winemall.settings.language.Messages;
import java.util.ArrayList;
import java.util.List;

/// Rebuilds a pool that has drifted between Redis and PostgreSQL, and resumes it if the drift had
/// paused it.
public class PoolRepair implements Repair {

    private static final Messages TEXTS = Messages.named("pool-repair");

    private final JdbcPoolRepository poolRepository;
    private final PoolService pools;
    private final PoolAuditor audits;
    private final AdmissionRecoveryService lostAdmissions;
    private final PoolReconciler reconciler;
    private final PoolOwner owner;

    PoolRepair(
            JdbcPoolRepository poolRepository,
            PoolService pools,
            PoolAuditor audits,
            AdmissionRecoveryService lostAdmissions,
            PoolReconciler reconciler,
            PoolOwner owner) {
        this.poolRepository = poolRepository;
        this.pools = pools;
        this.audits = audits;
        this.lostAdmissions = lostAdmissions;
        this.reconciler = reconciler;
        this.owner = owner;
    }

    @Override
    public RepairKind kind() {
        return RepairKind.REBUILD_POOL;
    }

    @Override
    public List<Plan> plans(Request request) {
        return poolRepository.find(request.subject()).filter(this::differs).map(this::plan).stream()
                .toList();
    }

    private boolean differs(PoolRow pool) {
        return pool.state() != PoolState.SETTLED
                && (isPausedForDrift(pool) || audits.drift(pool.poolId()) != 0);
    }

    private static boolean isPausedForDrift(PoolRow pool) {
        return PoolAuditor.DRIFT.equals(pool.pauseReason());
    }

    private Plan plan(PoolRow pool) {
        var lost = Admission.byReference(lostAdmissions.find(pool));
        long admitted = lost.stream().filter(it -> it.getFirst().number() != null).count();
        List<RepairStep> steps = new ArrayList<>();
        if (admitted > 0) {
            steps.add(
                    owner.readmitsAfterDataLoss()
                            ? RepairStep.of(TEXTS.inAllLanguages("admittedAgain", admitted))
                            : RepairStep.of(TEXTS.inAllLanguages("winnersNotified", admitted)));
        }
        long waiting = lost.size() - admitted;
        if (waiting > 0) {
            steps.add(RepairStep.of(TEXTS.inAllLanguages("waitlistRestored", waiting)));
        }
        steps.add(RepairStep.of(TEXTS.inAllLanguages("countsCopied")));
        steps.add(RepairStep.of(TEXTS.inAllLanguages("reopened")));
        return new Plan("REBUILD_POOL", TEXTS.inAllLanguages("title"), steps, () -> rebuild(pool));
    }

    private void rebuild(PoolRow pool) {
        reconciler.rebuild(pool.poolId(), true);
        if (poolRepository.find(pool.poolId()).filter(PoolRepair::isPausedForDrift).isPresent()) {
            pools.resume(pool.poolId());
        }
    }
}
