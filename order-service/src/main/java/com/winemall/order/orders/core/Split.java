package com.winemall.order.orders.core;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The lines of an order, split into the removed units and the rest. Each unit keeps its share of
/// the discount.
///
/// @param rest has all lines of the order, some with a quantity of 0
record Split(List<LineItem> removed, List<LineItem> rest) {

    /// @param restocked whether the removed units are for sale again
    /// @return empty if the order does not have these units
    static Optional<Split> of(List<LineItem> lines, List<OrderLine> wanted, boolean restocked) {
        Map<ProductId, Integer> units = new HashMap<>();
        wanted.forEach(line -> units.merge(line.productId(), line.quantity(), Math::addExact));
        List<LineItem> removed = new ArrayList<>();
        List<LineItem> rest = new ArrayList<>();
        for (var line : lines) {
            int quantity = Math.min(units.getOrDefault(line.productId(), 0), line.quantity());
            if (quantity == 0) {
                rest.add(line);
                continue;
            }
            units.merge(line.productId(), -quantity, Integer::sum);
            long discount = Math.multiplyExact(line.discount(), quantity) / line.quantity();
            removed.add(line.with(quantity, discount, 0));
            rest.add(
                    line.with(
                            line.quantity() - quantity,
                            line.discount() - discount,
                            line.writtenOff() + (restocked ? 0 : quantity)));
        }
        return units.values().stream().allMatch(left -> left == 0)
                ? Optional.of(new Split(removed, rest))
                : Optional.empty();
    }

    /// What the removed units cost, in minor units.
    long price() {
        return removed.stream().mapToLong(LineItem::price).sum();
    }

    /// Returns what the remaining units cost, in minor units.
    long restPrice() {
        return rest.stream().mapToLong(LineItem::price).sum();
    }

    boolean isEverything() {
        return rest.stream().allMatch(line -> line.quantity() == 0);
    }
}
