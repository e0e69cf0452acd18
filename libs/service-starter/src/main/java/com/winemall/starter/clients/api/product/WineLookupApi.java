package com.winemall.starter.clients.api.product;

import com.winemall.starter.clients.ReadTimeout;
import java.util.UUID;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;

/// Internal product-service API that returns wine details for reminders and announcements.
@ReadTimeout(seconds = 2)
public interface WineLookupApi {

    /// Responds with 404 if there is no such wine.
    @GetExchange("/lookups/wines/{id}")
    WineLookup one(@PathVariable UUID id);
}
