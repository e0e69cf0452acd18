package com.winemall.product.stock;

import com.winemall.contracts.OrderId;
import java.util.Set;

/// Asks order-service which orders will never be paid.
public interface AbandonedOrderClient {

    /// Call it outside a transaction.
    ///
    /// @return none if order-service does not respond
    Set<OrderId> abandonedAmong(Set<OrderId> orders);
}
