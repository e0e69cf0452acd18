package com.winemall.orchestrator.audit;

import com.winemall.starter.audit.Check;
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
    default boolean knows(String sentence, UUID id) {
        return unresolved().stream()
                .anyMatch(
                        it -> it.subject().equals(id.toString()) && it.rule().startsWith(sentence));
    }

    /// Whether the run is sure to find this violation again if it is still there.
    default boolean covers(Finding finding) {
        return !(this instanceof Changes changes)
                || Check.idsIn(finding.detail()).allMatch(changes.suspects()::contains);
    }

    record Everything(Instant startedAt, List<Finding> unresolved) implements Scope {}

    /// @param suspects the ids that open findings name, which need not have changed
    record Changes(Instant startedAt, Instant since, Set<UUID> suspects, List<Finding> unresolved)
            implements Scope {}
}
