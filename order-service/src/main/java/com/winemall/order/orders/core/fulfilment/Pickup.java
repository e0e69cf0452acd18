package com.winemall.order.orders.core.fulfilment;

import com.winemall.contracts.CustomerId;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// An order's stay in a store.
///
/// @param code the customer shows it to collect the order
/// @param collectBy the time at which the order is cancelled if it has not been collected
/// @param wrongCodes since the last pause
/// @param pausedUntil no code is accepted before this time, because too many codes were wrong
/// @param collection absent until the order is collected
public record Pickup(
        StoreId storeId,
        String code,
        Instant collectBy,
        int wrongCodes,
        @Nullable Instant pausedUntil,
        @Nullable Collection collection) {

    public static final int WRONG_CODES_MAX = 5;
    static final Duration PAUSE = Duration.ofMinutes(10);

    public Pickup(StoreId storeId, String code, Instant collectBy) {
        this(storeId, code, collectBy, 0, null, null);
    }

    /// Returns the code that follows from a random number. Six digits are enough, because the
    /// number of wrong guesses is limited.
    public static String codeOf(long random) {
        return "%06d".formatted(Math.floorMod(random, 1_000_000));
    }

    /// Returns how long codes are still refused, or zero if a code can be entered now.
    Duration pauseLeft(Instant now) {
        return pausedUntil == null || !now.isBefore(pausedUntil)
                ? Duration.ZERO
                : Duration.between(now, pausedUntil);
    }

    Pickup afterWrongCode(Instant now) {
        return wrongCodes + 1 < WRONG_CODES_MAX
                ? new Pickup(storeId, code, collectBy, wrongCodes + 1, null, null)
                : new Pickup(storeId, code, collectBy, 0, now.plus(PAUSE), null);
    }

    Pickup in(StoreId store) {
        return new Pickup(store, code, collectBy, wrongCodes, pausedUntil, null);
    }

    public Pickup until(Instant later) {
        return new Pickup(storeId, code, later, wrongCodes, pausedUntil, null);
    }

    Pickup collected(Collection by) {
        return new Pickup(storeId, code, collectBy, 0, null, by);
    }

    /// @param staffId who handed the order over and checked the customer's identity document
    public record Collection(CustomerId staffId, String staffName, Instant at) {}
}
