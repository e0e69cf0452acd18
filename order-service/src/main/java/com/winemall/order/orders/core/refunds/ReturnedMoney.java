package com.winemall.order.orders.core.refunds;

import com.winemall.contracts.OrderId;
import java.time.Instant;

/// An entry in the ledger of the money that went back to customers. Entries are only added, so the
/// accounts of a month that is over stay as they were.
///
/// @param amount in minor units; negative if the entry reverses an earlier one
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
