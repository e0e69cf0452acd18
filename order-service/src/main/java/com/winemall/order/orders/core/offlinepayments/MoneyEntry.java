package com.winemall.order.orders.core.offlinepayments;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Money that staff have received for an order or given back, without the payment provider. An
/// entry that was a mistake is withdrawn, and stays visible.
///
/// @param amount in minor units, and always positive
/// @param by the name of the member of staff who recorded it
public record MoneyEntry(
        UUID id,
        Kind kind,
        Means means,
        long amount,
        String by,
        Instant at,
        @Nullable String withdrawnBy,
        @Nullable Instant withdrawnAt) {

    /// The limit keeps the sum of an order's entries exact, also in a browser.
    public static final long AMOUNT_MAX = 1_000_000_000_000L;

    /// Returns what the entry adds to the money that the shop has.
    long effect() {
        if (withdrawnAt != null) {
            return 0;
        }
        return kind == Kind.RECEIVED ? amount : -amount;
    }

    MoneyEntry withdrawn(String name, Instant now) {
        return new MoneyEntry(id, kind, means, amount, by, at, name, now);
    }

    public enum Kind {
        RECEIVED,
        GIVEN_BACK
    }

    public enum Means {
        CASH,
        /// A card at the store's own terminal.
        CARD,
        TRANSFER
    }
}
