package com.winemall.orchestrator.audit;

import com.winemall.starter.audit.Check;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
    private static final int PAGE_SIZE = 5_000;
    private static final int SECOND_READINGS_MAX = 50;

    private static final List<String> SERVICES =
            List.of("product-service", "order-service", "coupon-service", "notification-service");

    /// PostgreSQL compares UUIDs as unsigned numbers, Java as signed ones.
    private static final Comparator<UUID> AS_POSTGRES =
            Comparator.<UUID>comparingLong(id -> id.getMostSignificantBits() + Long.MIN_VALUE)
                    .thenComparingLong(id -> id.getLeastSignificantBits() + Long.MIN_VALUE);

    private final Services services;
    private final SagaFacts sagas;
    private final Clock clock;

    ShopAudit(Services services, SagaFacts sagas, Clock clock) {
        this.services = services;
        this.sagas = sagas;
        this.clock = clock;
    }

    List<Check> run(String authorization) {
        return run(authorization, PAGE_SIZE);
    }

    List<Check> run(String authorization, int pageSize) {
        List<Check> checks = new ArrayList<>();
        for (var service : SERVICES) {
            try {
                checks.addAll(
                        List.of(
                                services.get(
                                        service, "/audit/checks", authorization, Check[].class)));
            } catch (RestClientException e) {
                checks.add(new Check(service + " answers", false, reason(e)));
            }
        }
        checks.addAll(compare(authorization, pageSize));
        checks.add(new EventAudit(services, authorization, pageSize).check());
        return checks;
    }

    private List<Check> compare(String authorization, int pageSize) {
        Map<Source, Cursor> cursors = new EnumMap<>(Source.class);
        for (var source : Source.values()) {
            cursors.put(
                    source,
                    new Cursor(after -> source.read(services, after, pageSize, authorization)));
        }
        var suspects = suspects(cursors, pageSize);
        return Rule.ALL.stream()
                .map(rule -> check(rule, suspects, cursors, authorization))
                .toList();
    }

    private List<Suspect> suspects(Map<Source, Cursor> cursors, int pageSize) {
        var now = clock.instant();
        List<Suspect> suspects = new ArrayList<>();
        for (var batch = batch(cursors, pageSize);
                !batch.isEmpty();
                batch = batch(cursors, pageSize)) {
            for (var facts : batch) {
                if (!facts.areOlderThan(now.minus(GRACE))) {
                    continue;
                }
                for (var rule : Rule.ALL) {
                    var problem = rule.test().apply(facts, now.plus(GRACE));
                    if (problem != null) {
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
                            .min(AS_POSTGRES);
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
            source.read(services, before(id), 1, authorization).stream()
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
