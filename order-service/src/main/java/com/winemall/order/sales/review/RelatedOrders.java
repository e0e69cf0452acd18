package com.winemall.order.sales.review;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.order.Order;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Orders that are connected by what they share, directly or through other orders.
///
/// @param shared the attributes shared by at least two orders
record RelatedOrders(Set<MatchAttribute> shared, List<ReviewRepository.Row> rows) {

    /// Groups the related orders. A group with only one customer is left out, unless one of its
    /// orders is still on hold. That happens if the order's address was changed after it was put on
    /// hold.
    ///
    /// @param orders the orders for all rows, by ID
    static List<RelatedOrders> among(List<ReviewRepository.Row> rows, Map<OrderId, Order> orders) {
        var relations = new Relations<ReviewRepository.Row>();
        for (var row : rows) {
            int member = relations.add(row);
            row.attributes()
                    .forEach(
                            (attribute, value) -> relations.addAttribute(member, attribute, value));
        }
        return relations.groups(_ -> true).stream()
                .map(group -> new RelatedOrders(group.shared(), group.members()))
                .filter(group -> group.concernsStaff(orders))
                .toList();
    }

    private boolean concernsStaff(Map<OrderId, Order> orders) {
        var groupOrders =
                rows.stream()
                        .map(row -> Objects.requireNonNull(orders.get(row.orderId())))
                        .toList();
        return groupOrders.stream().map(Order::customerId).distinct().count() > 1
                || groupOrders.stream().anyMatch(RelatedOrders::isHeld);
    }

    static boolean isHeld(Order order) {
        return order.hold() == FulfilmentHold.REVIEW && !order.status().isEnded();
    }
}
