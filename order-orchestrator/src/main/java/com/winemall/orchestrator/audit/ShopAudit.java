package com.winemall.orchestrator.audit;

import com.winemall.starter.audit.Check;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/// Checks each service, and compares what the services know about each order.
///
/// The services are asked one after the other, so two facts may disagree only because a change is
/// in progress. A problem counts if nothing about the order has changed for ten seconds, and if a
/// second reading returns the same facts: they were all true between the two readings.
@Component
class ShopAudit {

    private static final Duration GRACE = Duration.ofSeconds(10);

    /// In a rush, the consumers that write mails and keep copies fall behind the orders. A finding
    /// would put these orders on hold, so a scheduled audit waits this long before it takes an
    /// event for lost. It has to be shorter than [AuditProgress#OVERLAP].
    private static final Duration LAG_TOLERATED = Duration.ofMinutes(3);

    private static final int PAGE_SIZE = 5_000;
    private static final int SECOND_READINGS_MAX = 1_000;

    private static final List<String> SERVICES =
            List.of(
                    "product-service",
                    "order-service",
                    "coupon-service",
                    "notification-service",
                    "user-service");

    private final Services services;
    private final SagaFacts sagas;

    private final Clock clock;

    ShopAudit(Services services, SagaFacts sagas, Clock clock) {
        this.services = services;
        this.sagas = sagas;

        this.clock = clock;
    }

    List<Check> run(String authorization, Scope scope) {
        return run(authorization, scope, PAGE_SIZE);
    }

    List<Check> runScheduled(String authorization, Scope scope) {
        return run(authorization, scope, PAGE_SIZE, LAG_TOLERATED);
    }

    List<Check> run(String authorization, Scope scope, int pageSize) {
        return run(authorization, scope, pageSize, GRACE);
    }

    private List<Check> run(String authorization, Scope scope, int pageSize, Duration lag) {
        List<Check> checks = new ArrayList<>();
        Set<UUID> changed = new HashSet<>();
        for (var service : SERVICES) {
            try {
                var query = "";
                if (scope instanceof Scope.Changes(_, var since, var suspects, _)) {
                    changed.addAll(
                            List.of(
                                    services.get(
                                            service,
                                            "/audit/changes?since=" + since,
                                            authorization,
                                            UUID[].class)));
                    query = "?since=" + since + "&suspects=" + Selection.joined(suspects);
                }
                checks.addAll(
                        List.of(
                                services.get(
                                        service,
                                        "/audit/checks" + query,
                                        authorization,
                                        Check[].class)));
            } catch (RestClientException e) {
                checks.add(new Check(service + " answers", false, reason(e)));
            }
        }
        var selection =
                switch (scope) {
                    case Scope.Everything _ -> new Selection.All(pageSize);
                    case Scope.Changes(_, var since, var suspects, _) -> {
                        changed.addAll(sagas.changedSince(since));
                        changed.addAll(suspects);
                        yield Selection.of(changed);
                    }
                };
        checks.addAll(compare(authorization, scope, selection, pageSize, lag));
        var copies = new CopyAudit(services, authorization);
        for (var rule : CopyRule.ALL) {
            checks.add(copies.check(rule, scope, selection, clock.instant(), GRACE, lag));
        }
        checks.add(new EventAudit(services, authorization, selection).check());

        return checks;
    }

    private List<Check> compare(
            String authorization, Scope scope, Selection selection, int pageSize, Duration lag) {
        Map<Source, Cursor> cursors = new EnumMap<>(Source.class);
        for (var source : Source.values()) {
            cursors.put(
                    source,
                    new Cursor(after -> source.read(services, selection, after, authorization)));
        }
        var suspects = suspects(scope, cursors, pageSize, lag);
        return Rule.ALL.stream()
                .map(rule -> check(rule, suspects, cursors, authorization))
                .toList();
    }

