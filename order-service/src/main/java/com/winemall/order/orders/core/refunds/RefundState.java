package com.winemall.order.orders.core.refunds;

/// The state of a refund.
public enum RefundState {
    /// The refund still has to be requested: the provider has not responded yet, or rejected an
    /// earlier attempt.
    REQUESTED,
    /// The provider has accepted it, and the money is in transit.
    ACCEPTED,
    /// The refund waits until a dispute of the payment is decided, or until its order is no longer
    /// in doubt.
    HELD,
    /// The provider cannot make the refund. Staff either try again, or pay it in another way.
    FAILED,
    /// The order was paid at pick-up or by transfer, so staff have to pay the refund.
    DUE,
    /// The provider has confirmed it. The customer's bank can still reject it.
    REFUNDED,
    /// Staff have paid it in another way.
    SETTLED,
    /// It was deducted from money that the customer had not paid after all.
    SET_OFF,
    /// The customer recovered the money through a chargeback.
    CHARGED_BACK;

    /// Whether the customer has the money.
    public boolean isPaid() {
        return this == REFUNDED || this == SETTLED || this == SET_OFF || this == CHARGED_BACK;
    }
}
