package com.winemall.order.orders.core.order;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.order.OrderRevision.Change;
import java.util.Objects;
import java.util.function.UnaryOperator;

/// A view derived from an order's [OfflinePayment]: underpayment, overpayment, and whether the
/// payment was corrected or late. An order without one has no outstanding balance. Not thread-safe.
public final class OfflinePaymentState {

    private final Order order;

    OfflinePaymentState(Order order) {
        this.order = order;
    }

    public boolean isAwaited() {
        return order.offlinePayment() != null && order.status().awaitsPayment();
    }

    public boolean paysAtPickup() {
        return order.offlinePayment() != null
                && order.offlinePayment().method() == PaymentMethod.AT_PICKUP;
    }

    /// Returns whether the bank may have reversed money that staff have recorded.
    public boolean isReversed() {
        return order.offlinePayment() != null
                && !order.offlinePayment().reversedEntries().isEmpty();
    }

    /// Returns whether the order is NOTPAYED although staff have recorded enough money.
    public boolean isCovered() {
        return order.offlinePayment() != null
                && order.status() == OrderStatus.NOTPAYED
                && amountToCover() == 0;
    }

    public long amountToCover() {
        return Math.max(
                0, order.total() - Objects.requireNonNull(order.offlinePayment()).received());
    }

    /// Returns the recorded money beyond the order's payment, in minor units. It is negative if an
    /// entry that has paid the order was voided, and 0 while the money may still become its
    /// payment.
    public long moneyBalance() {
        var offline = order.offlinePayment();
        return offline == null
                        || order.status().awaitsSagaOutcome()
                        || (order.status().awaitsPayment() && offline.used() == 0)
                ? 0
                : offline.received() - offline.used();
    }

    /// Returns what the customer still has to pay at pick-up or by transfer, in minor units.
    public long moneyMissing() {
        return order.offlinePayment() != null && order.status() == OrderStatus.NOTPAYED
                ? amountToCover()
                : Math.max(0, -moneyBalance());
    }

    /// Returns the late or overpaid amount that staff must refund, in minor units.
    public long surplus() {
        return Math.max(0, moneyBalance());
    }

    /// Returns whether a reopened order's bottles were sold at the point of sale (POS).
    public boolean hasLostStock() {
        return order.corrections().isReopened()
                && order.holds().isShort()
                && order.status() == OrderStatus.NOTPAYED;
    }

    @Internal
    public void setOfflinePayment(OfflinePayment next) {
        order.revision().edit(it -> it.withOfflinePayment(next));
        order.scheduleNowIfDecided();
    }

    /// Undoes [Order#markPaid], and all that staff have done since to prepare the order.
    @Internal
    public void reopen() {
        correct(Change.VISIBLE, it -> it.withIsReopened(true));
        if (order.holds().paymentHold() == FulfilmentHold.TEST_PAYMENT) {
            order.changeHolds(it -> it.withPaymentHold(null));
        }
        order.changeHandover(
                it -> it.withSentToCellarAt(null).withPackedAt(null).withAddressChangedAt(null));
        order.move(OrderTransition.UNDO_OFFLINE_PAYMENT, order.deadline().paymentDueAt());
    }

    @Internal
    public void setCorrected(boolean isCorrected) {
        correct(Change.INTERNAL, it -> it.withIsCorrected(isCorrected));
    }

    @Internal
    public void reinstateAs(OrderId successor) {
        correct(Change.VISIBLE, it -> it.withReinstatedAs(successor));
    }

    private void correct(Change change, UnaryOperator<Corrections> edit) {
        order.revision().edit(change, it -> it.withCorrections(edit.apply(it.corrections())));
    }
}
