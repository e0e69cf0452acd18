package com.winemall.orchestrator.audit;

import com.winemall.audit.AuditRule;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/// What one run of the audit looks at.
sealed interface Scope {

    Instant startedAt();

    /// The findings that were open or acknowledged when the run began.
    List<Finding> unresolved();

    /// Whether an earlier run has found this violation. It then needs no new grace period:
    /// otherwise any change of its order would resolve the finding, and end the order's hold.
    default boolean knows(AuditRule rule, UUID id) {
        return unresolved().stream().anyMatch(it -> it.subject().equals(id) && it.ruleId() == rule);
    }

    /// Whether the run is sure to find this violation again if it is still there.
    default boolean covers(Finding finding) {
        return !(this instanceof Changes changes) || changes.suspects().contains(finding.subject());
    }

    record Everything(Instant startedAt, List<Finding> unresolved) implements Scope {}

    /// @param suspects the subjects of the open findings, which need not have changed
    record Changes(Instant startedAt, Instant since, Set<UUID> suspects, List<Finding> unresolved)
            implements Scope {}
}
