package com.winemall.orchestrator.audit;

import static java.util.stream.Collectors.toSet;

import com.winemall.audit.Check;
import com.winemall.audit.SubjectKind;
import com.winemall.audit.order.NoticedDataLoss;
import com.winemall.orchestrator.audit.rules.FactFilter;
import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Checkpoints the audit, so that scheduled runs are incremental without losing earlier findings
/// (ADR 15).
@Component
class AuditCheckpointRepository {

    /// Each run goes back this far before the start of the last one. That covers the grace periods,
    /// transactions that were still open, and clocks that differ.
    static final Duration OVERLAP = Duration.ofMinutes(5);

    private final JdbcClient jdbc;
    private final AuditFindingRepository findings;
    private final Clock clock;

    AuditCheckpointRepository(JdbcClient jdbc, AuditFindingRepository findings, Clock clock) {
        this.jdbc = jdbc;
        this.findings = findings;
        this.clock = clock;
    }

    AuditScope everything() {
        return everythingAfter(Set.of());
    }

    AuditScope everythingAfter(Set<NoticedDataLoss> dataLosses) {
        return new AuditScope.Everything(clock.instant(), findings.unresolved(), dataLosses);
    }

    /// Returns the changes since the last run, plus the subjects of open findings. Falls back to a
    /// full audit if they cannot be determined.
    AuditScope changes() {
        var checkedUntil =
                jdbc.sql("select checked_until from shop_audit")
                        .query(OffsetDateTime.class)
                        .optional();
        var unresolved = findings.unresolved();
        var suspects =
                unresolved.stream()
                        .filter(finding -> finding.acknowledgement() == null)
                        .map(Finding::subject)
                        .collect(toSet());
        return checkedUntil.isEmpty() || suspects.size() > FactFilter.IDS_MAX
                ? everything()
                : new AuditScope.Changes(
                        clock.instant(),
                        checkedUntil.get().toInstant().minus(OVERLAP),
                        suspects,
                        unresolved);
    }

    /// Advances the checkpoint once a run's findings are stored. If a rule could not be checked,
    /// the next run covers the same changes again. If a rule's violations were truncated, only a
    /// full audit finds the rest.
    void advance(AuditScope scope, List<Check> checks) {
        if (checks.stream().anyMatch(AuditCheckpointRepository::isTruncated)) {
            jdbc.sql("update shop_audit set checked_until = null").update();
        } else if (checks.stream().allMatch(AuditCheckpointRepository::hasRun)) {
            jdbc.sql(
                            "update shop_audit set checked_until = :until where :all or checked_until is not null")
                    .param("until", scope.startedAt().atOffset(ZoneOffset.UTC))
                    .param("all", scope instanceof AuditScope.Everything)
                    .update();
        }
    }

    /// Whether these checks identify every order that has to be put on hold.
    static boolean identifyAllOrdersInDoubt(List<Check> checks) {
        return checks.stream()
                .filter(it ->
                        it.ruleId().holdsOrder()
                                || it.ruleId().subjectKind() == SubjectKind.SERVICE)
                .allMatch(it -> hasRun(it) && !isTruncated(it));
    }

    static boolean hasRun(Check check) {
        return check.holds() || check.offenders() != null;
    }

    private static boolean isTruncated(Check check) {
        var offenders = check.offenders();
        return offenders != null && offenders.total() > offenders.violations().size();
    }
}
