package com.winemall.order.orders.core.billing;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.order.orders.core.order.Billing;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import org.jspecify.annotations.Nullable;

/// The part of an order on which its [AmountOwed] depends. The audit reads no more of each order.
///
/// @param boxId the first of the orders that travel together; null if it travels alone
public record BilledOrder(
        OrderId id,
        OrderStatus status,
        @Nullable OrderId boxId,
        DeliveryRate deliveryRate,
        Billing billing) {

    public static BilledOrder of(Order order) {
        return new BilledOrder(
                order.id(),
                order.status(),
                order.handover().boxId(),
                order.conditions().delivery(),
                order.billing());
    }

    /// Returns the ID of the order with which its box began, which may be its own.
    public OrderId box() {
        return boxId == null ? id : boxId;
    }
}
