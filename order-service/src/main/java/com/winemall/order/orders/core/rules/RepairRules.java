package com.winemall.order.orders.core.rules;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.billing.BillChange;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.Refunded;
import com.winemall.order.orders.core.pricing.AmountFor;
import com.winemall.order.orders.core.pricing.LineSplit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reconciles an inconsistent order with the provider's payment record, once an operator has
/// decided to keep or end it (ADR 15).
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record RepairRules(Order order, OrderBatch batch) {

    private static final String NOTE = "repair of a finding of the audit";

    /// Returns the event from which a lost saga can be recreated.
    public OrderEvent.OrderPlaced placed() {
        return OrderEvents.placed(order, batch.settings);
    }

    /// Returns the repair needed to keep this as a paid order. Has no side effects.
    ///
    /// @param intent the payment intent; null if the provider has none
    public KeepOption keepOption(@Nullable Intent intent) {
        var payment = batch.payments.find(order);
        var mode = batch.settings.mode();
        if (order.status().awaitsPayment()) {
            return intent != null
                            && (payment == null
                                    || !payment.isOffline()
                                    || payment.wasRecordedByMistake())
                            && intent.status() == IntentStatus.CAPTURED
                            && intent.mode().equals(mode)
                            && intent.amount() == order.total()
                            && intent.refunded() == 0
                    ? KeepOption.ACCEPT_PAYMENT
                    : KeepOption.NOT_POSSIBLE;
        }
        if (!order.status().isPaid() || payment == null) {
            return KeepOption.NOT_POSSIBLE;
        }
        if (payment.isFree() || payment.isOffline() || payment.isTestPaymentInLiveMode(mode)) {
            return KeepOption.AS_IT_IS;
        }
        if (intent == null || !intent.mode().equals(mode) || intent.amount() != payment.amount()) {
            return KeepOption.NOT_POSSIBLE;
        }
        boolean isRefundedAfterDispatch =
                order.status().isDispatched() && intent.refunded() == intent.amount();
        if (intent.status() != IntentStatus.CAPTURED && !isRefundedAfterDispatch) {
            return KeepOption.NOT_POSSIBLE;
        }
        return unrecordedRefund(intent) > 0 ? KeepOption.RECORD_REFUND : KeepOption.AS_IT_IS;
    }

    /// Returns what the provider has refunded and the shop has no record of, in minor units.
    public long unrecordedRefund(Intent intent) {
        var payment = batch.payments.find(order);
        return payment == null ? 0 : Math.max(0, intent.refunded() - payment.refunded());
    }

    /// Keeps this as a paid order. No money moves.
    ///
    /// @param refunded the units that product-service has released for an unrecorded refund
    /// @param restocked whether these are for sale again
    /// @return false if that is not possible; nothing has changed then
    public boolean keep(@Nullable Intent intent, List<OrderLine> refunded, boolean restocked) {
        return switch (keepOption(intent)) {
            case NOT_POSSIBLE -> false;
            case AS_IT_IS -> true;
            case ACCEPT_PAYMENT -> {
                order.revision().skipLostVersions();
                new PaymentRules(order, batch).recordMissedCapture(Objects.requireNonNull(intent));
                yield true;
            }
            case RECORD_REFUND -> {
                long amount = unrecordedRefund(Objects.requireNonNull(intent));
                yield recordRefunds(refunded, amount, restocked);
            }
        };
    }

    /// An order of the box that seems unpaid may have made the delivery free with a payment that
    /// was lost too. Money that is not for units then counts for the delivery first, because
    /// keeping that order would otherwise refund the delivery again.
    private boolean recordRefunds(List<OrderLine> units, long amount, boolean restocked) {
        long delivery = 0;
        if (batch.othersInBoxOf(order).stream().anyMatch(it -> it.status().awaitsPayment())
                && LineSplit.of(order.lines(), units).isPresent()) {
            var change =
                    BillChange.without(
                            new BillingRules(order, batch).box(), order.id(), units, List.of());
            delivery = Math.clamp(amount - change.refund(), 0, change.billAfter().deliveryCost());
        }
        if ((delivery < amount || !units.isEmpty())
                && !recordRefund(
                        new AdjustOrder(units, amount - delivery, NOTE, null, restocked))) {
            return false;
        }
        return delivery == 0
                || recordRefund(
                        new AdjustOrder(
                                List.of(),
                                delivery,
                                NOTE,
                                null,
                                restocked,
                                new AmountFor.Delivery(),
                                false,
                                null));
    }

    private boolean recordRefund(AdjustOrder refund) {
        // Such a refund would end the order, and return all the rest of its money.
        boolean takesEverything =
                !refund.lines().isEmpty()
                        && order.status().isInShop()
                        && LineSplit.of(order.lines(), refund.lines())
                                .filter(LineSplit::isEverything)
                                .isPresent();
        if (takesEverything
                || !(new AdjustmentRules(order, batch).refundDespiteHold(refund)
                        instanceof AdjustOrder.Outcome.Adjusted)) {
            return false;
        }
        order.revision().skipLostVersions();
        new RefundRules(order, batch)
                .applyResponse(batch.requestedRefunds.removeLast(), new Refunded());
        return true;
    }

    /// Cancels the order in any status, and returns all money that the provider has for it, even if
    /// the order has already ended.
    ///
    /// @param message the message for the customer
    /// @return false if the order has left the shop; nothing has changed then
    public boolean end(@Nullable Intent intent, String message) {
        if (order.status().isDispatched()) {
            return false;
        }
        order.revision().skipLostVersions();
        if (!order.status().isEnded()) {
            new ConsequenceRules(order, batch)
                    .end(new Order.Cancellation(CancelReason.OPERATOR, NOTE, message));
        }
        if (intent != null && intent.providerBalance() > 0) {
            new PaymentRules(order, batch).voidOrRefundUnrecorded(intent);
        }
        return true;
    }

    public enum KeepOption {
        /// The order has ended, or the provider does not have its money.
        NOT_POSSIBLE,
        AS_IT_IS,

        /// The provider captured a payment that the order has not recorded.
        ACCEPT_PAYMENT,

        /// The provider made a partial refund that the order has not recorded.
        RECORD_REFUND
    }
}
