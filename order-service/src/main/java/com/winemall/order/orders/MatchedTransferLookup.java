package com.winemall.order.orders;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.Order;
import java.util.Collection;
import java.util.Set;

/// Looks up imported bank transfers, without a dependency on that module.
public interface MatchedTransferLookup {

    /// Returns those of the orders with a matched bank transfer that staff have neither recorded
    /// nor dismissed.
    Set<OrderId> withUndecidedTransfer(Collection<Order> orders);
}
