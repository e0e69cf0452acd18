package com.winemall.order.orders.core.rules;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.outcome.OrderOutcome.OrderAwaitingStock;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockReduced;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.BillingBasis;
import com.winemall.order.orders.core.pricing.LineItem;
import java.util.List;
import java.util.Objects;

/// An order under a pessimistic row lock, and the entry point to its business rules. Saga outcomes,
/// deadlines and cancellation are handled here; the other rules are grouped by subject.
///
/// Not thread-safe, and valid only inside the transaction that holds the lock.
public record LockedOrder(Order order, OrderBatch batch) {

    static final String PACKED = "The order is packed. Ask the shop to cancel it";

    public PaymentRules payment() {
        return new PaymentRules(order, batch);
    }

    public OfflinePaymentRules offlinePayment() {
        return new OfflinePaymentRules(order, batch);
    }

    public PaymentRequestRules paymentRequest() {
        return new PaymentRequestRules(order, batch);
    }

    public ExtensionRules extension() {
        return new ExtensionRules(order, batch);
    }

    public FulfilmentRules fulfilment() {
        return new FulfilmentRules(order, batch);
    }

    public ShippingRules shipping() {
        return new ShippingRules(order, batch);
    }

    public PickupRules pickup() {
        return new PickupRules(order, batch);
    }

    public HoldRules holds() {
        return new HoldRules(order, batch);
    }

    public BoxRules box() {
        return new BoxRules(order, batch);
    }

    public AdjustmentRules adjustments() {
        return new AdjustmentRules(order, batch);
    }

    public WithdrawalRules withdrawals() {
        return new WithdrawalRules(order, batch);
    }

    public ReplacementRules replacements() {
        return new ReplacementRules(order, batch);
    }

    public ReinstatementRules reinstatement() {
        return new ReinstatementRules(order, batch);
    }

    public DeadlineRules deadlines() {
        return new DeadlineRules(order, batch);
    }

    public RefundRules refunds() {
        return new RefundRules(order, batch);
    }

    public RepublishRules republishing() {
        return new RepublishRules(order, batch);
    }

    public DisputeRules disputes() {
        return new DisputeRules(order, batch);
    }

    public RepairRules repairs() {
        return new RepairRules(order, batch);
    }

    /// Applies a saga outcome as an idempotent consumer: duplicate and stale outcomes are detected
    /// by version and ignored.
    ///
    /// @throws IllegalStateException if stock was committed for an order whose payment has not
    ///   started
    public void apply(OrderOutcome outcome) {
        boolean isNew = outcome.version() > order.sagaVersion();
        boolean isAwaited = isNew && order.status().isUndecided();
        if (isNew) {
            batch.reported.add(order.id());
        }
        switch (outcome) {
            case OrderAwaitingStock awaiting when isAwaited -> backordered(awaiting);
            case OrderCompleted completed when isAwaited -> completed(completed);
            // The saga replies to a reopened order's next payment with the same outcome.
            case OrderStockCommitted committed when order.offline().isReopened() -> {
                if (order.status() == OrderStatus.PAYING
                        && committed.version() >= order.sagaVersion()) {
                    stockCommitted(committed);
                }
            }
            case OrderStockCommitted committed when isNew -> stockCommitted(committed);
            case OrderCanceled canceled when isNew -> canceled(canceled);
            // An adjustment does not change the saga's version.
            case OrderStockReduced reduced -> adjustments().stockSettled(reduced.orderVersion());
            case OrderAwaitingStock _,
                    OrderCompleted _,
                    OrderStockCommitted _,
                    OrderCanceled _ -> {}
        }
    }

    private void backordered(OrderAwaitingStock awaiting) {
        order.outcomeApplied(awaiting.version());
        if (order.cancellation() == null) {
            var askAgainAt = batch.now.plus(batch.settings.times().backorderTimeout());
            order.backorder(awaiting.position(), askAgainAt);
        }
    }

    private void completed(OrderCompleted completed) {
        order.outcomeApplied(completed.version());
        var bill = order.bill().priced(completed);
        order.billing()
                .setBasis(
                        BillingBasis.of(
                                Objects.requireNonNullElse(completed.couponMinimum(), 0L),
                                isSentForFree(bill)));
        order.price(bill);
        // A pending cancellation keeps its retry time. If every outcome postponed it, the request
        // might never be resent.
        if (order.cancellation() == null) {
            order.openForPayment(completed.paymentDueAt());
            if (order.total() == 0) {
                payment().startFree();
            } else if (order.offline().reinstates() != null) {
                offlinePayment().reinstated();
            }
        }
    }

    private boolean isSentForFree(Bill bill) {
        return order.replaces() == null
                && batch.settings.fulfilment().chargesDelivery(order.fulfilment())
                && order.conditions().delivery().costOf(bill.bottles(), bill.subtotal()) == 0;
    }

