package com.winemall.order.orders.core.rules;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.order.orders.core.order.Order;

/// Changes who receives a guest's order and its emails (ADR 113).
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record GuestRules(Order order, OrderBatch batch) {

    /// Transfers this order to an account, together with the orders that depend on it: those in its
    /// box, its replacements, and the order that it replaces. Invoices, returns and refunds belong
    /// to the order, and so follow it. The batch must hold all orders of the guest.
    public void claimFor(CustomerId account) {
        var guest = order.customerId();
        order.transferTo(account);
        batch.publish(new OrderEvent.OrderClaimed(order.id(), order.version(), account, batch.now));
        for (var other : batch.lockedOrders()) {
            if (other.customerId().equals(guest) && belongsWith(other)) {
                new GuestRules(other, batch).claimFor(account);
            }
        }
    }

    private boolean belongsWith(Order other) {
        var box = order.handover().boxId();
        return (box != null && box.equals(other.handover().boxId()))
                || order.id().equals(other.placement().replaces())
                || other.id().equals(order.placement().replaces());
    }

    /// Resends the order confirmation to the guest's corrected address, and invalidates the pick-up
    /// code that the wrong address has received.
    ///
    /// @param customerVersion the version of the guest that has the new address
    /// @param pickupCode the new pick-up code, used if the order is ready
    public void emailCorrected(long customerVersion, String pickupCode) {
        if (order.status().isEnded()) {
            return;
        }
        order.revision().touch();
        batch.publish(
                new OrderEvent.OrderEmailCorrected(
                        order.id(),
                        order.version(),
                        order.customerId(),
                        customerVersion,
                        batch.now));
        new PickupRules(order, batch).replaceCode(pickupCode);
    }
}
