package com.winemall.order.orders.payments;

import com.winemall.order.orders.core.order.Order;
import org.jspecify.annotations.Nullable;

/// Receives the mailbox hash of the customer who pays an order. Only the customer's access token
/// contains it, so it is known only during the customer's own requests.
public interface PayerListener {

    /// Is called outside a transaction, and possibly several times for one order.
    ///
    /// @param mailboxHash null if the access token lacks the claim
    void paying(Order order, @Nullable String mailboxHash);
}
