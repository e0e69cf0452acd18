package com.winemall.contracts.order;

/// The payment method of an order.
public enum PaymentMethod {
    /// Online, through the payment provider.
    PROVIDER,
    /// At the counter, when the order is collected.
    AT_PICKUP,
    /// By bank transfer.
    TRANSFER
}
