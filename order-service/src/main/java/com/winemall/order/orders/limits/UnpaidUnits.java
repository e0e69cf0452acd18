package com.winemall.order.orders.limits;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Units;
import com.winemall.order.orders.core.order.Order;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;

/// The units of each product that a customer or a network has ordered and not paid for.
record UnpaidUnits(Map<ProductId, Integer> byProduct) {

    static final UnpaidUnits NONE = new UnpaidUnits(Map.of());

    static UnpaidUnits of(Order order) {
        Map<ProductId, Integer> units = new HashMap<>();
        order.lines().forEach(it -> units.merge(it.productId(), it.quantity(), Integer::sum));
        return new UnpaidUnits(units);
    }

    UnpaidUnits plus(UnpaidUnits other) {
        var sum = new HashMap<>(byProduct);
        other.byProduct.forEach((product, units) -> sum.merge(product, units, Integer::sum));
        return new UnpaidUnits(sum);
    }

    /// Returns the scarce products of a new order if they take these units beyond a limit, and
    /// otherwise none. A product is scarce if these units and the order together would have more
    /// than half of its available stock.
    ///
    /// @param available the units for sale; a product that is absent is scarce
    Set<ProductId> scarceBeyond(
            Bottles limit,
            UnpaidUnits ordered,
            Map<ProductId, Integer> available,
            ToIntFunction<ProductId> packSizes) {
        var scarce = new HashMap<>(ordered.byProduct);
        scarce.entrySet()
                .removeIf(it ->
                        it.getValue() + byProduct.getOrDefault(it.getKey(), 0)
                                <= available.getOrDefault(it.getKey(), 0) / 2);
        return plus(new UnpaidUnits(scarce)).bottles(packSizes).exceeds(limit)
                ? Set.copyOf(scarce.keySet())
                : Set.of();
    }

    /// An item of goods counts as one bottle, or a customer could hold all of them without paying.
    Bottles bottles(ToIntFunction<ProductId> packSizes) {
        return Bottles.sum(
                byProduct.entrySet(),
                it ->
                        new Units(it.getValue())
                                .toBottles(Math.max(1, packSizes.applyAsInt(it.getKey()))));
    }
}
