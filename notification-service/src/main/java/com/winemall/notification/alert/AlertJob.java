package com.winemall.notification.alert;

import com.winemall.notification.email.EmailQueryRepository;
import com.winemall.notification.staff.AdministratorNoticeJob;
import com.winemall.settings.http.GatewayErrorsReport;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.monitoring.AlertApi;
import com.winemall.starter.monitoring.AlertRule;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.client.RestClientException;

/// Polls each service for its active [AlertRule] conditions, and emails the administrators when a
/// rule starts firing and when it is resolved. It uses HTTP and this service's database, but not
/// Kafka. Every instance runs it.
@Component
class AlertJob {

    private static final Logger log = LoggerFactory.getLogger(AlertJob.class);

    /// After a start, gauges are not loaded yet and the backlog of the downtime is still being
    /// handled, so no alert fires or is resolved.
    private static final Duration WARM_UP = Duration.ofMinutes(1);

    /// How long a service may take to respond for the first time, as in the Compose health check.
    private static final Duration START_PERIOD = Duration.ofMinutes(10);

    /// Like `keep_firing_for` in Prometheus: a flapping condition is one alert.
    private static final Duration KEEP_FIRING_FOR = Duration.ofMinutes(1);

    private static final Duration STALLED_AFTER = Duration.ofMinutes(2);

    private static final String GATEWAY = "gateway";

    /// Tolerates one lost report. A longer gap means that the errors have paused.
    private static final Duration GATEWAY_REPORT_GAP_MAX =
            GatewayErrorsReport.INTERVAL.multipliedBy(2).plusSeconds(10);

    private final ServiceClientFactory clients;
    private final AlertRepository alerts;
    private final AdministratorNoticeJob notices;
    private final EmailQueryRepository emails;
    private final Settings settings;
    private final TransactionOperations transaction;
    private final Clock clock;
    private final Instant startedAt;
    private final Set<ShopService> started = ConcurrentHashMap.newKeySet();
    private volatile AlertStatus latest;

    AlertJob(
            ServiceClientFactory clients,
            AlertRepository alerts,
            AdministratorNoticeJob notices,
            EmailQueryRepository emails,
            Settings settings,
            TransactionOperations transaction,
            Clock clock) {
        this.clients = clients;
        this.alerts = alerts;
        this.notices = notices;
        this.emails = emails;
        this.settings = settings;
        this.transaction = transaction;
        this.clock = clock;
        this.startedAt = clock.instant();
        this.latest = new AlertStatus(null, settings.enabled(), false, List.of());
    }

    /// Returns this instance's latest result, from memory.
    AlertStatus status() {
        var status = latest;
        var at = status.evaluatedAt();
        return at != null && clock.instant().isAfter(at.plus(STALLED_AFTER))
                ? new AlertStatus(at, true, status.emailFailing(), status.alerts())
                : status;
    }

    @Scheduled(fixedDelay = 15, timeUnit = TimeUnit.SECONDS)
    void evaluateIfEnabled() {
        if (settings.enabled()) {
            evaluate();
        }
    }

    void evaluate() {
        Map<ShopService, List<AlertRule>> responses = new EnumMap<>(ShopService.class);
        for (var service : ShopService.values()) {
            fetch(service).ifPresent(active -> responses.put(service, active));
        }
        started.addAll(responses.keySet());
        var now = clock.instant();
        var firing = transaction.execute(_ -> update(responses, now));
        latest = new AlertStatus(now, false, emails.isDeliveryFailing(), firing);
    }

    /// Stores a gateway's report of a high error rate for the next evaluation of any instance.
    void observeGatewayErrors() {
        var now = clock.instant();
        alerts.dropPendingUnseenSince(GATEWAY, now.minus(GATEWAY_REPORT_GAP_MAX));
        alerts.observe(GATEWAY, List.of(AlertRule.GATEWAY_ERRORS), now);
    }

    private Optional<List<AlertRule>> fetch(ShopService service) {
        try {
            var names = clients.withServiceKey(AlertApi.class, service).active().names();
            return Optional.of(names.stream().flatMap(it -> AlertRule.named(it).stream()).toList());
        } catch (RestClientException e) {
            log.atDebug()
                    .addKeyValue("target", service.id())
                    .addKeyValue("reason", e.toString())
                    .log("failed to fetch active alerts");
            return Optional.empty();
        }
    }

    private List<FiringAlert> update(Map<ShopService, List<AlertRule>> responses, Instant now) {
        alerts.lock();
        var before = alerts.firing();
        boolean isWarm = !now.isBefore(startedAt.plus(WARM_UP));
        for (var service : ShopService.values()) {
            var active = responses.get(service);
            if (active == null) {
                alerts.keepFiring(service.id(), now);
                active = isStarting(service, now) ? List.of() : List.of(AlertRule.SERVICE_DOWN);
            }
            alerts.observe(service.id(), active, now);
            if (isWarm) {
                active.forEach(rule -> alerts.fireIfDue(rule, service.id()));
            }
        }
        if (isWarm) {
            alerts.fireIfDue(AlertRule.GATEWAY_ERRORS, GATEWAY);
            alerts.resolveUnseenSince(now.minus(KEEP_FIRING_FOR));
        }
        var after = alerts.firing();
        without(after, before).forEach(alert -> announce(alert, false));
        without(before, after).forEach(alert -> announce(alert, true));
        return after;
    }

    private boolean isStarting(ShopService service, Instant now) {
        return !started.contains(service) && now.isBefore(startedAt.plus(START_PERIOD));
    }

    private void announce(FiringAlert alert, boolean resolved) {
        notices.add(alert.toEmail(resolved));
        (resolved ? log.atInfo() : log.atWarn())
                .addKeyValue("alert", alert.name())
                .addKeyValue("services", alert.services())
                .log(resolved ? "alert resolved" : "alert firing");
    }

    private static List<FiringAlert> without(List<FiringAlert> all, List<FiringAlert> others) {
        return all.stream()
                .filter(alert -> others.stream().noneMatch(it -> it.name().equals(alert.name())))
                .toList();
    }

    /// @param enabled whether the shop evaluates the rules; turn it off where Prometheus pages
    @ConfigurationProperties("winemall.alerts")
    record Settings(@DefaultValue("true") boolean enabled) {}
}
