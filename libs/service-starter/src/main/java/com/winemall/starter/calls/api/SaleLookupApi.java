package com.winemall.starter.calls.api;

import com.winemall.starter.calls.ReadTimeout;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;

/// order-service tells what reminders and announcements say about a sale.
@ReadTimeout(seconds = 2)
public interface SaleLookupApi {

    /// Returns the releases that are planned or open.
    @GetExchange("/lookups/releases")
    List<SaleLookup> currentReleases();

    /// Answers 404 if there is no such sale.
    @GetExchange("/lookups/sales/{id}")
    SaleLookup one(@PathVariable UUID id);
}
