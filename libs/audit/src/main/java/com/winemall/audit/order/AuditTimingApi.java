package com.winemall.audit.order;

import com.winemall.starter.clients.ReadTimeout;
import java.util.Set;
import org.springframework.web.service.annotation.GetExchange;

/// Internal order-service API that reports when an audit is urgent and when it should be deferred.
@ReadTimeout(seconds = 4)
public interface AuditTimingApi {

    @GetExchange("/lookups/audit-timing")
    AuditTiming timing();

    /// @param dataLosses the data losses that block fulfilment until a full audit, started after
    ///   this response, lists them in its [OrderFindings]
    /// @param isReleaseStarting whether many customers are arriving for a release, entering it, or
    ///   paying
    record AuditTiming(Set<NoticedDataLoss> dataLosses, boolean isReleaseStarting) {}
}
