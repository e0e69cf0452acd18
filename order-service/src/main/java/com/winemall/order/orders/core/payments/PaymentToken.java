package com.winemall.order.orders.core.payments;

/// The provider's token for a customer's card.
public record PaymentToken(String value) {

    /// The placeholder token for attempts without a card.
    public static final PaymentToken NONE = new PaymentToken("none");

    /// A token is a secret and must not appear in logs.
    @Override
    public String toString() {
        return "PaymentToken[secret]";
    }
}
