package com.winemall.order.orders.core.refunds;

import com.winemall.contracts.OrderId;
import java.time.Instant;

/// An entry in the ledger of money returned to customers. The ledger is append-only, so closed
/// accounting periods never change.
///
/// @param amount the amount in minor units; negative for a reversal
public record ReturnedMoney(Instant at, OrderId orderId, Kind kind, long amount) {

    public enum Kind {
        REFUND,
        REFUND_BY_STAFF,
        CHARGEBACK,

        /// The order's money had been recorded by mistake, so its sale no longer counts.
        CORRECTION,

        /// The missing money has arrived, so the entry reverses a correction.
        PAYMENT
    }
}
