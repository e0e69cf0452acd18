package com.winemall.order.shop;

import com.winemall.contracts.ProductId;
import java.util.Collection;
import java.util.Map;

/// The sizes of bottles, which only product-service stores. It rejects a size change for a wine
/// that was ordered, so an order need not keep it.
public interface BottleSizeClient {

    /// Returns the millilitres in one bottle of each wine. Unknown wines are left out.
    Map<ProductId, Integer> of(Collection<ProductId> wines);
}
