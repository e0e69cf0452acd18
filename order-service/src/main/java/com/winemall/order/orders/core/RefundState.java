package com.winemall.order.orders.core;

/// How far a refund is.
public enum RefundState {
    /// The provider is to be asked: it has not answered yet, or has refused an earlier attempt.
    REQUESTED,
    /// The provider has accepted it, and the money is on its way.
    ACCEPTED,
    /// Waits until a dispute of the payment is decided.
    HELD,
    /// The provider cannot make it. Staff try again, or settle it.
    FAILED,
    /// The provider has confirmed it. The customer's bank can still send it back.
    REFUNDED,
    /// Staff have paid it in another way.
    SETTLED,
    /// The customer has the money from the bank, which took it back in a dispute.
    CHARGED_BACK;

    /// Whether the customer has the money.
    public boolean isPaid() {
        return this == REFUNDED || this == SETTLED || this == CHARGED_BACK;
    }
}
