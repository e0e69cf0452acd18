package com.winemall.orchestrator.audit;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Check;
import com.winemall.audit.Violation;
import com.winemall.audit.order.NoticedDataLoss;
import com.winemall.audit.order.OrderFindings;
import com.winemall.contracts.OrderId;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/// The table `audit_finding`. A finding is identified by its rule and its subject until it is
/// resolved. If the same violation comes back later, it is a new finding.
@Repository
class AuditFindingRepository {

    /// Leaves out the rows of rules that this version does not have. No audit could resolve them.
    static final String OF_KNOWN_RULES =
            Stream.of(AuditRule.values())
                    .map(AuditRule::name)
                    .collect(joining("', '", "where rule in ('", "') "));

    private static final String SELECT =
            """
            select id, rule, subject, detail, found_at, acknowledged_at, acknowledged_by, reason,
                   repaired_at, repaired_by, repair, resolved_at
            from audit_finding
            """
                    + OF_KNOWN_RULES;

    private static final RecordMapper<Finding> FINDINGS =
            RecordMapper.of(Finding.class)
                    .flatten(Finding.Acknowledgement.class, Finding.RepairRun.class)
                    .rename("ruleId", "rule")
                    .rename("acknowledgement.by", "acknowledged_by")
                    .rename("acknowledgement.at", "acknowledged_at")
                    .rename("repair.name", "repair")
                    .rename("repair.by", "repaired_by")
                    .rename("repair.at", "repaired_at");

    private final JdbcClient jdbc;
    private final IdGenerator ids;
    private final Clock clock;

    AuditFindingRepository(JdbcClient jdbc, IdGenerator ids, Clock clock) {
        this.jdbc = jdbc;
        this.ids = ids;
        this.clock = clock;
    }

    /// Stores an audit's violations and resolves findings that no longer occur. A failed or
    /// truncated check resolves nothing, and an incremental audit resolves only the findings in its
    /// scope.
    ///
    /// @return the checks without the violations that operators have acknowledged
    @Transactional
    List<Check> record(AuditScope scope, List<Check> checks) {
        // Two audits that end at the same time would otherwise deadlock.
        jdbc.sql("select id from shop_audit for update").query(Boolean.class).single();
        var before = unresolved();
        return checks.stream().map(check -> record(scope, check, before)).toList();
    }

    private Check record(AuditScope scope, Check check, List<Finding> before) {
        var existing = before.stream().filter(it -> it.ruleId() == check.ruleId()).toList();
        var offenders = check.offenders();
        if (offenders == null) {
            if (check.holds()) {
                resolveExcept(existing, Set.of(), scope);
            }
            return check;
        }
        var details =
                offenders.violations().stream()
                        .collect(
                                groupingBy(
                                        Violation::subject,
                                        mapping(Violation::detail, joining("; "))));
        store(check.ruleId(), details);
        long omitted = offenders.total() - offenders.violations().size();
        if (omitted == 0) {
            resolveExcept(existing, details.keySet(), scope);
        }
        var acknowledged =
                existing.stream()
                        .filter(it -> it.acknowledgement() != null)
                        .map(Finding::subject)
                        .toList();
        var open =
                offenders.violations().stream()
                        .filter(it -> !acknowledged.contains(it.subject()))
                        .toList();
        return Check.of(check.ruleId(), open, open.size() + omitted);
    }

    private void store(AuditRule rule, Map<UUID, String> details) {
        jdbc.sql(
                        """
                        insert into audit_finding (id, rule, subject, detail, found_at)
                        select id, :rule, subject, detail, :now
                        from unnest(:ids::uuid[], :subjects::uuid[], :details::text[])
                            as found (id, subject, detail)
                        on conflict (rule, subject) where resolved_at is null
                            do update set detail = excluded.detail
                        """)
                .param("rule", rule.name())
                .param("now", utc(clock.instant()))
                .param("ids", texts(details.entrySet(), _ -> ids.next()))
                .param("subjects", texts(details.entrySet(), Map.Entry::getKey))
                .param("details", texts(details.entrySet(), Map.Entry::getValue))
                .update();
    }

    private void resolveExcept(List<Finding> existing, Set<UUID> subjects, AuditScope scope) {
        var resolved =
                existing.stream()
                        .filter(it -> !subjects.contains(it.subject()) && scope.covers(it))
                        .toList();
        if (!resolved.isEmpty()) {
            jdbc.sql("update audit_finding set resolved_at = :now where id = any(:ids::uuid[])")
                    .param("ids", texts(resolved, Finding::id))
                    .param("now", utc(clock.instant()))
                    .update();
        }
    }

    /// Returns the findings that are open or acknowledged.
    List<Finding> unresolved() {
        return jdbc.sql(SELECT + "and resolved_at is null").query(FINDINGS).list();
    }

    OrderFindings orderFindings(Set<NoticedDataLoss> audited) {
        var unresolved = unresolved();
        return new OrderFindings(
                orders(unresolved, Finding::holdsOrder),
                orders(
                        unresolved,
                        it ->
                                it.ruleId() == AuditRule.PAYMENT_MATCHES_PROVIDER
                                        && it.status() == Finding.Status.ACKNOWLEDGED),
                audited);
    }

    private static Set<OrderId> orders(List<Finding> findings, Predicate<Finding> filter) {
        return findings.stream()
                .filter(filter)
                .map(it -> new OrderId(it.subject()))
                .collect(toSet());
    }

    Optional<Finding> find(UUID id) {
        return jdbc.sql(SELECT + "and id = :id").param("id", id).query(FINDINGS).optional();
    }

    /// Lists the newest findings first.
    List<Finding> list(Finding.Status status, long offset, int size) {
        return jdbc.sql(SELECT + andHas(status) + " order by id desc offset :offset limit :size")
                .param("offset", offset)
                .param("size", size)
                .query(FINDINGS)
                .list();
    }

    long count(Finding.Status status) {
        return jdbc.sql("select count(*) from audit_finding " + OF_KNOWN_RULES + andHas(status))
                .query(Long.class)
                .single();
    }

    private static String andHas(Finding.Status status) {
        return switch (status) {
            case OPEN -> "and resolved_at is null and acknowledged_at is null";
            case ACKNOWLEDGED -> "and resolved_at is null and acknowledged_at is not null";
            case RESOLVED -> "and resolved_at is not null";
        };
    }

    /// @return false if the finding is not open
    boolean acknowledge(UUID id, String reason, String by) {
        return jdbc.sql(
                                """
                                update audit_finding
                                set acknowledged_at = :now, acknowledged_by = :by,
                                    reason = :reason
                                where id = :id and resolved_at is null and acknowledged_at is null
                                """)
                        .param("id", id)
                        .param("reason", reason)
                        .param("by", by)
                        .param("now", utc(clock.instant()))
                        .update()
                == 1;
    }

    void repaired(UUID id, String repair, String by) {
        jdbc.sql(
                        """
                        update audit_finding
                        set repaired_at = :now, repaired_by = :by, repair = :repair
                        where id = :id
                        """)
                .param("id", id)
                .param("repair", repair)
                .param("by", by)
                .param("now", utc(clock.instant()))
                .update();
    }
}
