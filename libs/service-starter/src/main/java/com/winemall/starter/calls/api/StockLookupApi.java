package com.winemall.starter.calls.api;

import com.winemall.starter.calls.ReadTimeout;
import java.util.UUID;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;

/// product-service tells whether there are bottles for a replacement.
@ReadTimeout(seconds = 2)
public interface StockLookupApi {

    @GetExchange("/lookups/stock/{id}")
    UnclaimedUnits unclaimed(@PathVariable UUID id);

    /// @param units that no order, queue or sale claims, even if the wine is off sale; 0 for an
    ///   unknown wine
    record UnclaimedUnits(int units) {}
}
