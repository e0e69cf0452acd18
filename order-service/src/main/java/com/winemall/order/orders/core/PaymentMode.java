package com.winemall.order.orders.core;

/// What an amount is worth. A payment in another mode than the shop's pays no order, whatever its
/// amount.
///
/// @param currency its ISO 4217 code
/// @param test whether it goes through a test channel or test keys, and moves no real money
public record PaymentMode(String currency, boolean test) {}
