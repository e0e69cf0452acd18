package com.winemall.orchestrator.audit;

import static java.util.Objects.requireNonNull;

import com.winemall.audit.AuditApi;
import com.winemall.audit.AuditRule;
import com.winemall.audit.Check;
import com.winemall.audit.IdList;
import com.winemall.audit.Violation;
import com.winemall.audit.order.AuditTimingApi;
import com.winemall.audit.order.AuditTimingApi.AuditTiming;
import com.winemall.orchestrator.audit.rules.Fact;
import com.winemall.orchestrator.audit.rules.FactCursor;
import com.winemall.orchestrator.audit.rules.FactFilter;
import com.winemall.orchestrator.audit.rules.FactReader;
import com.winemall.orchestrator.audit.rules.FactSource;
import com.winemall.orchestrator.audit.rules.Facts;
import com.winemall.orchestrator.audit.rules.OrderRule;
import com.winemall.orchestrator.audit.rules.ReadModelRule;
import com.winemall.orchestrator.audit.rules.SagaFactReader;
import com.winemall.starter.Prefetch;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClientException;

/// Runs each service's checks, and reconciles every order across services.
///
/// There is no consistent snapshot, so two facts may disagree merely because a change is in flight.
/// A violation counts only if the order is unchanged for the grace period and a second read returns
/// the same facts, which shows that they all held at once. So the lists can be read at the same
/// time, and beside the services' own checks.
@Component
class ShopAudit {

    /// Under peak load, email and read model consumers lag. A scheduled audit therefore extends
    /// their grace period to three minutes before it considers an event lost. This must stay below
    /// [AuditCheckpointRepository#OVERLAP].
    private static final Duration LAG_TOLERATED = Duration.ofSeconds(170);

    private static final Logger log = LoggerFactory.getLogger(ShopAudit.class);
    private static final int PAGE_SIZE = AuditApi.PAGE_SIZE_MAX;
    private static final int SECOND_READINGS_MAX = 1_000;

    static final List<ShopService> SERVICES =
            List.of(
                    ShopService.PRODUCTS,
                    ShopService.ORDERS,
                    ShopService.COUPONS,
                    ShopService.NOTIFICATIONS,
                    ShopService.USERS);

    private final ServiceClientFactory clients;
    private final SagaFactReader sagas;

    private final Clock clock;

    ShopAudit(ServiceClientFactory clients, SagaFactReader sagas, Clock clock) {
        this.clients = clients;
        this.sagas = sagas;

        this.clock = clock;
    }

    /// If order-service does not respond, no data loss counts as audited, and no audit is
    /// postponed.
    AuditTiming timing() {
        try {
            return clients.withServiceKey(AuditTimingApi.class, ShopService.ORDERS).timing();
        } catch (RestClientException e) {
            if (e instanceof HttpClientErrorException) {
                log.atWarn().setCause(e).log("order-service rejected the data loss query");
            } else {
                // An outage has alerts of its own, and the audit reports it.
                log.atDebug().setCause(e).log("failed to fetch data losses from order-service");
            }
            return new AuditTiming(Set.of(), false);
        }
    }

    List<Check> run(String authorization, AuditScope scope) {
        return run(authorization, scope, PAGE_SIZE);
    }

    List<Check> runInBackground(
            Supplier<String> authorization,
            AuditScope scope,
            AuditKind kind,
            IntConsumer percentDone) {
        var lag = kind == AuditKind.SCHEDULED ? LAG_TOLERATED : Duration.ZERO;
        return run(authorization, scope, PAGE_SIZE, lag, percentDone);
    }

    List<Check> run(String authorization, AuditScope scope, int pageSize) {
        return run(() -> authorization, scope, pageSize, Duration.ZERO, _ -> {});
    }

