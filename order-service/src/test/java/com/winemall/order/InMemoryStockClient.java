package com.winemall.order;

import com.winemall.contracts.ProductId;
import com.winemall.order.shop.StockClient;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Knows one unit of each of the shop's two wines, and what a test puts in stock.
public final class InMemoryStockClient implements StockClient {

    private final Map<ProductId, Integer> units =
            new ConcurrentHashMap<>(Map.of(Shop.ALMAVIVA, 1, Shop.BAROLO, 1));

    public void put(ProductId wine, int unclaimed) {
        units.put(wine, unclaimed);
    }

    @Override
    public Map<ProductId, Integer> of(Collection<ProductId> wines) {
        return Map.copyOf(units);
    }

    @Override
    public Map<ProductId, Integer> forSale(Collection<ProductId> wines) {
        return of(wines);
    }
}
