package com.winemall.order.orders.core;

/// The result of a cancellation request.
public sealed interface Cancelled {

    /// The saga has to be told.
    record Done(Order order) implements Cancelled {}

    record Already(Order order) implements Cancelled {}

    /// The order has been packed or shipped, or has ended for another reason.
    record NotPossible(Order order, String detail) implements Cancelled {}
}
