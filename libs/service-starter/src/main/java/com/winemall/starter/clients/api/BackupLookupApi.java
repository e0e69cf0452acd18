package com.winemall.starter.clients.api;

import com.winemall.starter.clients.ReadTimeout;
import org.springframework.web.service.annotation.GetExchange;

/// Internal order-orchestrator API that reports on the backups for the launch checklist.
@ReadTimeout(seconds = 2)
public interface BackupLookupApi {

    /// Returns whether the backups exist only on this server, without the owner's consent.
    @GetExchange("/lookups/backups/off-site-missing")
    boolean lacksOffSiteCopy();
}
