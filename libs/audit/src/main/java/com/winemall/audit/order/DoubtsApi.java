package com.winemall.audit.order;

import com.winemall.starter.clients.ReadTimeout;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PutExchange;

/// order-service keeps the orders on hold that the audit has put in doubt.
@ReadTimeout(seconds = 45)
public interface DoubtsApi {

    /// It is called after each audit, so a call that is lost is made up for by the next one.
    @PutExchange("/audit/findings")
    void replace(@RequestBody Doubts doubts);
}
