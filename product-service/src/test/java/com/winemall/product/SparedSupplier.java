package com.winemall.product;

import com.winemall.contracts.ProductId;
import com.winemall.product.replenishment.Replenishment;
import com.winemall.product.replenishment.SupplierGateway;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Primary;
import org.springframework.stereotype.Component;

/// Simulates an open circuit breaker for single products. The real one is shared by all tests.
@Component
@Primary
final class SparedSupplier implements SupplierGateway {

    private final SupplierGateway supplier;
    private final Set<ProductId> spared = ConcurrentHashMap.newKeySet();

    SparedSupplier(@Qualifier("httpSupplierGateway") SupplierGateway supplier) {
        this.supplier = supplier;
    }

    /// Skips the next call for this product.
    void spareOnce(ProductId wine) {
        spared.add(wine);
    }

    @Override
    public Answer order(Replenishment request) {
        return spared.remove(request.productId()) ? new NotCalled() : supplier.order(request);
    }
}
