package com.winemall.order;

import com.winemall.contracts.ProductId;
import com.winemall.order.shop.SkuClient;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.util.Collection;
import java.util.Map;

/// Stands in for product-service's lookup. Only the Almaviva has a number.
public final class InMemorySkuClient implements SkuClient {

    private volatile boolean isDown;

    /// Runs the action while each lookup fails.
    public void whileDown(Runnable action) {
        isDown = true;
        try {
            action.run();
        } finally {
            isDown = false;
        }
    }

    @Override
    public Map<ProductId, String> of(Collection<ProductId> wines, String authorization) {
        if (isDown) {
            throw new ProblemException(CommonProblem.SERVICE_UNAVAILABLE, "It is down");
        }
        return wines.contains(Shop.ALMAVIVA) ? Map.of(Shop.ALMAVIVA, "007-ALM") : Map.of();
    }
}
