package com.winemall.orchestrator.saga.execution;

import com.winemall.contracts.OrderId;

/// Thrown if an order has no saga, or the transaction that starts it has not committed yet. Kafka
/// listeners retry before they dead-letter the event.
public class SagaNotFoundException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public SagaNotFoundException(OrderId orderId) {
        super("no saga for order " + orderId);
    }
}
