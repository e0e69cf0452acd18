package com.winemall.orchestrator.audit;

import java.util.function.IntConsumer;

/// Turns the steps that an audit has taken into a percentage. Comparing the orders counts as one
/// half, and the other steps share the rest equally. Thread-safe.
final class AuditProgressTracker {

    private final int steps;
    private final IntConsumer percentDone;
    private int stepsDone;
    private long orders = 1;
    private long ordersDone;

    AuditProgressTracker(int steps, IntConsumer percentDone) {
        this.steps = steps;
        this.percentDone = percentDone;
    }

    synchronized void stepDone() {
        stepsDone++;
        report();
    }

    /// @param estimate the approximate number of orders
    synchronized void expectOrders(long estimate) {
        orders = Math.max(1, estimate);
    }

    synchronized void ordersDone(int count) {
        ordersDone = Math.min(orders, ordersDone + count);
        report();
    }

    synchronized void allOrdersDone() {
        ordersDone = orders;
        report();
    }

    private void report() {
        percentDone.accept(Math.toIntExact(50L * stepsDone / steps + 50 * ordersDone / orders));
    }
}
