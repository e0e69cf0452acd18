package com.winemall.product;

import com.winemall.contracts.ProductId;
import com.winemall.product.replenishment.Replenishment;
import com.winemall.product.replenishment.SupplierClient;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Primary;
import org.springframework.stereotype.Component;

/// Simulates an open circuit breaker for single products. The real one is shared by all tests.
@Component
@Primary
final class OpenCircuitSupplierClient implements SupplierClient {

    private final SupplierClient supplier;
    private final Set<ProductId> skipped = ConcurrentHashMap.newKeySet();

    OpenCircuitSupplierClient(@Qualifier("httpSupplierClient") SupplierClient supplier) {
        this.supplier = supplier;
    }

    /// Skips the next call for this product.
    void skipOnce(ProductId wine) {
        skipped.add(wine);
    }

    @Override
    public Result order(Replenishment request) {
        return skipped.remove(request.productId()) ? new CircuitOpen() : supplier.order(request);
    }
}
