package com.winemall.order.orders.core.actions;

import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.refunds.OrderDispute;
import com.winemall.order.orders.core.refunds.WithdrawalPeriod;
import java.time.Instant;
import java.util.List;

/// What [ActionRules] needs to know beyond the order's own row. A request that changes the order
/// reads it under the order's lock, and a response reads it without.
///
/// A list calls these methods for each of its orders. An implementation therefore loads a kind of
/// row on first use, and for all orders at once.
public interface OrderFacts {

    Instant now();

    FulfilmentSettings fulfilment();

    /// Returns the least amount that the provider can charge, in minor units.
    long chargeMin();

    /// Includes the orders that have ended.
    List<Order> othersInBoxOf(Order order);

    Order originalOf(Order replacement);

    List<OrderDispute> disputesOf(Order order);

    WithdrawalPeriod withdrawalPeriodOf(Order order);

    boolean isShippingStopped();
}
