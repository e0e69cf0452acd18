package com.winemall.firstcome.upkeep;

import com.winemall.contracts.LocalizedText;
import com.winemall.firstcome.pool.PoolOwner;
import com.winemall.firstcome.pool.PoolRow;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.postgres.JdbcPools;
import com.winemall.starter.audit.Repair;
import java.util.ArrayList;
import java.util.List;

/// Rebuilds a pool about which Redis and PostgreSQL disagree, and opens it again if it was paused
/// for that reason.
public class PoolRepair implements Repair {

    private final JdbcPools rows;
    private final Pools pools;
    private final PoolAudits audits;
    private final LostAdmissions lostAdmissions;
    private final PoolReconciler reconciler;
    private final PoolOwner owner;

    PoolRepair(
            JdbcPools rows,
            Pools pools,
            PoolAudits audits,
            LostAdmissions lostAdmissions,
            PoolReconciler reconciler,
            PoolOwner owner) {
        this.rows = rows;
        this.pools = pools;
        this.audits = audits;
        this.lostAdmissions = lostAdmissions;
        this.reconciler = reconciler;
        this.owner = owner;
    }

    @Override
    public List<Plan> plans(Request request) {
        return request.id().flatMap(rows::find).filter(this::differs).map(this::plan).stream()
                .toList();
    }

    private boolean differs(PoolRow pool) {
        return pool.state() != PoolState.SETTLED
                && (isPausedForDrift(pool)
                        || audits.audit(pool.poolId()).filter(it -> it.drift() != 0).isPresent());
    }

    private static boolean isPausedForDrift(PoolRow pool) {
        return PoolAudits.DRIFT.equals(pool.pauseReason());
    }

    private Plan plan(PoolRow pool) {
        var lost = lostAdmissions.find(pool);
        long admitted = lost.stream().filter(it -> it.number() != null).count();
        List<Step> steps = new ArrayList<>();
        if (admitted > 0) {
            steps.add(
                    owner.admitsAgainAfterLoss()
                            ? Step.of(
                                    "Customers whose admission was lost: "
                                            + admitted
                                            + ". They are admitted again as far as there are units, and the others are told.",
                                    "당첨 기록이 유실된 고객 "
                                            + admitted
                                            + "명을 수량이 남아 있는 만큼 다시 당첨 처리하고, 나머지 고객에게는 알립니다.")
                            : Step.of(
                                    "Winners whose admission was lost: "
                                            + admitted
                                            + ". They are told, and their receipts stay valid.",
                                    "당첨 기록이 유실된 고객 " + admitted + "명에게 알립니다. 접수증은 계속 유효합니다."));
        }
        long waiting = lost.size() - admitted;
        if (waiting > 0) {
            steps.add(
                    Step.of(
                            "Customers who get their place in the queue back: " + waiting + ".",
                            "고객 " + waiting + "명의 대기 순번을 되돌립니다."));
        }
        steps.add(
                Step.of(
                        "Redis gets the counts of the database. New admissions get higher numbers than all that were given.",
                        "Redis의 수량을 데이터베이스에 맞춥니다. 새 당첨 번호는 지금까지 나간 번호 다음부터 시작합니다."));
        steps.add(
                Step.of(
                        "If it was paused because of the difference, it opens again.",
                        "이 차이 때문에 멈춰 있었다면 다시 엽니다."));
        return new Plan(
                "REBUILD_POOL",
                new LocalizedText("수량 다시 맞추기", "Rebuild the counts"),
                steps,
                () -> rebuild(pool));
    }

    private void rebuild(PoolRow pool) {
        reconciler.rebuild(pool.poolId(), true);
        if (rows.find(pool.poolId()).filter(PoolRepair::isPausedForDrift).isPresent()) {
            pools.resume(pool.poolId());
        }
    }
}
