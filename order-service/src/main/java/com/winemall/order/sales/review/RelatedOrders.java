package com.winemall.order.sales.review;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.FulfilmentHold;
import com.winemall.order.orders.core.Order;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Orders that are connected by what they share, directly or through other orders.
///
/// @param shared by at least two of them
record RelatedOrders(Set<Trait> shared, List<Reviews.Row> rows) {

    /// Groups the related orders. A group with only one customer is left out, unless one of its
    /// orders is still on hold. That happens if the order's address was changed after it was put on
    /// hold.
    ///
    /// @param orders of all rows
    static List<RelatedOrders> among(List<Reviews.Row> rows, Map<OrderId, Order> orders) {
        Map<Map.Entry<Trait, String>, List<Reviews.Row>> byValue = new HashMap<>();
        for (var row : rows) {
            row.traits()
                    .forEach((trait, value) ->
                            byValue.computeIfAbsent(Map.entry(trait, value), _ -> new ArrayList<>())
                                    .add(row));
        }
        Set<Reviews.Row> grouped = new HashSet<>();
        List<RelatedOrders> groups = new ArrayList<>();
        for (var row : rows) {
            if (grouped.add(row)) {
                groups.add(around(row, byValue, grouped));
            }
        }
        return groups.stream().filter(group -> group.concernsStaff(orders)).toList();
    }

    /// A breadth-first search. It takes each value out of `byValue`, so that it is followed once.
    private static RelatedOrders around(
            Reviews.Row first,
            Map<Map.Entry<Trait, String>, List<Reviews.Row>> byValue,
            Set<Reviews.Row> grouped) {
        Set<Trait> shared = EnumSet.noneOf(Trait.class);
        List<Reviews.Row> members = new ArrayList<>(List.of(first));
        for (int i = 0; i < members.size(); i++) {
            members.get(i)
                    .traits()
                    .forEach((trait, value) -> {
                        var same = byValue.remove(Map.entry(trait, value));
                        if (same != null && same.size() > 1) {
                            shared.add(trait);
                            same.stream().filter(grouped::add).forEach(members::add);
                        }
                    });
        }
        return new RelatedOrders(shared, members);
    }

    private boolean concernsStaff(Map<OrderId, Order> orders) {
        var own =
                rows.stream()
                        .map(row -> Objects.requireNonNull(orders.get(row.orderId())))
                        .toList();
        return own.stream().map(Order::customerId).distinct().count() > 1
                || own.stream().anyMatch(RelatedOrders::isHeld);
    }

    static boolean isHeld(Order order) {
        return order.hold() == FulfilmentHold.REVIEW && !order.status().isEnded();
    }
}
