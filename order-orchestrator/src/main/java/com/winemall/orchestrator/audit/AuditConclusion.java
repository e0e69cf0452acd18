package com.winemall.orchestrator.audit;

import com.winemall.starter.audit.Check;
import com.winemall.starter.audit.Comparison;
import com.winemall.starter.audit.NamedSubject;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpMethod;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/// What follows from each audit, whether it was scheduled or an operator asked for it.
@Component
class AuditConclusion {

    private static final String ORDERS = "order-service";
    private static final Logger log = LoggerFactory.getLogger(AuditConclusion.class);

    private final List<Comparison> ownChecks;
    private final AuditFindings findings;
    private final AuditResults results;
    private final AuditProgress progress;
    private final Services services;

    AuditConclusion(
            List<Comparison> ownChecks,
            AuditFindings findings,
            AuditResults results,
            AuditProgress progress,
            Services services) {
        this.ownChecks = ownChecks;
        this.findings = findings;
        this.results = results;
        this.progress = progress;
        this.services = services;
    }

    /// Adds this service's own checks, stores the findings and the result, and has order-service
    /// hold the orders that open findings name.
    ///
    /// @return the checks without the violations that operators have acknowledged
    List<Check> draw(Scope scope, List<Check> ofOthers, String authorization) {
        List<Check> checks = new ArrayList<>(ofOthers);
        ownChecks.forEach(it -> checks.add(it.compare()));
        List<Check> judged = new ArrayList<>(findings.record(scope, checks));
        progress.advance(scope, checks);
        try {
            services.send(
                    HttpMethod.PUT,
                    ORDERS,
                    "/audit/findings",
                    authorization,
                    subjects(),
                    Void.class);
        } catch (RestClientException e) {
            log.atWarn()
                    .setCause(e)
                    .log("findings not sent to order-service; the next audit sends them");
            var unanswered = new Check(ORDERS + " answers", false, ShopAudit.reason(e));
            if (judged.stream().noneMatch(it -> it.name().equals(unanswered.name()))) {
                judged.add(unanswered);
            }
        }
        results.save(judged);
        return judged;
    }

    private List<NamedSubject> subjects() {
        return findings.unresolved().stream()
                .flatMap(it ->
                        Check.firstIdIn(it.subject())
                                .map(id ->
                                        new NamedSubject(
                                                id, it.rule(), it.acknowledgement() != null))
                                .stream())
                .toList();
    }
}