    private List<Suspect> suspects(
            Scope scope, Map<Source, Cursor> cursors, int pageSize, Duration lag) {
        var now = clock.instant();
        List<Suspect> suspects = new ArrayList<>();
        for (var batch = batch(cursors, pageSize);
                !batch.isEmpty();
                batch = batch(cursors, pageSize)) {
            for (var facts : batch) {
                for (var rule : Rule.ALL) {
                    var problem = rule.test().apply(facts, now.plus(GRACE));
                    var wait = rule.sentence().equals(OutcomeMailRepair.RULE) ? lag : GRACE;
                    if (problem != null
                            && (facts.areOlderThan(now.minus(wait))
                                    || scope.knows(rule.sentence(), facts.orderId()))) {
                        suspects.add(new Suspect(rule, problem, facts));
                    }
                }
            }
        }
        return suspects;
    }

    /// Merges the next part of the lists, by order id.
    private Collection<Facts> batch(Map<Source, Cursor> cursors, int size) {
        Map<UUID, Map<Source, Fact>> orders = new LinkedHashMap<>();
        while (orders.size() < size) {
            var next =
                    cursors.values().stream()
                            .flatMap(cursor -> cursor.next().stream())
                            .min(Selection.AS_POSTGRES);
            if (next.isEmpty()) {
                break;
            }
            Map<Source, Fact> facts = new EnumMap<>(Source.class);
            cursors.forEach((source, cursor) ->
                    cursor.take(next.get()).ifPresent(fact -> facts.put(source, fact)));
            orders.put(next.get(), facts);
        }
        // Sagas are read last: they change first, and a recent change excludes the order.
        var sagasOfBatch = sagas.of(orders.keySet());
        return orders.entrySet().stream()
                .map(order ->
                        new Facts(
                                order.getKey(), order.getValue(), sagasOfBatch.get(order.getKey())))
                .toList();
    }

    private Check check(
            Rule rule, List<Suspect> all, Map<Source, Cursor> cursors, String authorization) {
        var name = rule.sentence() + " (grace " + GRACE.toSeconds() + " s)";
        var failure =
                cursors.entrySet().stream()
                        .filter(cursor -> rule.needs().contains(cursor.getKey()))
                        .flatMap(cursor -> cursor.getValue().failure().stream())
                        .findFirst();
        if (failure.isPresent()) {
            return new Check(name, false, reason(failure.get()));
        }
        var suspects = all.stream().filter(suspect -> suspect.rule().equals(rule)).toList();
        try {
            var offenders =
                    suspects.stream()
                            .limit(SECOND_READINGS_MAX)
                            .filter(suspect -> isUnchanged(suspect, authorization))
                            .map(Suspect::problem)
                            .toList();
            int unread = Math.max(0, suspects.size() - SECOND_READINGS_MAX);
            return Check.of(name, offenders, offenders.size() + (long) unread);
        } catch (RestClientException e) {
            return new Check(name, false, reason(e));
        }
    }

    private boolean isUnchanged(Suspect suspect, String authorization) {
        var id = suspect.facts().orderId();
        var needs = suspect.rule().needs();
        Map<Source, Fact> facts = new EnumMap<>(Source.class);
        for (var source : needs) {
            source.read(services, new Selection.All(1), before(id), authorization).stream()
                    .filter(fact -> fact.orderId().equals(id))
                    .forEach(fact -> facts.put(source, fact));
        }
        return suspect.facts()
                .only(needs)
                .equals(new Facts(id, facts, sagas.of(List.of(id)).get(id)));
    }

    /// Returns the preceding id, so that the page after it starts with the given id.
    private static UUID before(UUID id) {
        long low = id.getLeastSignificantBits();
        return new UUID(id.getMostSignificantBits() - (low == 0 ? 1 : 0), low - 1);
    }

    static String reason(RestClientException e) {
        return "no answer: " + e.getClass().getSimpleName();
    }

    private record Suspect(Rule rule, String problem, Facts facts) {}
}
