package com.winemall.order.shop;

import com.winemall.contracts.ProductId;
import java.util.Collection;
import java.util.Map;

/// The SKUs of wines. Only product-service stores them.
public interface SkuClient {

    /// Returns the current SKUs. Wines without one, and deleted wines, are left out.
    ///
    /// @param authorization the header of the caller's own request
    Map<ProductId, String> of(Collection<ProductId> wines, String authorization);
}
