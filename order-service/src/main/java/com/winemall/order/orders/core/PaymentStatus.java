package com.winemall.order.orders.core;

/// The state of a payment, which implies its next step.
public enum PaymentStatus {
    /// The provider is being asked to authorise it.
    AUTHORIZING,
    /// Declined, or the provider was unavailable.
    FAILED,
    /// The money is reserved, or taken at once; the stock is to be committed.
    AUTHORIZED,
    /// The stock is committed; the provider is being asked for the money.
    CAPTURING,
    CAPTURED,
    /// The order has ended; the money is being released.
    RETURNING,
    /// Released, or left to a refund; no further authorisation is possible.
    RETURNED
}
