package com.winemall.order;

import com.winemall.contracts.ProductId;
import com.winemall.order.shop.SkuClient;
import java.util.Collection;
import java.util.Map;

/// Stands in for product-service's lookup. Only the Almaviva has a number.
final class InMemorySkuClient implements SkuClient {

    @Override
    public Map<ProductId, String> of(Collection<ProductId> wines, String authorization) {
        return wines.contains(Shop.ALMAVIVA) ? Map.of(Shop.ALMAVIVA, "007-ALM") : Map.of();
    }
}
