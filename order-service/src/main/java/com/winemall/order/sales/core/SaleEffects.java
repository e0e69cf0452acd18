package com.winemall.order.sales.core;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.QueueEvent;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.order.orders.core.Order;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What the rules have decided apart from the sale's own row. The caller stores and sends all of it
/// with the same commit.
///
/// @param shares that were added or changed
/// @param unlisted customers whose shares are deleted
/// @param wishes of a release that have had their turn
/// @param notices become mails to customers
public record SaleEffects(
        List<Order> placedOrders,
        Set<OrderId> cancelledOrders,
        Map<CustomerId, Share> shares,
        Set<CustomerId> unlisted,
        List<LogEntry> log,
        List<Wish> wishes,
        List<AllotmentCommand> commands,
        List<QueueEvent> notices) {

    SaleEffects() {
        this(
                new ArrayList<>(),
                new LinkedHashSet<>(),
                new LinkedHashMap<>(),
                new LinkedHashSet<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>());
    }
}
