package com.winemall.order.orders.core.rules;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;

/// Decides what happens when an order's timer fires.
record TimeoutRules(Order order, OrderBatch batch) {

    /// Handles the order's timeout. Ends an order that was not paid or collected in time, and
    /// otherwise resends the event that the saga has not acknowledged.
    ///
    /// @throws IllegalStateException if the order has no reason to be due
    void handleDue() {
        switch (order.status()) {
            case NOTPAYED -> {
                if (order.offline().hasLostStock()) {
                    end(CancelReason.SOLD_AT_POS);
                    return;
                }
                if (order.offlinePayment() != null
                        && new OfflinePaymentRules(order, batch).handleDue()) {
                    return;
                }
                if (!order.isOverdue(batch.now)) {
                    // The batch has moved the deadline for the time in which the shop was closed.
                    order.setDueAt(order.deadline().paymentDueAt());
                    return;
                }
                var lostTime = new LostTimeRules(order, batch);
                if (!lostTime.awaitEmail()
                        && !new ExtensionRules(order, batch).awaitTransferDecision()
                        && !defersExpiry()) {
                    end(lostTime.reasonOfExpiry());
                }
            }
            case READY -> {
                if (deadlines().isSuspended()) {
                    order.setDueAt(null);
                } else if (!deadlines().skipClosedDays()) {
                    end(CancelReason.OVERDUE);
                }
            }
            case PENDING, BACKORDERED -> resendPlacement();
            case PAYING -> resend(OrderEvents.authorized(order));
            case TIMEOUT, CANCELLED -> resend(OrderEvents.ended(order, null));
            case PREPARING, SHIPPING, DELIVERED, COLLECTED, STOCK_OUT ->
                    throw new IllegalStateException(
                            order.id() + " awaits no reply in status " + order.status());
        }
    }

    /// Gives a payment in progress the grace period, and then a final lookup at the provider.
    ///
    /// @return false if the order must expire now
    private boolean defersExpiry() {
        if (grace().isPayable()) {
            grace().startIfOverdue();

            return true;
        }
        return order.deadline().isCustomerAtProvider() && lookUp();
    }

    /// @return false if another payment in the order's box has blocked the lookup for too long
    private boolean lookUp() {
        if (new BoxRules(order, batch).awaitsOtherPayment()) {
            order.setDueAt(batch.resendAt());
            return grace().mayAwaitLookup();
        }
        new PaymentRules(order, batch).startWithoutCard();
        return true;
    }

    private void resendPlacement() {
        resend(OrderEvents.placed(order, batch.settings));
        var cancellation = order.progress().cancellation();
        if (cancellation != null) {
            resend(OrderEvents.cancelRequested(order, cancellation));
        } else if (order.status() == OrderStatus.BACKORDERED) {
            order.setDueAt(batch.now.plus(batch.settings.times().backorderTimeout()));
        }
    }

    private void resend(OrderEvent event) {
        batch.publish(event);
        order.setDueAt(batch.resendAt());
    }

    private void end(CancelReason reason) {
        new ConsequenceRules(order, batch).end(new Order.Cancellation(reason, null));
    }

    private DeadlineRules deadlines() {
        return new DeadlineRules(order, batch);
    }

    private GraceRules grace() {
        return new GraceRules(order, batch);
    }
}
