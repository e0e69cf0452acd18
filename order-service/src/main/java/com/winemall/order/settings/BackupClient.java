package com.winemall.order.settings;

import com.winemall.settings.installation.BackupSettings;
import com.winemall.settings.installation.TrialMode;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.BackupLookupApi;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/// Asks order-orchestrator about the backups of a live shop on a single server (ADR 126).
@Component
class BackupClient {

    private static final Logger log = LoggerFactory.getLogger(BackupClient.class);

    private final ServiceClientFactory clients;
    private final boolean needsOffSiteCopy;

    BackupClient(ServiceClientFactory clients, BackupSettings backups, TrialMode trial) {
        this.clients = clients;
        this.needsOffSiteCopy = backups.monitored() && !trial.trial();
    }

    /// @throws ProblemException `SERVICE_UNAVAILABLE`
    boolean lacksOffSiteCopy() {
        try {
            return needsOffSiteCopy
                    && clients.withServiceKey(BackupLookupApi.class, ShopService.ORCHESTRATOR)
                            .lacksOffSiteCopy();
        } catch (RestClientException e) {
            log.atWarn()
                    .addKeyValue("reason", e.getMostSpecificCause().getClass().getSimpleName())
                    .log("lookup of the backup status failed");
            throw new ProblemException(
                    CommonProblem.SERVICE_UNAVAILABLE,
                    "order-orchestrator is unavailable, so the backups cannot be checked; retry later");
        }
    }
}
