package com.winemall.order.sales.core.sale;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.sales.core.allocation.AllocationLogEntry;
import com.winemall.order.sales.core.allocation.AllocationRequest;
import com.winemall.order.sales.core.allocation.Share;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The orders, rows and messages that the rules of a sale have produced. The caller stores them
/// with the same commit.
///
/// @param shares the added or changed shares
/// @param unlisted the customers whose shares are deleted
/// @param requests the release's allocation requests that were processed
/// @param notices the notices to email to customers
public record SaleEffects(
        List<Order> placedOrders,
        Set<OrderId> cancelledOrders,
        Map<CustomerId, Share> shares,
        Set<CustomerId> unlisted,
        List<AllocationLogEntry> log,
        List<AllocationRequest> requests,
        List<AllotmentCommand> commands,
        List<SaleNotice> notices) {

    public SaleEffects() {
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
