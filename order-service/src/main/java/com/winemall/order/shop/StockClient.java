package com.winemall.order.shop;

import com.winemall.contracts.ProductId;
import java.util.Collection;
import java.util.Map;

/// The units of wines that no order, backorder or sale claims. Only product-service stores them.
public interface StockClient {

    /// Call this outside a transaction. Wines are left out if product-service does not respond.
    Map<ProductId, Integer> of(Collection<ProductId> wines);

    /// Returns the same as [#of], but 0 for a wine that is off sale.
    Map<ProductId, Integer> forSale(Collection<ProductId> wines);
}
