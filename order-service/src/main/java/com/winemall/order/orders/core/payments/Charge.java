package com.winemall.order.orders.core.payments;

import com.winemall.contracts.OrderId;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// One attempt to pay an order. The provider keeps one payment intent per order, so a retry cannot
/// charge twice.
///
/// @param orderId the order ID, which is also the intent's ID
/// @param amount the amount, in minor units
/// @param attempt the attempt number, starting at 1
/// @param reference the provider's own id of the payment; null until the provider has sent one
@RecordBuilder
public record Charge(OrderId orderId, long amount, int attempt, @Nullable String reference)
        implements ChargeBuilder.With {

    /// Returns an operation's idempotency key. Each authorisation attempt has its own; every other
    /// operation happens once per order.
    public String key(String operation) {
        return operation.equals("authorization")
                ? orderId + "/" + operation + "/" + attempt
                : orderId + "/" + operation;
    }
}
