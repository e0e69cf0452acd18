package com.winemall.audit.order;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.winemall.starter.clients.ReadTimeout;
import java.util.Set;
import org.springframework.web.service.annotation.GetExchange;

/// order-service says when an audit is urgent, and when it would be in the way.
@ReadTimeout(seconds = 4)
public interface AuditTimingApi {

    @GetExchange("/lookups/audit-timing")
    AuditTiming timing();

    /// @param dataLosses keep all orders in the shop until an audit of everything, begun after this
    ///   answer, names them in its [Doubts]
    /// @param isReleaseStarting whether a crowd is arriving for a release, entering it, or paying
    record AuditTiming(
            @JsonProperty("rewinds") Set<NoticedDataLoss> dataLosses, boolean isReleaseStarting) {}
}
