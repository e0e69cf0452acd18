package com.winemall.order.backoffice.statement;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.MoneyEntry;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Money of an offline payment that has passed the merchant's till or bank account. Unlike a
/// [Booking], it need not be revenue: it may be a part of a total, or have come too late.
///
/// @param means the payment means, or null for a refund, whose `note` says how it was paid
/// @param amount the amount in minor units; negative for outgoing money
/// @param recordedBy the name of the member of staff
record RecordedMoney(
        Instant at,
        Kind kind,
        OrderId orderId,
        MoneyEntry.@Nullable Means means,
        long amount,
        @Nullable String recordedBy,
        @Nullable String note) {

    enum Kind {
        RECEIVED,
        REPAID,
        /// Reverses an entry that was a mistake, on the day on which staff withdrew it.
        CORRECTION,
        REFUND
    }
}
