package com.winemall.order.orders.core.rules;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.Order;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One table's rows for a batch of orders. They are lazily loaded for all orders at once, which
/// avoids N+1 queries and skips unused tables. Not thread-safe.
final class BatchRows<T> {

    private final Set<OrderId> orders;
    private final OrderBatch.Source<T> source;
    private final Function<T, OrderId> orderOf;
    private final Function<T, Object> keyOf;
    private final Map<OrderId, Map<Object, T>> current = new HashMap<>();
    private final Map<Object, T> changed = new LinkedHashMap<>();
    private Set<OrderId> loadedOrders = Set.of();

    /// @param orders a live view of the batch's order IDs, which grows when a box is locked
    BatchRows(
            Set<OrderId> orders,
            OrderBatch.Source<T> source,
            Function<T, OrderId> orderOf,
            Function<T, Object> keyOf) {
        this.orders = orders;
        this.source = source;
        this.orderOf = orderOf;
        this.keyOf = keyOf;
    }

    List<T> of(Order order) {
        if (!loadedOrders.contains(order.id())) {
            source.of(orders)
                    .forEach(row -> rowsOf(orderOf.apply(row)).putIfAbsent(keyOf.apply(row), row));
            loadedOrders = Set.copyOf(orders);
        }
        return List.copyOf(rowsOf(order.id()).values());
    }

    /// Returns the order's row, or null. It is meant for tables with at most one row per order.
    @Nullable T find(Order order) {
        var rows = of(order);
        return rows.isEmpty() ? null : rows.getFirst();
    }

    T put(T row) {
        rowsOf(orderOf.apply(row)).put(keyOf.apply(row), row);
        changed.put(keyOf.apply(row), row);
        return row;
    }

    private Map<Object, T> rowsOf(OrderId order) {
        return current.computeIfAbsent(order, _ -> new LinkedHashMap<>());
    }

    List<T> changed() {
        return List.copyOf(changed.values());
    }
}
