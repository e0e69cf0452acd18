package com.winemall.orchestrator.audit;

import static com.winemall.starter.database.jdbc.SqlArrays.booleans;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.audit.Check;
import com.winemall.audit.SubjectKind;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// The result of the last audit, and when the next one is due.
@Component
class AuditResultRepository {

    /// A newly broken invariant is rechecked soon, in case it is a false positive. So is a service
    /// for as long as it does not respond, because it is probably restarting.
    static final Duration RECHECK_DELAY = Duration.ofSeconds(30);

    private final JdbcClient jdbc;
    private final Clock clock;

    AuditResultRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Makes the next audit due after this time at the latest, even while a release starts.
    void scheduleWithin(Duration delay) {
        jdbc.sql("update shop_audit set is_awaited = true, due_at = least(due_at, :dueAt)")
                .param("dueAt", utc(clock.instant().plus(delay)))
                .update();
    }

    @Transactional
    void save(List<Check> checks) {
        var broken =
                checks.stream()
                        .filter(check -> !check.holds())
                        .map(check -> check.ruleId().name())
                        .toList();
        var brokenBefore =
                jdbc.sql("select rule from shop_audit_check where not holds")
                        .query(String.class)
                        .set();
        boolean isServiceDown =
                checks.stream()
                        .filter(check -> check.ruleId().subjectKind() == SubjectKind.SERVICE)
                        .anyMatch(check -> !AuditCheckpointRepository.hasRun(check));
        var now = clock.instant();
        jdbc.sql(
                        """
                        update shop_audit
                        set ran_at = :now,
                            due_at = case when :recheck then least(due_at, :recheckAt) else due_at end
                        """)
                .param("now", utc(now))
                .param("recheck", isServiceDown || !brokenBefore.containsAll(broken))
                .param("recheckAt", utc(now.plus(RECHECK_DELAY)))
                .update();
        jdbc.sql("delete from shop_audit_check").update();
        jdbc.sql(
                        """
                        insert into shop_audit_check (position, rule, holds, detail)
                        select position, rule, holds, detail
                        from unnest(:rules::text[], :holds::boolean[], :details::text[])
                             with ordinality as found (rule, holds, detail, position)
                        """)
                .param("rules", texts(checks, check -> check.ruleId().name()))
                .param("holds", booleans(checks, Check::holds))
                .param("details", texts(checks, Check::detail))
                .update();
    }

    @Transactional(readOnly = true)
    Findings latest() {
        // Read progress first, so that a response showing no active run includes that run's result.
        var percent =
                jdbc.sql(
                                "select percent from shop_audit where running is not null or requested is not null")
                        .query(Integer.class)
                        .optional();
        var ranAt =
                jdbc.sql("select ran_at from shop_audit where ran_at is not null")
                        .query(RecordMapper.column(Instant.class))
                        .optional();
        var checks =
                jdbc.sql(
                                "select rule as rule_id, holds, detail, null as offenders from shop_audit_check "
                                        + AuditFindingRepository.OF_KNOWN_RULES
                                        + "order by position")
                        .query(RecordMapper.of(Check.class))
                        .list();
        return new Findings(ranAt.orElse(null), checks, percent.orElse(null));
    }

    /// The result of the latest consistency audit.
    ///
    /// @param ranAt when the audit ran; absent if none has run
    /// @param checks the result of each rule
    /// @param percentDone the progress of the next audit, in percent; absent unless a background
    ///   audit is queued or running
    record Findings(@Nullable Instant ranAt, List<Check> checks, @Nullable Integer percentDone) {}
}
