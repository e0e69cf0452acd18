package com.winemall.order.orders.core;

import com.winemall.contracts.WayToPay;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// What the customer of an order is asked to pay.
///
/// @param amount in minor units
/// @param deadline null for a paid order, which can lack money after staff have withdrawn an entry
record PaymentRequest(WayToPay way, long amount, @Nullable Instant deadline) {

    /// Returns null if the order cannot owe money, or its deadline is not confirmed yet.
    static @Nullable PaymentRequest of(Order order) {
        var direct = order.directPayment();
        if (!order.awaitsPayment()) {
            return direct != null && order.status().isPaid()
                    ? new PaymentRequest(direct.way(), order.moneyMissing(), null)
                    : null;
        }
        if (direct == null) {
            return new PaymentRequest(WayToPay.PROVIDER, order.total(), order.paymentDueAt());
        }
        return order.awaitsLongerHold()
                ? null
                : new PaymentRequest(direct.way(), order.amountToCover(), order.paymentDueAt());
    }
}
