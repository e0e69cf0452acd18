package com.winemall.order.orders;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.reply.ShortageChanged;
import java.util.Set;

/// The paid orders that lack bottles, as product-service last reported them.
public interface ShortOrderRepository {

    /// Stores the report, unless a newer one is stored.
    ///
    /// @return the orders that it or the stored report names
    Set<OrderId> store(ShortageChanged report);

    Set<OrderId> all();
}
