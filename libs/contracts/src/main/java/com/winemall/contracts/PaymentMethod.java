package com.winemall.contracts;

/// How the money of an order reaches the merchant.
@WireName("WayToPay")
public enum PaymentMethod {
    /// Online, through the payment provider.
    PROVIDER,
    /// At the counter, when the order is collected.
    AT_PICKUP,
    /// By a transfer to the merchant's bank account.
    TRANSFER
}
