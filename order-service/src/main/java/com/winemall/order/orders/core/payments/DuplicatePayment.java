package com.winemall.order.orders.core.payments;

import com.winemall.contracts.OrderId;
import java.time.Instant;

/// Money that the provider has charged for an order which was paid at pick-up or by transfer. It
/// was never revenue, so it is in no booking.
///
/// @param amount the amount, in minor units
/// @param isUnrefunded whether the provider has not accepted its refund. Staff have to refund it if
///   no call to the provider is due.
public record DuplicatePayment(
        OrderId orderId, long amount, boolean isUnrefunded, Instant foundAt) {}
