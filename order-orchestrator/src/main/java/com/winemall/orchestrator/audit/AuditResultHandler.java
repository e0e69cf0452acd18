package com.winemall.orchestrator.audit;

import com.winemall.audit.Check;
import com.winemall.audit.Comparison;
import com.winemall.audit.order.NoticedDataLoss;
import com.winemall.audit.order.OrderFindingsApi;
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

    private final List<Comparison> localChecks;
    private final AuditFindingRepository findings;
    private final AuditResultRepository results;
    private final AuditCheckpointRepository auditCheckpointRepository;
    private final ServiceClientFactory clients;

    AuditResultHandler(
            List<Comparison> localChecks,
            AuditFindingRepository findings,
            AuditResultRepository results,
            AuditCheckpointRepository auditCheckpointRepository,
            ServiceClientFactory clients) {
        this.localChecks = localChecks;
        this.findings = findings;
        this.results = results;
        this.auditCheckpointRepository = auditCheckpointRepository;
        this.clients = clients;
    }

    /// Adds this service's own checks, stores the findings and the result, and has order-service
    /// hold the orders in doubt. After a data loss, this resumes shipping for all other orders.
    ///
    /// @return the checks without the violations that operators have acknowledged
    List<Check> handle(AuditScope scope, List<Check> remoteChecks, String authorization) {
        List<Check> checks = new ArrayList<>(remoteChecks);
        localChecks.forEach(it -> checks.add(it.compare()));
        List<Check> evaluated = new ArrayList<>(findings.record(scope, checks));
        auditCheckpointRepository.advance(scope, checks);
        Set<NoticedDataLoss> audited =
                AuditCheckpointRepository.identifyAllOrdersInDoubt(checks)
                        ? scope.dataLosses()
                        : Set.of();
        try {
            clients.withToken(OrderFindingsApi.class, ShopService.ORDERS, authorization)
                    .replace(findings.orderFindings(audited));
        } catch (RestClientException e) {
            log.atWarn()
                    .setCause(e)
                    .log("failed to send findings to order-service; the next audit retries");
            var unavailable = ShopAudit.unavailable(ShopService.ORDERS, e);
            if (evaluated.stream().noneMatch(it -> it.ruleId() == unavailable.ruleId())) {
                evaluated.add(unavailable);
            }
        }
        results.save(evaluated);
        return evaluated;
    }
}
