package com.winemall.orchestrator.audit;

import com.winemall.audit.AuditRule;
import com.winemall.audit.order.NoticedDataLoss;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/// The scope of one audit run: full or incremental.
sealed interface AuditScope {

    Instant startedAt();

    /// The findings that were open or acknowledged when the run began.
    List<Finding> unresolved();

    /// Whether an earlier run has found this violation. It then needs no new grace period:
    /// otherwise any change of its order would resolve the finding, and end the order's hold.
    default boolean hasFinding(AuditRule rule, UUID id) {
        return unresolved().stream().anyMatch(it -> it.subject().equals(id) && it.ruleId() == rule);
    }

    /// The data losses for which order-service has stopped shipping until this run ends.
    default Set<NoticedDataLoss> dataLosses() {
        return Set.of();
    }

    /// Whether a paid order that breaks this rule counts even if it has just changed. After a data
    /// loss, an order would otherwise escape its hold because staff were packing it.
    default boolean isStrictAbout(AuditRule rule) {
        return rule.holdsOrder() && !dataLosses().isEmpty();
    }

    /// Whether the run is sure to find this violation again if it is still there. It may have
    /// passed the subject of a finding that another run has made meanwhile.
    default boolean covers(Finding finding) {
        return hasFinding(finding.ruleId(), finding.subject());
    }

    record Everything(Instant startedAt, List<Finding> unresolved, Set<NoticedDataLoss> dataLosses)
            implements AuditScope {}

    /// @param suspects the subjects of the open findings, which need not have changed
    record Changes(Instant startedAt, Instant since, Set<UUID> suspects, List<Finding> unresolved)
            implements AuditScope {

        @Override
        public boolean covers(Finding finding) {
            return suspects.contains(finding.subject()) && AuditScope.super.covers(finding);
        }
    }
}
