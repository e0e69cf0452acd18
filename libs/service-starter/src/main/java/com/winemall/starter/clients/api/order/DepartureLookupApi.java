package com.winemall.starter.clients.api.order;

import com.winemall.starter.clients.ReadTimeout;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PostExchange;

/// Internal order-service API that reports which units had left the shop at the time of a
/// stocktake, because the corresponding messages may still be in flight.
@ReadTimeout(seconds = 4)
public interface DepartureLookupApi {

    /// Returns the orders and sales that have moved units of these wines lately, and none after
    /// that time.
    @PostExchange("/lookups/departures")
    List<Departure> departures(@RequestBody DepartureLookup body);

    record DepartureLookup(Set<UUID> productIds, Instant at) {}

    /// @param id the order ID or sale ID
    /// @param units the units handed over or written off, less those restocked
    /// @param handedOver whether the order was shipped or collected; false for a sale
    record Departure(UUID id, UUID productId, int units, boolean handedOver) {}
}
