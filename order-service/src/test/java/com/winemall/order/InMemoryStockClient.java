package com.winemall.order;

import com.winemall.contracts.ProductId;
import com.winemall.order.shop.StockClient;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Knows one unit of each of the shop's two wines, and what a test puts in stock.
public final class InMemoryStockClient implements StockClient {

    private final Map<ProductId, Integer> units =
            new ConcurrentHashMap<>(Map.of(Shop.ALMAVIVA, 1, Shop.BAROLO, 1));

    private volatile boolean isDown;

    public void setDown(boolean down) {
        isDown = down;
    }

    public void put(ProductId wine, int unclaimed) {
        units.put(wine, unclaimed);
    }

    @Override
    public Map<ProductId, Integer> of(Collection<ProductId> wines) {
        return Map.copyOf(units);
    }

    @Override
    public Map<ProductId, Integer> forSale(Collection<ProductId> wines) {
        return isDown
                ? Map.of()
                : wines.stream()
                        .distinct()
                        .collect(Collectors.toMap(it -> it, it -> units.getOrDefault(it, 0)));
    }
}
