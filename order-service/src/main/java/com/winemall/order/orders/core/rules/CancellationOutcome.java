package com.winemall.order.orders.core.rules;

import com.winemall.order.orders.core.order.Order;

/// The result of a cancellation request.

public sealed interface CancellationOutcome {

    /// The order was cancelled, or the saga was asked to cancel it.
    record Done(Order order) implements CancellationOutcome {}

    record AlreadyCancelled(Order order) implements CancellationOutcome {}

    /// The order has been packed or shipped, or has ended for another reason.
    record NotPossible(Order order, String detail) implements CancellationOutcome {}
}
