package com.winemall.order.orders.core.pricing;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.order.orders.core.Internal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The lines of an order, split into the removed units and the rest. It only counts units, and
/// `Box` prices them.
///
/// @param remaining all order lines with their remaining quantities, which may be 0
@Internal
public record LineSplit(List<LineItem> removed, List<LineItem> remaining) {

    /// @return empty if the order does not have these units
    public static Optional<LineSplit> of(List<LineItem> lines, List<OrderLine> requested) {
        Map<ProductId, Integer> units = new HashMap<>();
        requested.forEach(line -> units.merge(line.productId(), line.quantity(), Math::addExact));
        List<LineItem> removed = new ArrayList<>();
        List<LineItem> remainingLines = new ArrayList<>();
        for (var line : lines) {
            int quantity = Math.min(units.getOrDefault(line.productId(), 0), line.quantity());
            if (quantity == 0) {
                remainingLines.add(line);
                continue;
            }
            units.merge(line.productId(), -quantity, Integer::sum);
            removed.add(line.withUnits(quantity));
            remainingLines.add(line.withUnits(line.quantity() - quantity));
        }
        return units.values().stream().allMatch(remaining -> remaining == 0)
                ? Optional.of(new LineSplit(removed, remainingLines))
                : Optional.empty();
    }

    /// Returns the removed units, with one line for each wine.
    public List<OrderLine> removedUnits() {
        return removed.stream().map(LineItem::toOrderLine).toList();
    }

    /// Returns whether the order keeps at least these units.
    public boolean keeps(List<OrderLine> units) {
        return of(remaining, units).isPresent();
    }

    public boolean isEverything() {
        return remaining.stream().allMatch(line -> line.quantity() == 0);
    }
}
