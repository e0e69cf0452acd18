package com.winemall.order.orders.core.rules;

import com.winemall.order.orders.core.fulfilment.Pickup;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.UndonePayment;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.ReturnedMoney.Kind;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/// Reverses an offline payment that was recorded by mistake (ADR 87). The order reverts to unpaid
/// if nothing depends on the payment yet. Otherwise it keeps its status, and the sale is reversed
/// only in the accounts until the money arrives.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
record CorrectionRules(Order order, OrderBatch batch) {

    /// The customer was notified that the order is paid, and has to read the correction first.
    private static final Duration TIME_TO_PAY_MIN = Duration.ofDays(1);

    /// Called when the order's recorded payments or refunds change.
    ///
    /// @return whether the order was reopened, in which case its customer needs a new payment
    ///   request
    boolean reconcileBalance() {
        if (isUnderpaid() && canBeReopened()) {
            reopen();
            return true;
        }
        if (isUnderpaid() && !order.corrections().isCorrected()) {
            order.offline().setCorrected(true);
            book(Kind.CORRECTION, revenue());
        }
        new RefundRules(order, batch).setOff();
        if (order.corrections().isCorrected() && order.offline().moneyMissing() == 0) {
            order.offline().setCorrected(false);
            book(Kind.PAYMENT, -revenue());
        }
        return false;
    }

    /// An order that is being paid is corrected after the saga replies.
    private boolean isUnderpaid() {
        if (order.status().awaitsPayment() || order.offline().moneyMissing() == 0) {
            return false;
        }
        var payment = batch.payments.find(order);
        return payment != null && payment.isOffline() && payment.capturedAt() != null;
    }

    /// Each of these conditions is permanent, so an order whose sale was corrected is never
    /// reopened.
    private boolean canBeReopened() {
        return order.status().isInShop()
                && order.handover().withdrawnNumbers().isEmpty()
                && order.handover().boxId() == null
                && !order.billing().basis().hasRefundedUnits()
                && batch.refunds.of(order).isEmpty()
                && batch.withdrawals.of(order).isEmpty();
    }

    /// The customer gets the time that was left at the payment.
    private void reopen() {
        var payment = Objects.requireNonNull(batch.payments.find(order));
        var paidAt = Objects.requireNonNull(payment.capturedAt());
        batch.undonePayments.add(
                new UndonePayment(
                        order.id(),
                        paidAt,
                        batch.now,
                        payment.amount(),
                        payment.method(),
                        order.bill(),
                        order.handover().country(),
                        order.conditions().vat()));
        batch.payments.put(payment.undone(batch.now));

        var pendingPickup = order.offline().paysAtPickup() ? pendingPickup() : null;
        if (order.status() == OrderStatus.READY) {
            new PickupRules(order, batch).undoReadiness();
        }
        var ledger = Objects.requireNonNull(order.offlinePayment());
        var deadlines = new DeadlineRules(order, batch);
        var promised = Objects.requireNonNull(order.deadline().paymentDueAt());

        var least = deadlines.windowFor(ledger.method(), TIME_TO_PAY_MIN);
        var remaining = Collections.max(List.of(Duration.between(paidAt, promised), least));
        var deadline = deadlines.startTimeToPay(remaining);
        order.offline().setOfflinePayment(ledger.withUsed(0).withPendingPickup(pendingPickup));
        boolean hasMoved = order.handover().addressChangedAt() != null;
        order.offline().reopen();
        if (hasMoved) {
            // A paid order keeps its price at a new address, but an unpaid one pays for its zone.
            new FulfilmentRules(order, batch).choose(Objects.requireNonNull(order.fulfilment()));
        }
        deadlines.moveTo(deadline);
    }

    /// An order whose readiness was undone has no code, and gets one from the random bits of a
    /// fresh id.
    private Pickup pendingPickup() {
        var code =
                Objects.requireNonNullElseGet(
                        order.dispatch().code(),
                        () -> Pickup.codeOf(batch.ids.get().getLeastSignificantBits()));
        return new Pickup(Objects.requireNonNull(order.handover().storeId()), code, batch.now);
    }

    /// Returns what the order's bookings add up to while it lacks no money, in minor units.
    private long revenue() {
        return Objects.requireNonNull(batch.payments.find(order)).amount()
                - batch.refunds.of(order).stream()
                        .filter(it -> it.state().isPaid())
                        .mapToLong(Refund::amount)
                        .sum();
    }

    private void book(Kind kind, long amount) {
        if (amount != 0) {
            batch.book(order, kind, amount);
        }
    }
}
