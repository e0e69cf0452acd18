package com.winemall.starter.clients.api.product;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;

/// A wine, as product-service describes it.
///
/// @param price the list price of one unit, in minor units
/// @param packSize the bottles in one unit; 0 for goods
/// @param forSale whether it can be ordered outside a sale
/// @param available the units that an order outside a sale can have now
public record WineLookup(
        ProductId id,
        LocalizedText title,
        long price,
        int packSize,
        int bottleMl,
        boolean forSale,
        int available) {}
