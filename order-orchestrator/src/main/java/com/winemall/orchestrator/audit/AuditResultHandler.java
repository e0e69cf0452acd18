package com.winemall.orchestrator.audit;

import com.winemall.audit.Check;
import com.winemall.audit.Comparison;
import com.winemall.audit.order.DoubtsApi;
import com.winemall.audit.order.NoticedDataLoss;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/// Post-processes every audit, whether scheduled or on demand.
@Component
class AuditResultHandler {

    private static final Logger log = LoggerFactory.getLogger(AuditResultHandler.class);

    private final List<Comparison> ownChecks;
    private final AuditFindingRepository findings;
    private final AuditResultRepository results;
    private final AuditCheckpointRepository progress;
    private final ServiceClientFactory clients;

    AuditResultHandler(
            List<Comparison> ownChecks,
            AuditFindingRepository findings,
            AuditResultRepository results,
            AuditCheckpointRepository progress,
            ServiceClientFactory clients) {
        this.ownChecks = ownChecks;
        this.findings = findings;
        this.results = results;
        this.progress = progress;
        this.clients = clients;
    }

    /// Adds this service's own checks, stores the findings and the result, and has order-service
    /// hold the orders in doubt. After a data loss, this resumes shipping for all other orders.
    ///
    /// @return the checks without the violations that operators have acknowledged
    List<Check> draw(AuditScope scope, List<Check> ofOthers, String authorization) {
        List<Check> checks = new ArrayList<>(ofOthers);
        ownChecks.forEach(it -> checks.add(it.compare()));
        List<Check> judged = new ArrayList<>(findings.record(scope, checks));
        progress.advance(scope, checks);
        Set<NoticedDataLoss> audited =
                AuditCheckpointRepository.nameAllOrdersInDoubt(checks)
                        ? scope.dataLosses()
                        : Set.of();
        try {
            clients.withToken(DoubtsApi.class, ShopService.ORDERS, authorization)
                    .replace(findings.doubts(audited));
        } catch (RestClientException e) {
            log.atWarn()
                    .setCause(e)
                    .log("failed to send findings to order-service; the next audit retries");
            var unanswered = ShopAudit.unanswered(ShopService.ORDERS, e);
            if (judged.stream().noneMatch(it -> it.ruleId() == unanswered.ruleId())) {
                judged.add(unanswered);
            }
        }
        results.save(judged);
        return judged;
    }
}
