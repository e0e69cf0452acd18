package com.winemall.order.shop;

/// Whether the payment provider takes payments.
public interface PaymentAvailability {

    /// May call the provider, so call it outside a transaction.
    boolean check();
}
