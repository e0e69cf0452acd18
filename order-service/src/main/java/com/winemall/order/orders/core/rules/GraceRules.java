package com.winemall.order.orders.core.rules;

import com.winemall.order.orders.core.order.Order;
import java.time.Duration;

/// The grace period, which protects a payment that is in progress at the deadline (ADR 14).
record GraceRules(Order order, OrderBatch batch) {

    /// Longer than the storefront takes to report again that a payment is still waiting.
    private static final Duration LEFT_WHILE_WAITING_MIN = Duration.ofMinutes(2);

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

    boolean isPayable() {
        return batch.now.isBefore(order.grace().payableUntil());
    }

    /// A lookup is worth retrying only while a payment that it finds can still get the stock.
    boolean isStockHeld() {
        return batch.now.isBefore(order.grace().payableUntil().plus(ExtensionRules.HOLD_MARGIN));
    }
}
