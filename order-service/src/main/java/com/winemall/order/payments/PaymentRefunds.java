package com.winemall.order.payments;

import com.winemall.contracts.OrderId;

/// The refunds of payments.
public interface PaymentRefunds {

    /// Has the provider asked about an order's refunds, because its payment has changed. The delay
    /// after a refusal stays.
    void lookNow(OrderId order);
}
