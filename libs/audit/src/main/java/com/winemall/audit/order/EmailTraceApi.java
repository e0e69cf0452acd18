package com.winemall.audit.order;

import com.winemall.starter.clients.ReadTimeout;
import java.util.UUID;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;

/// Internal notification-service API that finds the customer who was emailed about an order.
@ReadTimeout(seconds = 45)
public interface EmailTraceApi {

    @GetExchange("/repairs/emails/{id}")
    OrderTrace trace(@PathVariable UUID id);
}
