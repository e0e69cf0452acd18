package com.winemall.order.orders.core.rules;

import com.winemall.contracts.CancelReason;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentStatus;
import org.jspecify.annotations.Nullable;

/// Everything that follows when an order is paid or ends, in the order in which it happens. The
/// rules that decide this call it, and the rules that it calls never call back.
record ConsequenceRules(Order order, OrderBatch batch) {

    /// Called when the money is captured.
    void paid(Payment payment) {
        // An automatic capture got its VAT rate with the authorisation.
        if (payment.capturedAt() == null) {
            new VatRules(order, batch).applyCurrentRate();
        }
        batch.payments.put(payment.captured(batch.now));
        order.markPaid(payment.test());
        batch.paid.add(order);
        batch.publish(OrderEvents.paid(order, batch.settings));
        // Orders that ship together (a box) share one delivery charge.
        new BillingRules(order, batch).repriceBox();
        // Staff may have voided an offline payment entry while the saga was committing the stock.
        if (payment.isOffline() && new CorrectionRules(order, batch).reconcileBalance()) {
            new PaymentRequestRules(order, batch).publishInstructions();
        }
    }

    /// Ends the order and immediately starts to void or refund its payment. The saga then releases
    /// the stock and the coupon, and replies with [OrderCanceled].
    void end(Order.Cancellation cancellation) {
        end(cancellation, cancellation.reason() == CancelReason.CUSTOMER_REQUEST);
    }

    void end(Order.Cancellation cancellation, boolean isCustomersChoice) {
        endBy(isCustomersChoice, () -> order.end(cancellation, batch.resendAt()));
        batch.publish(OrderEvents.ended(order, cancellation.note()));
    }

    /// Ends an order whose stock and coupon the saga has already released.
    void endAfterCompensation(Order.Cancellation cancellation) {
        endBy(
                cancellation.reason() == CancelReason.CUSTOMER_REQUEST,
                () -> order.endAfterCompensation(cancellation));
    }

    private void endBy(boolean isCustomersChoice, Runnable transition) {
        new BillingRules(order, batch).orderEnds(isCustomersChoice);
        transition.run();
        voidOrRefund(null);
        new BoxRules(order, batch).orderEnded();
        new OpenWithdrawals(order, batch).orderEnded();
    }

    /// Ends an order whose payment has failed for good. It is not packed and has no returns.
    ///
    /// @param error the provider's error message
    void endUnpaid(CancelReason reason, String error) {
        order.end(new Order.Cancellation(reason, null), batch.resendAt());
        voidOrRefund(error);
        batch.publish(OrderEvents.ended(order, null));
    }

    /// Starts to void or refund an ended order's payment. Even a failed payment is voided: that
    /// closes the intent, so the provider rejects a late authorisation.
    private void voidOrRefund(@Nullable String error) {
        // An order that never had a payment deadline has no payment, so the query is skipped.
        var payment = order.deadline().paymentDueAt() == null ? null : batch.payments.find(order);
        if (payment == null) {
            if (order.deadline().isCustomerAtProvider()) {
                // The provider's pop-up may have charged the customer, and its webhook may be lost.
                requestStep(
                        Payment.unsolicited(
                                order.id(), order.total(), batch.settings.mode(), batch.now));
            }
            return;
        }
        if (payment.wasRecordedByMistake()) {
            batch.payments.put(payment.voided(batch.now));
        } else {
            requestStep(payment.returning(error, batch.now));
        }
    }

    /// Requests the payment's next step, which `PaymentJob` executes after the commit. An offline
    /// payment involves no provider, so its result is applied immediately.
    void requestStep(Payment leased) {
        batch.payments.put(leased);
        if (!leased.isOffline()) {
            batch.requestedPaymentSteps.put(order.id(), leased);
        } else if (leased.status() == PaymentStatus.CAPTURING) {
            paid(leased);
        } else {
            refundEndedOrder(leased, leased.refundableAmount());
        }
    }

    /// An order ends only once, so its id can serve as the id of its final refund.
    void refundEndedOrder(Payment payment, long due) {
        batch.payments.put(payment.refundRequested(batch.now));
        order.revision().touch();
        new BillingRules(order, batch)
                .requestRefund(order.id().value(), finalRefundAmount(payment, due));
    }

    /// Returns the amount to refund when the order ends. In a combined shipment, a part may have
    /// been refunded meanwhile, and the delivery charge of the remaining orders (`keptForBox`) is
    /// withheld.
    private long finalRefundAmount(Payment payment, long due) {
        return order.handover().boxId() == null || payment.capturedAt() == null
                ? due
                : payment.refundableAmount() - order.billing().keptForBox();
    }
}
