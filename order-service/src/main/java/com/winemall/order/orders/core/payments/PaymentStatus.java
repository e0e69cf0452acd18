package com.winemall.order.orders.core.payments;

/// The state of a payment, which implies its next step.
public enum PaymentStatus {
    /// The provider is being asked to authorise it.
    AUTHORIZING,
    /// The attempt was declined or did not count, or the provider was unavailable.
    FAILED,
    /// The money is reserved, or was charged at once. The saga has to commit the stock next.
    AUTHORIZED,
    /// The stock is committed; the provider is being asked for the money.
    CAPTURING,
    CAPTURED,
    /// The order has ended; the money is being released.
    RETURNING,
    /// The money was released, or a refund is returning it. No further authorisation is possible.
    RETURNED
}
