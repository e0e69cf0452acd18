package com.winemall.order.orders.core;

/// What taking units out of an order would do to its money, in minor units.
///
/// @param refund 0 if the order is not paid
/// @param total what the rest of the order would cost
public record Quote(long refund, long total, Repricing repricing) {}
