package com.winemall.starter.clients.api;

import com.winemall.starter.clients.ReadTimeout;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;

/// product-service tells whether there are bottles for a replacement or a reinstated order, and
/// what webhooks say about the stock.
@ReadTimeout(seconds = 2)
public interface StockLookupApi {

    @GetExchange("/lookups/stock/{id}")
    UnclaimedUnits unclaimed(@PathVariable UUID id);

    /// Returns the stock of all wines.
    @GetExchange("/lookups/stock")
    List<WineStock> levels();

    /// @param onHand the units that are not sold, including those that unpaid orders and sales hold
    /// @param available the units that an order outside a sale can have now
    record WineStock(UUID productId, @Nullable String sku, int onHand, int available) {}

    /// @param units that no order, backorder or sale claims, even if the wine is off sale; 0 for an
    ///   unknown wine
    /// @param available the same, but 0 if the wine is off sale; null from version 1.0.0
    record UnclaimedUnits(int units, @Nullable Integer available) {}
}
