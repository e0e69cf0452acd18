package com.winemall.orchestrator.saga.execution;

/// A group of sagas that can be listed without reading the history.
public enum SagaPhase {
    /// Open and moving forward, which includes waiting for stock or payment.
    RUNNING,
    /// Open and compensating its steps.
    COMPENSATING,
    /// Ended in the last 24 hours, and had at least one step compensated.
    COMPENSATED
}
