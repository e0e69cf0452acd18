package com.winemall.order.sales.core.sale;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/// The time, IDs, settings and ports that the rules of a sale need.
///
/// @param now the current time, read after locking the sale
/// @param ids the ID generator for new orders
/// @param packSizes the bottles in one unit of each wine
/// @param timeToPay the shop's payment window for a plan that has none of its own
public record SaleContext(
        Instant now,
        Supplier<UUID> ids,
        OrderTimes orderTimes,
        ReleasePoolService pools,
        UnpaidLimits limits,
        ToIntFunction<ProductId> packSizes,
        ClosedDays closedDays,
        Duration timeToPay) {

    /// The limit of the bottles that a customer may have ordered and not paid.
    @FunctionalInterface
    public interface UnpaidLimits {

        /// Returns the most units that each of these orders could have.
        Map<OrderId, Integer> unitsAllowed(Collection<Order> orders);
    }
}
