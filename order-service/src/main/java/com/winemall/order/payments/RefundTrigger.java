package com.winemall.order.payments;

import com.winemall.contracts.OrderId;

/// The refunds of payments.
public interface RefundTrigger {

    /// Makes the order's refunds due for a check at the provider, because its payment has changed.
    /// A refund that is waiting for a retry after a rejection keeps its delay.
    void pollNow(OrderId order);
}
