package com.winemall.order.orders.core.rules;

import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.order.Order;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The payment that an order's customer is asked for.
///
/// @param amount the amount due, in minor units
/// @param deadline the payment deadline; null for a paid order, which can be underpaid after staff
///   void an entry
record PaymentRequest(PaymentMethod method, long amount, @Nullable Instant deadline) {

    /// Returns null if the order cannot owe money.
    static @Nullable PaymentRequest of(Order order) {
        var offline = order.offlinePayment();
        if (!order.status().awaitsPayment()) {
            return offline != null && order.status().isPaid()
                    ? new PaymentRequest(offline.method(), order.offline().moneyMissing(), null)
                    : null;
        }
        if (offline == null) {
            return new PaymentRequest(
                    PaymentMethod.PROVIDER, order.total(), order.deadline().paymentDueAt());
        }
        return new PaymentRequest(
                offline.method(), order.offline().amountToCover(), order.deadline().paymentDueAt());
    }
}
