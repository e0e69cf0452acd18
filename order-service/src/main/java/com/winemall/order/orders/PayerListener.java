package com.winemall.order.orders;

import com.winemall.order.orders.core.order.Order;
import org.jspecify.annotations.Nullable;

/// Receives the mailbox of the customer who pays an order. Only the customer's access token
/// contains the mailbox, so it is known only during the customer's own requests.
public interface PayerListener {

    /// Is called outside a transaction, and possibly several times for one order.
    ///
    /// @param mailbox the mailbox claim, or null if the access token has none
    void paying(Order order, @Nullable String mailbox);
}
