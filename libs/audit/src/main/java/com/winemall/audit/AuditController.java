package com.winemall.audit;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import com.winemall.starter.database.jdbc.SqlArrays;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import jakarta.annotation.security.RolesAllowed;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.web.bind.annotation.RestController;

@RestController
class AuditController implements AuditApi {

    private final AuditQueries queries;
    private final ObjectProvider<Invariant> invariants;
    private final ObjectProvider<ComputedInvariant> computedInvariants;
    private final ObjectProvider<Comparison> comparisons;
    private final ObjectProvider<AuditChanges> changes;
    private final Map<String, AuditFacts> facts;
    private final ObjectProvider<ComputedFacts> computed;
    private final Clock clock;

    AuditController(
            AuditQueries queries,
            ObjectProvider<Invariant> invariants,
            ObjectProvider<ComputedInvariant> computedInvariants,
            ObjectProvider<Comparison> comparisons,
            ObjectProvider<AuditChanges> changes,
            ObjectProvider<AuditFacts> facts,
            ObjectProvider<ComputedFacts> computed,
            Clock clock) {
        this.queries = queries;
        this.invariants = invariants;
        this.computedInvariants = computedInvariants;
        this.comparisons = comparisons;
        this.changes = changes;
        this.computed = computed;
        this.clock = clock;
        this.facts = facts.stream().collect(toMap(AuditFacts::name, each -> each));
    }

    @RolesAllowed({"ADMIN", "AUDITOR"})
    @Override
    public List<Check> checks(@Nullable Instant since, @Nullable IdList suspects) {
        Set<UUID> ids = new HashSet<>(idsIn(suspects));
        if (since != null) {
            ids.addAll(changes(since));
        }
        var scope = scope(since == null, ids);
        return Stream.of(
                        invariants.orderedStream().map(invariant -> check(invariant, scope)),
                        computedInvariants
                                .orderedStream()
                                .map(invariant -> invariant.check(since == null ? null : ids)),
                        comparisons.orderedStream().map(Comparison::compare))
                .flatMap(checks -> checks)
                .toList();
    }

    @RolesAllowed({"ADMIN", "AUDITOR"})
    @Override
    public Set<UUID> changes(Instant since) {
        return changes.stream().flatMap(each -> changed(each, since).stream()).collect(toSet());
    }

    private Set<UUID> changed(AuditChanges changes, Instant since) {
        var sql =
                "select distinct id from ("
                        + changes.query()
                        + ") changed (id) where id is not null";
        return queries.run(jdbc ->
                jdbc.sql(sql)
                        .param("since", since.atOffset(ZoneOffset.UTC))
                        .param("now", now())
                        .query(UUID.class)
                        .set());
    }

    @RolesAllowed({"ADMIN", "AUDITOR"})
    @Override
    public List<Map<String, @Nullable Object>> facts(
            String name, @Nullable IdList ids, UUID after, int limit) {
        Map<String, Object> parameters = new HashMap<>(scope(idsIn(ids).isEmpty(), idsIn(ids)));
        parameters.put("after", after);
        parameters.put("limit", limit);
        var found = facts.get(name);
        if (found != null) {
            return queries.run(jdbc ->
                    jdbc.sql(found.query()).params(parameters).query(AuditController::fact).list());
        }
        return computed.stream()
                .filter(it -> it.name().equals(name))
                .findAny()
                .orElseThrow(() ->
                        new ProblemException(
                                CommonProblem.NOT_FOUND, "There are no facts named " + name))
                .page(parameters);
    }

    private static Set<UUID> idsIn(@Nullable IdList list) {
        return list == null ? Set.of() : list.ids();
    }

    private Map<String, Object> scope(boolean all, Set<UUID> ids) {
        return Map.of("all", all, "ids", SqlArrays.texts(ids, id -> id), "now", now());
    }

    private OffsetDateTime now() {
        return clock.instant().atOffset(ZoneOffset.UTC);
    }

    private Check check(Invariant invariant, Map<String, Object> scope) {
        var sql =
                "select subject, detail, count(*) over () as total from ("
                        + invariant.violations()
                        + ") found (subject, detail) limit :shown";
        var offenders =
                queries.run(jdbc ->
                        jdbc.sql(sql)
                                .params(scope)
                                .param("grace", invariant.rule().grace().toString())
                                .param("shown", Check.OFFENDERS_NAMED_MAX)
                                .query(new SimplePropertyRowMapper<>(Offender.class))
                                .list());
        return Check.of(
                invariant.rule(),
                offenders.stream().map(it -> new Violation(it.subject(), it.detail())).toList(),
                offenders.isEmpty() ? 0 : offenders.getFirst().total());
    }

    private static Map<String, @Nullable Object> fact(ResultSet row, int number)
            throws SQLException {
        var columns = row.getMetaData();
        Map<String, @Nullable Object> fact = new LinkedHashMap<>();
        for (int i = 1; i <= columns.getColumnCount(); i++) {
            var name = JdbcUtils.convertUnderscoreNameToPropertyName(columns.getColumnLabel(i));
            fact.put(
                    name,
                    switch (row.getObject(i)) {
                        case Timestamp time -> time.toInstant();
                        case Array values -> values.getArray();
                        case null -> null;
                        case Object other -> other;
                    });
        }
        return fact;
    }

    private record Offender(UUID subject, String detail, long total) {}
}
