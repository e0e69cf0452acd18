package com.winemall.order.orders;

import com.winemall.order.orders.core.Order;
import org.jspecify.annotations.Nullable;

/// Learns which mailbox belongs to the customer who pays an order. Only the customer's access token
/// names it, so it is known only during the customer's own requests.
public interface PayerListener {

    /// Is called outside a transaction, and possibly several times for one order.
    ///
    /// @param mailbox null if the token does not name one
    void paying(Order order, @Nullable String mailbox);
}
