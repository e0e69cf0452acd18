package com.winemall.audit.order;

import com.winemall.starter.clients.ReadTimeout;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PutExchange;

/// Internal order-service API that holds the orders flagged by the audit.
@ReadTimeout(seconds = 45)
public interface OrderFindingsApi {

    /// Called after each audit, so the next request makes up for a lost one.
    @PutExchange("/audit/findings")
    void replace(@RequestBody OrderFindings findings);
}
