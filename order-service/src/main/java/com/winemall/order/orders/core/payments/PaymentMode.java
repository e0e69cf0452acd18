package com.winemall.order.orders.core.payments;

/// The currency of a payment, and whether it is a test. A payment whose mode differs from the
/// shop's never pays an order, whatever its amount.
///
/// @param currency its ISO 4217 code
/// @param test whether it goes through a test channel or test keys, and moves no real money
public record PaymentMode(String currency, boolean test) {}