    private List<Check> run(
            Supplier<String> authorization,
            AuditScope scope,
            int pageSize,
            Duration lag,
            IntConsumer percentDone) {
        var auditProgressTracker =
                new AuditProgressTracker(
                        SERVICES.size() + ReadModelRule.ALL.size() + 1, percentDone);
        var own = Prefetch.start(() -> ownChecks(authorization, scope, auditProgressTracker));
        var filter =
                switch (scope) {
                    case AuditScope.Everything _ -> new FactFilter.All(pageSize);
                    case AuditScope.Changes(_, var since, var suspects, _) -> {
                        var changed = new HashSet<>(own.get().changed());
                        changed.addAll(sagas.changedSince(since));
                        changed.addAll(suspects);
                        yield FactFilter.of(changed);
                    }
                };
        auditProgressTracker.expectOrders(
                filter instanceof FactFilter.Some(var ids) ? ids.size() : sagas.count());
        var reader = new FactReader(clients, authorization);
        var readModels =
                Prefetch.start(() -> readModels(reader, scope, filter, lag, auditProgressTracker));
        var orders = compare(reader, scope, filter, pageSize, lag, auditProgressTracker);
        auditProgressTracker.allOrdersDone();
        return Stream.of(own.get().checks(), orders, readModels.get())
                .flatMap(List::stream)
                .toList();
    }

    private OwnChecks ownChecks(
            Supplier<String> authorization,
            AuditScope scope,
            AuditProgressTracker auditProgressTracker) {
        List<Check> checks = new ArrayList<>();
        Set<UUID> changed = new HashSet<>();
        for (var service : SERVICES) {
            try {
                var api = clients.withToken(AuditApi.class, service, authorization.get());
                if (scope instanceof AuditScope.Changes(_, var since, var suspects, _)) {
                    changed.addAll(api.changes(since));
                    checks.addAll(api.checks(since, new IdList(suspects)));
                } else {
                    checks.addAll(api.checks(/* since= */ null, /* suspects= */ null));
                }
            } catch (RestClientException e) {
                checks.add(unavailable(service, e));
            }
            auditProgressTracker.stepDone();
        }
        return new OwnChecks(checks, changed);
    }

    private List<Check> readModels(
            FactReader reader,
            AuditScope scope,
            FactFilter filter,
            Duration lag,
            AuditProgressTracker auditProgressTracker) {
        List<Check> checks = new ArrayList<>();
        var readModels = new ReadModelAudit(reader);
        for (var rule : ReadModelRule.ALL) {
            checks.add(readModels.check(rule, scope, filter, clock.instant(), lag));
            auditProgressTracker.stepDone();
        }
        checks.add(new SaleAudit(reader, filter).check());
        auditProgressTracker.stepDone();
        return checks;
    }

    private List<Check> compare(
            FactReader reader,
            AuditScope scope,
            FactFilter filter,
            int pageSize,
            Duration lag,
            AuditProgressTracker auditProgressTracker) {
        Map<FactSource, FactCursor> cursors = new EnumMap<>(FactSource.class);
        for (var source : FactSource.values()) {
            cursors.put(source, new FactCursor(after -> source.read(reader, filter, after)));
        }
        var suspects = suspects(scope, cursors, pageSize, lag, auditProgressTracker);
        return OrderRule.ALL.stream().map(rule -> check(rule, suspects, cursors, reader)).toList();
    }

    private List<Suspect> suspects(
            AuditScope scope,
            Map<FactSource, FactCursor> cursors,
            int pageSize,
            Duration lag,
            AuditProgressTracker auditProgressTracker) {
        var now = clock.instant();
        List<Suspect> suspects = new ArrayList<>();
        for (var batch = batch(cursors, pageSize);
                !batch.isEmpty();
                batch = batch(cursors, pageSize)) {
            for (var facts : batch) {
                for (var rule : OrderRule.ALL) {
                    var grace = rule.id().grace();
                    var problem = rule.test().apply(facts, now.plus(grace));
                    if (problem == null) {
                        continue;
                    }
                    var wait = rule.id() == AuditRule.OUTCOME_HAS_EMAIL ? grace.plus(lag) : grace;
                    boolean isStrict = scope.isStrictAbout(rule.id()) && facts.isPaid();
                    if (isStrict
                            || facts.areOlderThan(now.minus(wait))
                            || scope.hasFinding(rule.id(), facts.orderId())) {
                        suspects.add(new Suspect(rule, problem, facts, isStrict));
                    }
                }
            }
            auditProgressTracker.ordersDone(batch.size());
        }
        return suspects;
    }

