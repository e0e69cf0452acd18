package com.winemall.order.orders.core.rules;

import com.winemall.contracts.order.OrderEvent.PaymentMethodChosen;
import com.winemall.contracts.order.OrderEvent.PaymentRequestRevised;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.QuietHours;
import com.winemall.contracts.order.TransferAccount;
import com.winemall.order.orders.core.order.OfflinePayment;
import com.winemall.order.orders.core.order.Order;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Keeps the payment request in sync with the order (ADR 11). [OrderBatch#finish] detects changes
/// to the amount or deadline, so other rules need not report them.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record PaymentRequestRules(Order order, OrderBatch batch) {

    /// Sends the new bank details to a customer whose transfer is outstanding.
    public void accountChanged(TransferAccount account) {
        var request = PaymentRequest.of(order);
        if (request != null && request.method() == PaymentMethod.TRANSFER && request.amount() > 0) {
            publish(request, account);
        }
    }

    /// Called when an order that has a pick-up code moves to another store.
    void storeChanged() {
        if (ledger().choices() < OfflinePayment.CHOICES_MAX) {
            order.offline().setOfflinePayment(ledger().changedTo(PaymentMethod.AT_PICKUP));
            publishInstructions();
        }
    }

    void publishInstructions() {
        var store =
                order.offline().paysAtPickup()
                        ? batch.settings
                                .fulfilment()
                                .storeEvenIfRemoved(order.handover().storeId())
                                .orElse(null)
                        : null;
        order.revision().touch();
        batch.publish(
                new PaymentMethodChosen(
                        order.id(),
                        order.version(),
                        order.customerId(),
                        ledger().method(),
                        order.offline().amountToCover(),
                        Objects.requireNonNull(order.deadline().paymentDueAt()),
                        order.dispatch().code(),
                        store == null ? null : store.name(),
                        store == null ? null : store.address(),
                        store == null ? null : store.hours(),
                        batch.now,
                        OrderEvents.items(order)));
    }

    /// Replaces the request in the saga's outcome, whose amount this batch has already changed.
    void revise() {
        publish(Objects.requireNonNull(PaymentRequest.of(order)), null);
    }

    /// Sends a new request if the batch has changed it.
    ///
    /// @param before the request when the order was locked
    void reviseIfChanged(@Nullable PaymentRequest before) {
        var request = PaymentRequest.of(order);
        // The saga's outcome is the first request.
        if (request == null || order.stateBefore().progress().status().awaitsSagaOutcome()) {
            return;
        }
        var lastSent = afterChoice(before);
        // An order that has just been covered gets its contract instead.
        boolean isCovered =
                request.amount() == 0 && !order.stateBefore().progress().status().isPaid();
        if (!request.equals(lastSent)
                && !isCovered
                && !needsNoEmail(lastSent, request)
                && !waitsOnlyForStaff(lastSent, request)) {
            publish(request, null);
        }
    }

    /// A choice of the payment method is a request of its own.
    private @Nullable PaymentRequest afterChoice(@Nullable PaymentRequest before) {
        var lastSent = before;
        for (var event : batch.events()) {
            if (event instanceof PaymentMethodChosen it && it.orderId().equals(order.id())) {
                lastSent = new PaymentRequest(it.method(), it.amount(), it.paymentDueAt());
            }
        }
        return lastSent;
    }

    /// A payment request that is still unsent will state the new deadline. An extension of under an
    /// hour shows on the order's page, which the customer has open unless the shop was down.
    private boolean needsNoEmail(@Nullable PaymentRequest lastSent, PaymentRequest request) {
        if (request.method() != PaymentMethod.PROVIDER
                || lastSent == null
                || lastSent.deadline() == null
                || lastSent.amount() != request.amount()) {
            return false;
        }
        var extension =
                Duration.between(lastSent.deadline(), Objects.requireNonNull(request.deadline()));
        return order.awaitsEmail() || (!QuietHours.isLong(extension) && !isAfterOutage());
    }

    private boolean isAfterOutage() {
        return batch.extendedAfterOutage.contains(order.id());
    }

    /// A customer whose transfer has arrived might pay again if a later deadline were emailed.
    private boolean waitsOnlyForStaff(@Nullable PaymentRequest lastSent, PaymentRequest request) {
        return lastSent != null
                && lastSent.method() == request.method()
                && lastSent.amount() == request.amount()
                && batch.hasUndecidedTransfer(order);
    }

    private void publish(PaymentRequest request, @Nullable TransferAccount newAccount) {
        order.revision().touch();
        batch.publish(
                new PaymentRequestRevised(
                        order.id(),
                        order.version(),
                        order.customerId(),
                        request.method(),
                        request.amount(),
                        request.deadline(),
                        order.offline().paysAtPickup() ? order.dispatch().code() : null,
                        newAccount,
                        batch.now,
                        OrderEvents.items(order),
                        order.bill().discount(),
                        OrderEvents.savings(order, order.bill()),
                        isAfterOutage() ? Boolean.TRUE : null));
    }

    private OfflinePayment ledger() {
        return Objects.requireNonNull(order.offlinePayment());
    }
}
