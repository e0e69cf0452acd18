package com.winemall.product.stock.core;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.product.stock.core.Hold.State;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The holds of the orders in one batch.
final class OrderHolds {

    private final Map<OrderId, Map<ProductId, Hold>> byOrder = new HashMap<>();
    private final Map<Key, Hold> changed = new LinkedHashMap<>();

    OrderHolds(Collection<Hold> existing) {
        existing.forEach(this::index);
    }

    Collection<Hold> of(OrderId orderId) {
        return byOrder.getOrDefault(orderId, Map.of()).values();
    }

    @Nullable Hold of(OrderId orderId, ProductId productId) {
        return byOrder.getOrDefault(orderId, Map.of()).get(productId);
    }

    /// A line that was cancelled before the payment is released.
    List<Hold> notReleased(OrderId orderId) {
        return of(orderId).stream()
                .filter(hold -> !(hold.state() instanceof State.Released))
                .toList();
    }

    List<Hold> unpaidNewestFirst(ProductId productId) {
        return byOrder.values().stream()
                .flatMap(lines -> Stream.ofNullable(lines.get(productId)))
                .filter(hold -> hold.state() instanceof State.Held)
                .sorted(Comparator.comparing(Hold::orderId).reversed())
                .toList();
    }

    /// Returns the hold with the changes of this batch.
    Hold current(Hold loaded) {
        return changed.getOrDefault(new Key(loaded.orderId(), loaded.productId()), loaded);
    }

    void put(Hold hold) {
        index(hold);
        changed.put(new Key(hold.orderId(), hold.productId()), hold);
    }

    private void index(Hold hold) {
        byOrder.computeIfAbsent(hold.orderId(), _ -> new LinkedHashMap<>())
                .put(hold.productId(), hold);
    }

    /// New and changed holds, each of them once.
    Collection<Hold> changed() {
        return changed.values();
    }

    private record Key(OrderId orderId, ProductId productId) {}
}
