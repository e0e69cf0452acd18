package com.winemall.orchestrator.audit;

import com.winemall.audit.Check;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/// Audits what has changed regularly, on one instance at a time, and updates the metrics on all of
/// them.
@Component
class AuditSchedule {

    private static final Logger log = LoggerFactory.getLogger(AuditSchedule.class);
    private static final Duration LEASE = Duration.ofMinutes(10);

    private final ShopAudit audit;
    private final AuditProgress progress;
    private final AuditConclusion conclusion;
    private final AuditResults results;
    private final AuditToken token;
    private final AuditMetrics metrics;
    private final AuditSettings.Schedule settings;

    AuditSchedule(
            ShopAudit audit,
            AuditProgress progress,
            AuditConclusion conclusion,
            AuditResults results,
            AuditToken token,
            AuditMetrics metrics,
            AuditSettings settings) {
        this.audit = audit;
        this.progress = progress;
        this.conclusion = conclusion;
        this.results = results;
        this.token = token;
        this.metrics = metrics;
        this.settings = settings.schedule();
    }

    @Scheduled(fixedRate = 5, timeUnit = TimeUnit.SECONDS)
    void runIfDue() {
        if (settings.isOn()) {
            results.claim(LEASE).ifPresent(this::run);
        }
        metrics.show(results.latest());
    }

    private void run(OffsetDateTime leaseEnd) {
        try {
            var authorization = token.authorization();
            var scope = progress.changes();
            var checks =
                    conclusion.draw(scope, audit.runScheduled(authorization, scope), authorization);
            checks.stream().filter(check -> !check.holds()).forEach(AuditSchedule::log);
            results.scheduleNext(leaseEnd, settings.interval());
        } catch (RestClientException e) {
            log.atWarn().setCause(e).log("audit skipped: no access token from user-service");
            results.scheduleNext(leaseEnd, AuditResults.RECHECK_DELAY);
        }
    }

    private static void log(Check check) {
        log.atError()
                .addKeyValue("rule", check.ruleId())
                .addKeyValue("detail", check.detail())
                .log("audit found a broken invariant");
    }
}
