package com.winemall.order.orders.core.rules;

import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.outcome.OrderOutcome.OrderBackordered;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockAdjusted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.BillingBasis;
import java.util.Objects;

/// Applies the saga's outcomes to an order. An outcome is the event in which the orchestrator
/// reports that the stock is backordered, reserved (`OrderCompleted`), committed or released.
record SagaOutcomeRules(Order order, OrderBatch batch) {

    /// Applies a saga outcome as an idempotent consumer: duplicate and stale outcomes are detected
    /// by version and ignored.
    ///
    /// @throws IllegalStateException if stock was committed for an order whose payment has not
    ///   started
    void apply(OrderOutcome outcome) {
        boolean isNew = outcome.version() > order.progress().sagaVersion();
        boolean isAwaited = isNew && order.status().awaitsSagaOutcome();
        if (isNew) {
            batch.ordersWithEvent.add(order.id());
        }
        switch (outcome) {
            case OrderBackordered awaiting when isAwaited -> backordered(awaiting);
            case OrderCompleted completed when isAwaited -> completed(completed);
            // An order is reopened when staff void its offline payment. The saga replies to its
            // next payment with the same outcome.
            case OrderStockCommitted committed when order.corrections().isReopened() -> {
                if (order.status() == OrderStatus.PAYING
                        && committed.version() >= order.progress().sagaVersion()) {
                    stockCommitted(committed);
                }
            }
            case OrderStockCommitted committed when isNew -> stockCommitted(committed);
            case OrderCanceled canceled when isNew -> canceled(canceled);
            // An adjustment does not change the saga's version.
            case OrderStockAdjusted adjusted ->
                    new AdjustmentRules(order, batch).stockSettled(adjusted.orderVersion());
            case OrderBackordered _, OrderCompleted _, OrderStockCommitted _, OrderCanceled _ -> {}
        }
    }

    private void backordered(OrderBackordered awaiting) {
        order.outcomeApplied(awaiting.version());
        if (order.progress().cancellation() == null) {
            var resendAt = batch.now.plus(batch.settings.times().backorderTimeout());
            order.backorder(awaiting.position(), resendAt);
        }
    }

    private void completed(OrderCompleted completed) {
        order.outcomeApplied(completed.version());
        var bill = order.bill().priced(completed);
        // Later cancellations and refunds reprice the order under these conditions.
        order.changeBilling(billing ->
                billing.withBasis(
                        BillingBasis.of(
                                        Objects.requireNonNullElse(
                                                completed.promoCodeMinimum(), 0L),
                                        qualifiesForFreeDelivery(bill))
                                .withPriceTerms(completed.priceTerms())));
        order.price(bill);
        // A pending cancellation keeps its retry time. If every outcome postponed it, the request
        // might never be resent.
        if (order.progress().cancellation() == null) {
            // A backorder may have waited for months, and its page shows the VAT.
            new VatRules(order, batch).applyCurrentRate();
            order.requestPayment(completed.paymentDueAt());
            if (order.total() > 0) {
                new LostTimeRules(order, batch).becamePayable(completed);
            }
            var box = order.placement().requestedBoxId();
            if (box != null) {
                new BoxRules(order, batch).joinRequestedBox(box);
            }
            if (order.total() == 0) {
                new PaymentRules(order, batch).startWithoutCard();
            } else if (order.placement().reinstates() != null) {
                // This order replaces an expired one, whose bank transfer arrived late.
                new OfflinePaymentRules(order, batch).reinstated();
            }
        }
    }

    private boolean qualifiesForFreeDelivery(Bill bill) {
        return order.placement().replaces() == null
                && batch.settings.fulfilment().chargesDelivery(order.fulfilment())
                && order.conditions().delivery().costOf(bill.bottles(), bill.subtotal()) == 0;
    }

    private void stockCommitted(OrderStockCommitted committed) {
        switch (order.status()) {
            case PAYING -> {
                order.outcomeApplied(committed.version());
                order.setDueAt(null);
                new PaymentRules(order, batch).requestCapture();
            }
            case PENDING, BACKORDERED, NOTPAYED ->
                    throw new IllegalStateException(
                            committed + " for an order in " + order.status());
            case PREPARING,
                    SHIPPING,
                    DELIVERED,
                    READY,
                    COLLECTED,
                    STOCK_OUT,
                    TIMEOUT,
                    CANCELLED -> {}
        }
    }

    private void canceled(OrderCanceled canceled) {
        order.outcomeApplied(canceled.version());
        if (order.status().isEnded()) {
            // The order had already ended here. The saga has now confirmed that, so stop resending
            // the last event.
            order.setDueAt(null);
        } else {
            new ConsequenceRules(order, batch)
                    .endAfterCompensation(
                            new Order.Cancellation(
                                    canceled.reason(), canceled.note(), canceled.message()));
        }
        batch.compensated.add(order);
        if (order.billing().hasWrittenOff()) {
            batch.recordPartialRestock(order);
        }
    }
}