    private void stockCommitted(OrderStockCommitted committed) {
        switch (order.status()) {
            case PAYING -> {
                order.outcomeApplied(committed.version());
                order.setDueAt(null);
                payment().capture();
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
            new BillingRules(order, batch)
                    .orderEnds(canceled.reason() == CancelReason.CUSTOMER_REQUEST);
            order.end(canceled.reason(), null);
            order.keepNotesOf(
                    new Order.Cancellation(canceled.reason(), canceled.note(), canceled.message()));
            payment().giveBack(null);
            box().ended();
        }
        batch.undone.add(order);
        if (order.billing().hasWrittenOff()) {
            batch.partIsBack(order);
        }
    }

    /// Handles the order's timeout. Ends an order that was not paid or collected in time, and
    /// otherwise resends the event that the saga has not acknowledged.
    ///
    /// @throws IllegalStateException if the order has no reason to be due
    public void handleDue() {
        switch (order.status()) {
            case NOTPAYED -> {
                if (order.offline().hasLostItsBottles()) {
                    end(new Order.Cancellation(CancelReason.SOLD_AT_COUNTER, null));
                    return;
                }
                if (order.offlinePayment() != null && offlinePayment().handleDue()) {
                    return;
                }
                if (!order.isOverdue(batch.now)) {
                    throw new IllegalStateException(
                            order.id() + " has not missed its payment deadline");
                }
                if (deadlines().skipClosedDays() || deadlines().followMail()) {
                    // The order ends then, unless product-service has extended its hold.
                    order.setDueAt(batch.askAgainAt());
                } else {
                    end(new Order.Cancellation(CancelReason.PAYMENT_TIMEOUT, null));
                }
            }
            case READY -> {
                if (deadlines().isSuspended()) {
                    order.setDueAt(null);
                } else if (!deadlines().skipClosedDays()) {
                    end(new Order.Cancellation(CancelReason.OVERDUE, null));
                }
            }
            case PENDING, BACKORDERED -> repeatPlacement();
            case PAYING -> repeat(OrderEvents.authorized(order));
            case TIMEOUT, CANCELLED -> repeat(OrderEvents.ended(order, null));
            case PREPARING, SHIPPING, DELIVERED, COLLECTED, STOCK_OUT ->
                    throw new IllegalStateException(
                            order.id() + " awaits no answer in status " + order.status());
        }
    }

    private void repeatPlacement() {
        repeat(OrderEvents.placed(order, batch.settings));
        var cancellation = order.cancellation();
        if (cancellation != null) {
            repeat(OrderEvents.cancelRequested(order, cancellation));
        } else if (order.status() == OrderStatus.BACKORDERED) {
            order.setDueAt(batch.now.plus(batch.settings.times().backorderTimeout()));
        }
    }

    private void repeat(OrderEvent event) {
        batch.publish(event);
        order.setDueAt(batch.askAgainAt());
    }

    /// Cancels an unshipped order. If the saga is still processing it, this requests the
    /// cancellation asynchronously. Idempotent.
    public CancellationOutcome cancel(Order.Cancellation wanted) {
        if (order.needsStaffFor(wanted)) {
            return new CancellationOutcome.NotPossible(order, PACKED);
        }
        if (box().prevents(wanted)) {
            return new CancellationOutcome.NotPossible(order, BoxRules.HAS_ADDED_ORDERS);
        }
        if (order.status().isCancellableAtOnce()) {
            end(wanted);
            return new CancellationOutcome.Done(order);
        }
        if (order.status().isUndecided() && order.cancellation() == null) {
            order.requestCancellation(wanted, batch.askAgainAt());
            batch.publish(OrderEvents.cancelRequested(order, wanted));
            return new CancellationOutcome.Done(order);
        }
        return order.status().isUndecided() || order.status() == OrderStatus.CANCELLED
                ? new CancellationOutcome.Already(order)
                : new CancellationOutcome.NotPossible(order, "The order is " + order.status());
    }

    /// Removes wines that the merchant has cancelled, and cancels the order if nothing payable
    /// remains. An order with other wines is left unchanged while it is undecided, being paid, or
    /// paid and in doubt, so the caller must retry.
    public void cancelWines(List<ProductId> wines, Order.Cancellation why) {
        var held = order.linesLeft();
        var lines =
                held.stream()
                        .filter(it -> wines.contains(it.productId()))
                        .map(LineItem::toOrderLine)
                        .toList();
        if (lines.size() == held.size()) {
            cancel(why);
            return;
        }
        var outcome = adjustments().cancel(lines, why);
        if (outcome instanceof AdjustOrder.Outcome.NotPossible
                && order.status() == OrderStatus.NOTPAYED) {
            cancel(why);
        }
    }

    /// Cancels an order of a deleted account, unless it is paid and can be sent. A paid order for
    /// pick-up is cancelled and refunded, because the account has no name left that staff could
    /// compare with an identity document. So is a paid order without an address, because its
    /// customer can no longer give one.
    public void customerLeft() {
        var wanted = order.fulfilment();
        boolean canBeSent =
                wanted != null
                        && wanted.type() == Fulfilment.Type.DELIVERY
                        && batch.settings.fulfilment().delivery();
        if (order.status() != OrderStatus.PREPARING || !canBeSent) {
            cancel(new Order.Cancellation(CancelReason.CUSTOMER_REQUEST, null));
        }
    }

    /// Records the version of the terms that the customer was shown, unless a version is already
    /// recorded.
    public void acceptTerms(String version) {
        if (order.checkout().termsVersion() == null) {
            order.setCheckout(order.checkout().withTerms(version));
        }
    }

    /// Erases a deleted account's personal data (GDPR): the address and all notes, including those
    /// on adjustments and refunds.
    public void erasePersonalData() {
        order.erasePersonalData();
        adjustments().eraseNotes();
        refunds().eraseNotes();
    }

    /// Ends the order and immediately starts to void or refund its payment. The saga then releases
    /// the stock and the coupon, and replies with [OrderCanceled].
    void end(Order.Cancellation why) {
        end(why, why.reason() == CancelReason.CUSTOMER_REQUEST);
    }

    void end(Order.Cancellation why, boolean isCustomersChoice) {
        new BillingRules(order, batch).orderEnds(isCustomersChoice);
        order.end(why.reason(), batch.askAgainAt());
        order.keepNotesOf(why);
        payment().giveBack(null);
        box().ended();
        withdrawals().orderEnded();
        batch.publish(OrderEvents.ended(order, why.note()));
    }
}
