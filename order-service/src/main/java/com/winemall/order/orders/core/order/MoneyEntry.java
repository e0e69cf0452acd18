package com.winemall.order.orders.core.order;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An offline payment or repayment recorded by staff. A mistaken entry is voided and remains
/// visible.
///
/// @param id the entry ID
/// @param kind whether the money was received or paid back
/// @param means how the money was paid
/// @param amount the amount, in minor units of the shop's currency; always positive
/// @param by the name of the staff member who recorded the entry
/// @param at when the entry was recorded
/// @param withdrawnBy the name of the staff member who voided the entry
/// @param withdrawnAt when the entry was voided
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

    public static MoneyEntry recorded(
            UUID id, Kind kind, Means means, long amount, String by, Instant now) {
        return new MoneyEntry(id, kind, means, amount, by, now, null, null);
    }

    /// Returns what the entry adds to the money that the shop has.
    long effect() {
        if (withdrawnAt != null) {
            return 0;
        }
        return kind == Kind.RECEIVED ? amount : -amount;
    }

    public MoneyEntry withdrawn(String name, Instant now) {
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
