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
            var part = line.part(quantity);
            removed.add(part);
            rest.add(line.without(part).plusWrittenOff(restocked ? 0 : quantity));
        }
        return units.values().stream().allMatch(left -> left == 0)
                ? Optional.of(new Split(removed, rest))
                : Optional.empty();
    }

    /// Returns what these of the removed units cost before any discount, in minor units.
    long listPriceOf(List<OrderLine> units) {
        return units.stream()
                .mapToLong(it -> Math.multiplyExact(unitPriceOf(it.productId()), it.quantity()))
                .sum();
    }

    private long unitPriceOf(ProductId product) {
        return removed.stream()
                .filter(it -> it.productId().equals(product))
                .findAny()
                .orElseThrow()
                .unitPrice();
    }

    /// Returns the removed units, with one line for each wine.
    List<OrderLine> removedUnits() {
        return removed.stream().map(it -> new OrderLine(it.productId(), it.quantity())).toList();
    }

    /// Returns whether the order keeps at least these units.
    boolean keeps(List<OrderLine> units) {
        return of(rest, units, true).isPresent();
    }

    boolean isEverything() {
        return rest.stream().allMatch(line -> line.quantity() == 0);
    }
}
