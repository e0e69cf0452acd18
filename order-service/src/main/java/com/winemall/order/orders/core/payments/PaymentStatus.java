package com.winemall.order.orders.core.payments;

/// The state of a payment, which implies its next step.
public enum PaymentStatus {
    /// The authorisation is in progress.
    AUTHORIZING,
    /// The attempt was declined or did not count, or the provider was unavailable.
    FAILED,
    /// The payment is authorised, or was charged immediately. The saga commits the stock next.
    AUTHORIZED,
    /// The stock is committed, and the capture is in progress.
    CAPTURING,
    CAPTURED,
    /// The order has ended, and the payment is being voided.
    RETURNING,
    /// The payment was voided or handed over to a refund. No further authorisation is possible.
    RETURNED
}
