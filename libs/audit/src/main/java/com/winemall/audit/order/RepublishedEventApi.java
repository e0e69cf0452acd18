package com.winemall.audit.order;

import com.winemall.starter.clients.ReadTimeout;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;

/// Internal order-service API that provides the events from which missing emails are created.
@ReadTimeout(seconds = 45)
public interface RepublishedEventApi {

    /// The list is empty if there is no such order.
    @GetExchange("/repairs/order-events/{id}")
    List<RepublishedEvent> events(@PathVariable UUID id);
}
