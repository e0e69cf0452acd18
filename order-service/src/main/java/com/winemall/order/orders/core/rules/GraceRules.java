package com.winemall.order.orders.core.rules;

import com.winemall.order.orders.core.order.Order;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// Protects a payment that is in progress at the deadline: first with the order's grace period, and
/// then with a final lookup at the provider (ADR 14).
record GraceRules(Order order, OrderBatch batch) {

    /// Longer than the storefront takes to report again that a payment is still waiting.
    private static final Duration LEFT_WHILE_WAITING_MIN = Duration.ofMinutes(2);

    /// Handles the timer of an overdue, unpaid order.
    ///
    /// @return false if the order must expire now
    boolean defersExpiry() {
        if (isPayable()) {
            startIfOverdue();
            // The polling job resends the command until product-service replies.
            order.setDueAt(
                    Collections.min(List.of(batch.resendAt(), order.grace().payableUntil())));
            return true;
        }
        return order.deadline().isCustomerAtProvider() && lookUp();
    }

    /// Starts the grace period as an ordinary extension, so that the stock hold and the saga follow
    /// it. Idempotent.
    void startIfOverdue() {
        if (!order.isOverdue(batch.now)) {
            return;
        }
        order.grace().start();
        if (isPayable()) {
            new ExtensionRules(order, batch).grantAtLeast(order.grace().payableUntil());
        }
    }

    /// Keeps the order payable while its payment waits for those of other customers. The payment
    /// counts as in progress, and a grace period that is running out begins again.
    void coverWait() {
        order.grace().setCustomerAtProvider(true);
        if (order.offlinePayment() == null
                && order.grace().payableUntil().isBefore(batch.now.plus(LEFT_WHILE_WAITING_MIN))) {
            order.grace().restart(batch.now);
            new ExtensionRules(order, batch).grantAtLeast(order.grace().payableUntil());
        }
    }

    /// @return false if another payment in the order's box has blocked the lookup for too long
    private boolean lookUp() {
        if (new BoxRules(order, batch).awaitsOtherPayment()) {
            order.setDueAt(batch.resendAt());
            return isStockHeld();
        }
        new PaymentRules(order, batch).startWithoutCard();
        return true;
    }

    boolean isPayable() {
        return batch.now.isBefore(order.grace().payableUntil());
    }

    /// A lookup is worth retrying only while a payment that it finds can still get the stock.
    boolean isStockHeld() {
        return batch.now.isBefore(order.grace().payableUntil().plus(ExtensionRules.HOLD_MARGIN));
    }
}
