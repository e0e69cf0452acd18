package com.winemall.audit;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import com.winemall.starter.database.jdbc.SqlArrays;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

@RestController
class AuditController implements AuditApi {

    private final AuditQueryRunner queries;
    private final CheckRunner checks;
    private final ObjectProvider<AuditChanges> changes;
    private final Map<String, AuditFacts> facts;
    private final ObjectProvider<ComputedFacts> computed;
    private final JsonMapper json;
    private final Clock clock;

    AuditController(
            AuditQueryRunner queries,
            CheckRunner checks,
            ObjectProvider<AuditChanges> changes,
            ObjectProvider<AuditFacts> facts,
            ObjectProvider<ComputedFacts> computed,
            JsonMapper json,
            Clock clock) {
        this.queries = queries;
        this.checks = checks;
        this.changes = changes;
        this.computed = computed;
        this.json = json;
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
        Map<String, Object> scope = new HashMap<>(scope(since == null, ids));
        scope.put("suspects", SqlArrays.texts(idsIn(suspects), id -> id));
        return checks.run(scope, since == null ? null : ids);
    }

    @RolesAllowed({"ADMIN", "AUDITOR"})
    @Override
    public Set<UUID> changes(Instant since) {
        return changes.stream()
                .flatMap(each -> queries.changed(each, since, now()).stream())
                .collect(toSet());
    }

    @RolesAllowed({"ADMIN", "AUDITOR"})
    @Override
    public byte[] facts(String name, @Nullable IdList ids, UUID after, int limit) {
        Map<String, Object> parameters = new HashMap<>(scope(idsIn(ids).isEmpty(), idsIn(ids)));
        parameters.put("after", after);
        parameters.put("limit", limit);
        return json.writeValueAsBytes(page(name, parameters));
    }

    private List<Map<String, @Nullable Object>> page(String name, Map<String, Object> parameters) {
        var found = facts.get(name);
        if (found != null) {
            return queries.facts(found, parameters);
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
}
