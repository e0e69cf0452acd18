package com.winemall.order.orders.core;

/// The result of a cancellation request.
public sealed interface Cancelled {

    /// The order was cancelled, or the saga was asked to cancel it.
    record Done(Order order) implements Cancelled {}

    record Already(Order order) implements Cancelled {}

    /// The order has been packed or shipped, or has ended for another reason.
    record NotPossible(Order order, String detail) implements Cancelled {}
}
