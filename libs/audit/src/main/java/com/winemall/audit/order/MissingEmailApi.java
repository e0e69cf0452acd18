package com.winemall.audit.order;

import com.winemall.starter.clients.ReadTimeout;
import jakarta.validation.Valid;
import java.util.List;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PostExchange;

/// Internal notification-service API that creates the emails of lost events.
@ReadTimeout(seconds = 45)
public interface MissingEmailApi {

    @PostExchange("/repairs/order-emails")
    void write(@RequestBody List<@Valid RepublishedEvent> events);
}