    /// Merge-joins the next batch of the lists by order ID.
    private Collection<Facts> batch(Map<FactSource, FactCursor> cursors, int size) {
        Map<UUID, Map<FactSource, Fact>> orders = new LinkedHashMap<>();
        while (orders.size() < size) {
            var next =
                    cursors.values().stream()
                            .flatMap(cursor -> cursor.next().stream())
                            .min(FactFilter.AS_POSTGRES);
            if (next.isEmpty()) {
                break;
            }
            Map<FactSource, Fact> facts = new EnumMap<>(FactSource.class);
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
            OrderRule rule,
            List<Suspect> all,
            Map<FactSource, FactCursor> cursors,
            FactReader reader) {
        var failure =
                cursors.entrySet().stream()
                        .filter(cursor -> rule.needs().contains(cursor.getKey()))
                        .flatMap(cursor -> cursor.getValue().failure().stream())
                        .findFirst();
        if (failure.isPresent()) {
            return Check.notRun(rule.id(), reason(failure.get()));
        }
        var suspects = all.stream().filter(suspect -> suspect.rule().equals(rule)).toList();
        try {
            var offenders =
                    suspects.stream()
                            .limit(SECOND_READINGS_MAX)
                            .gather(Gatherers.windowFixed(FactFilter.IDS_MAX))
                            .flatMap(batch -> confirmed(rule, batch, reader).stream())
                            .map(it -> new Violation(it.facts().orderId(), it.problem()))
                            .toList();
            int unread = Math.max(0, suspects.size() - SECOND_READINGS_MAX);
            return Check.of(rule.id(), offenders, offenders.size() + (long) unread);
        } catch (RestClientException e) {
            return Check.notRun(rule.id(), reason(e));
        }
    }

    /// Reads the facts again, with one request to each service.
    private List<Suspect> confirmed(OrderRule rule, List<Suspect> suspects, FactReader reader) {
        Map<UUID, Map<FactSource, Fact>> facts = new HashMap<>();
        suspects.forEach(it -> facts.put(it.facts().orderId(), new EnumMap<>(FactSource.class)));
        var filter = FactFilter.of(facts.keySet());
        for (var source : rule.needs()) {
            source.read(reader, filter, FactReader.BEFORE_ALL)
                    .forEach(it -> requireNonNull(facts.get(it.orderId())).put(source, it));
        }
        var sagasAgain = sagas.of(facts.keySet());
        return suspects.stream()
                .filter(suspect -> {
                    var id = suspect.facts().orderId();
                    var again = new Facts(id, requireNonNull(facts.get(id)), sagasAgain.get(id));
                    return suspect.isStrict()
                            ? rule.test().apply(again, clock.instant()) != null
                            : suspect.facts().only(rule.needs()).equals(again);
                })
                .toList();
    }

    static Check unavailable(ShopService service, RestClientException e) {
        var rule =
                switch (service) {
                    case USERS -> AuditRule.USER_SERVICE_RESPONDS;
                    case PRODUCTS -> AuditRule.PRODUCT_SERVICE_RESPONDS;
                    case ORDERS -> AuditRule.ORDER_SERVICE_RESPONDS;
                    case COUPONS -> AuditRule.COUPON_SERVICE_RESPONDS;
                    case NOTIFICATIONS -> AuditRule.NOTIFICATION_SERVICE_RESPONDS;
                    case ORCHESTRATOR ->
                            throw new IllegalArgumentException("the audit does not call itself");
                };
        return Check.notRun(rule, reason(e));
    }

    static String reason(RestClientException e) {
        return "no response: " + e.getClass().getSimpleName();
    }

    /// What the services report about their own data.
    ///
    /// @param changed the IDs that an incremental audit has to compare
    private record OwnChecks(List<Check> checks, Set<UUID> changed) {}

    /// @param isStrict the result of [AuditScope#isStrictAbout]
    private record Suspect(OrderRule rule, String problem, Facts facts, boolean isStrict) {}
}
