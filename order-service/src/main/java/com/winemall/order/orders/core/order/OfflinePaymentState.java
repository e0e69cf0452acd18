package com.winemall.order.orders.core.order;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.PaymentMethod;
import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.order.OrderRevision.Change;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A view derived from an order's [OfflinePayment]: underpayment, overpayment, and whether the
/// payment was corrected or late. An order without one has no outstanding balance. Not thread-safe.
public final class OfflinePaymentState {

    private final Order order;
    private final OrderState state;

    OfflinePaymentState(Order order, OrderState state) {
        this.order = order;
        this.state = state;
    }

    public boolean isAwaited() {
        return state.offlinePayment != null && order.awaitsPayment();
    }

    public boolean paysAtPickup() {
        return state.offlinePayment != null
                && state.offlinePayment.method() == PaymentMethod.AT_PICKUP;
    }

    /// Returns whether product-service has yet to confirm the deadline of an offline payment.
    public boolean awaitsLongerHold() {
        return state.offlinePayment != null
                && order.awaitsPayment()
                && state.offlinePayment
                        .keptUntil()
                        .isAfter(Objects.requireNonNull(state.paymentDueAt));
    }

    /// Returns whether the order is NOTPAYED although staff have recorded enough money.
    public boolean isCovered() {
        return state.offlinePayment != null
                && state.status == OrderStatus.NOTPAYED
                && amountToCover() == 0;
    }

    public long amountToCover() {
        return Math.max(0, order.total() - Objects.requireNonNull(state.offlinePayment).received());
    }

    /// Returns the recorded money beyond the order's payment, in minor units. It is negative if an
    /// entry that has paid the order was withdrawn, and 0 while the money may still become its
    /// payment.
    public long moneyBalance() {
        var offline = state.offlinePayment;
        return offline == null
                        || state.status.awaitsSagaOutcome()
                        || (order.awaitsPayment() && offline.used() == 0)
                ? 0
                : offline.received() - offline.used();
    }

    /// Returns what the customer still has to pay at pick-up or by transfer, in minor units.
    public long moneyMissing() {
        return state.offlinePayment != null && state.status == OrderStatus.NOTPAYED
                ? amountToCover()
                : Math.max(0, -moneyBalance());
    }

    /// Returns the late or overpaid amount that staff must refund, in minor units.
    public long surplus() {
        return Math.max(0, moneyBalance());
    }

    /// Returns whether the order was paid once, and staff have withdrawn that payment. Its stock
    /// stays committed whatever its status is, because the saga cannot undo a commit (ADR 87).
    public boolean isReopened() {
        return state.isReopened;
    }

    /// Returns whether a reopened order's bottles were sold at the point of sale (POS).
    public boolean hasLostStock() {
        return state.isReopened && state.isShort && state.status == OrderStatus.NOTPAYED;
    }

    /// Returns whether the sale is reversed in the accounts until the balance is paid, as happens
    /// when an order cannot be reopened.
    public boolean isCorrected() {
        return state.isCorrected;
    }

    public @Nullable OrderId reinstates() {
        return state.reinstates;
    }

    public @Nullable OrderId reinstatedAs() {
        return state.reinstatedAs;
    }

    @Internal
    public void setOfflinePayment(OfflinePayment next) {
        order.revision().edit().offlinePayment = next;
        order.scheduleNowIfDecided();
    }

    /// Undoes [Order#markPaid], and all that staff have done since to prepare the order.
    @Internal
    public void reopen() {
        var next = order.revision().edit();
        next.isReopened = true;
        next.paymentHold =
                state.paymentHold == FulfilmentHold.TEST_PAYMENT ? null : state.paymentHold;
        next.sentToCellarAt = null;
        next.packedAt = null;
        next.addressChangedAt = null;
        order.move(OrderTransition.UNDO_OFFLINE_PAYMENT, state.paymentDueAt);
    }

    @Internal
    public void setCorrected(boolean isCorrected) {
        order.revision().edit(Change.INTERNAL).isCorrected = isCorrected;
    }

    @Internal
    public void reinstateAs(OrderId successor) {
        order.revision().edit().reinstatedAs = successor;
    }
}
