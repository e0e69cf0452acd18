package com.winemall.order.orders.core;

import com.winemall.contracts.OrderId;
import java.time.Instant;

/// Money that the provider has charged for an order which was paid at pick-up or by transfer. It
/// was never revenue, so it is in no booking.
///
/// @param amount in minor units
/// @param isLeft whether the provider cannot refund it, so that staff have to
public record SecondPayment(OrderId orderId, long amount, boolean isLeft, Instant foundAt) {}
