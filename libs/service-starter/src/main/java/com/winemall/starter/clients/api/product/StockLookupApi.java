package com.winemall.starter.clients.api.product;

import com.winemall.starter.clients.ReadTimeout;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.PostExchange;

/// Internal product-service API that returns stock levels for order limits, replacements,
/// reinstated orders and webhooks.
@ReadTimeout(seconds = 2)
public interface StockLookupApi {

    /// Unknown wines are omitted.
    @PostExchange("/lookups/stock")
    Map<UUID, UnclaimedUnits> unclaimed(@RequestBody Set<UUID> ids);

    /// Returns the stock of all wines.
    @GetExchange("/lookups/stock")
    List<WineStock> levels();

    /// A product's stock level.
    ///
    /// @param productId the product ID
    /// @param sku the merchant's stock keeping unit (SKU)
    /// @param onHand the number of unsold units, including those reserved by unpaid orders and
    ///   sales
    /// @param available the number of units that can be ordered from the catalogue now
    record WineStock(UUID productId, @Nullable String sku, int onHand, int available) {}

    /// @param units that no order, backorder or sale claims, even if the wine is off sale
    /// @param available the same, but 0 if the wine is off sale
    record UnclaimedUnits(int units, int available) {}
}
