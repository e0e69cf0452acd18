package com.winemall.order.sales.release;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Check;
import com.winemall.audit.Comparison;
import com.winemall.audit.Violation;
import com.winemall.firstcome.reconciliation.PoolAudit;
import com.winemall.firstcome.reconciliation.PoolAuditor;
import com.winemall.order.sales.SaleRepository;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;

/// Compares the unit counts of open releases in Redis with those in the database.
@Component
class PoolDriftCheck implements Comparison {

    private static final AuditRule RULE = AuditRule.RELEASE_MATCHES_REDIS;

    private final SaleRepository sales;
    private final PoolAuditor audits;

    PoolDriftCheck(SaleRepository sales, PoolAuditor audits) {
        this.sales = sales;
        this.audits = audits;
    }

    @Override
    public Check compare() {
        try {
            var drifting =
                    sales.withOpenPools().stream()
                            .flatMap(release -> audits.audit(release.id().value()).stream())
                            .filter(audit -> audit.drift() != 0)
                            .map(audit -> new Violation(audit.poolId(), text(audit)))
                            .toList();
            return Check.of(RULE, drifting);
        } catch (DataAccessException e) {
            return Check.notRun(RULE, "cannot be checked: " + e.getMessage());
        }
    }

    private static String text(PoolAudit audit) {
        return "%s differs by %d units: Redis counts %s, and PostgreSQL %s"
                .formatted(
                        audit.poolId(), audit.drift(), text(audit.redis()), text(audit.database()));
    }

    private static String text(PoolAudit.Side counts) {
        return "%d free, %d held, %d sold, %d withdrawn and %d in flight"
                .formatted(
                        counts.free(),
                        counts.held(),
                        counts.sold(),
                        counts.withdrawn(),
                        counts.inFlight());
    }
}
