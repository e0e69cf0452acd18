package com.winemall.order.orders.core.rules;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.ProductId;
import com.winemall.order.orders.core.actions.OrderAction;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.pricing.LineItem;
import java.util.List;

/// Cancels a whole order.
record OrderCancellationRules(Order order, OrderBatch batch) {

    /// Cancels an unshipped order. If the saga is still processing it, this requests the
    /// cancellation asynchronously. Idempotent.
    CancellationOutcome cancel(Order.Cancellation cancellation) {
        var actions = batch.actions(order, cancellation.byStaff());
        var refusal = actions.refusalOf(OrderAction.CANCEL);
        if (refusal.isPresent()) {
            return new CancellationOutcome.NotPossible(order, refusal.get().detail());
        }
        if (actions.isRedundant(OrderAction.CANCEL)) {
            return new CancellationOutcome.AlreadyCancelled(order);
        }
        if (order.status().awaitsSagaOutcome()) {
            order.requestCancellation(cancellation, batch.resendAt());
            batch.publish(OrderEvents.cancelRequested(order, cancellation));
        } else {
            new ConsequenceRules(order, batch).end(cancellation);
        }
        return new CancellationOutcome.Done(order);
    }

    /// Removes wines that the merchant has cancelled, and cancels the order if nothing payable
    /// remains. An order with other wines is left unchanged while it is undecided, being paid, or
    /// paid and in doubt, so the caller must retry.
    void cancelWines(List<ProductId> wines, Order.Cancellation cancellation) {
        var remaining = order.bill().remainingLines();
        var lines =
                remaining.stream()
                        .filter(it -> wines.contains(it.productId()))
                        .map(LineItem::toOrderLine)
                        .toList();
        if (lines.size() == remaining.size()) {
            cancel(cancellation);
            return;
        }
        var outcome = new AdjustmentRules(order, batch).cancel(lines, cancellation);
        if (outcome instanceof AdjustOrder.Outcome.NotPossible
                && order.status() == OrderStatus.NOTPAYED) {
            cancel(cancellation);
        }
    }

    /// Cancels an order of a deleted account, unless it is paid and can be sent. A paid order for
    /// pick-up is cancelled and refunded, because the account has no name left that staff could
    /// compare with an identity document. So is a paid order without an address, because its
    /// customer can no longer give one.
    void customerDeleted() {
        var fulfilment = order.fulfilment();
        boolean canBeSent =
                fulfilment != null
                        && fulfilment.type() == Fulfilment.Type.DELIVERY
                        && batch.settings.fulfilment().delivery();
        if (order.status() != OrderStatus.PREPARING || !canBeSent) {
            cancel(new Order.Cancellation(CancelReason.CUSTOMER_REQUEST, null));
        }
    }
}
