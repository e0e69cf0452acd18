package com.winemall.order.orders.core.rules;

import com.winemall.order.orders.core.order.Order;
import java.time.Duration;

/// The grace period, which protects a payment that is in progress at the deadline (ADR 14).
record GraceRules(Order order, OrderBatch batch) {

    /// How long an order outlasts its time to pay while the provider's result is open.
    private static final Duration LOOKUP_MAX = Duration.ofMinutes(1);

    /// Starts the grace period, which moves the deadline. Idempotent.
    void startIfOverdue() {
        if (order.isOverdue(batch.now)) {
            order.grace().start();
            if (isPayable()) {
                new DeadlineRules(order, batch).moveTo(order.grace().payableUntil());
            }
        }
    }

    boolean isPayable() {
        return batch.now.isBefore(order.grace().payableUntil());
    }

    boolean mayAwaitLookup() {
        return batch.now.isBefore(order.grace().payableUntil().plus(LOOKUP_MAX));
    }
}
