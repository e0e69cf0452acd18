package com.winemall.order.orders;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.Order;
import java.util.Collection;
import java.util.Map;

/// Looks up imported bank transfers, without a dependency on that module.
public interface MatchedTransferLookup {

    /// Returns those of the orders with a matched bank transfer that staff have neither recorded
    /// nor dismissed, each with the sum of those transfers in minor units.
    Map<OrderId, Long> withUndecidedTransfer(Collection<Order> orders);
}
