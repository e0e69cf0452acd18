package com.winemall.order.orders.core.fulfilment;

import com.winemall.contracts.CustomerId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// An order's in-store pick-up.
///
/// @param code the pick-up code that the customer shows
/// @param collectBy the time at which the order is cancelled if it has not been collected
/// @param wrongCodes the number of wrong codes since the last lockout
/// @param pausedUntil the end of the lockout after too many wrong codes
/// @param collection the handover record; absent until the order is collected
@RecordBuilder
public record Pickup(
        StoreId storeId,
        String code,
        Instant collectBy,
        int wrongCodes,
        @Nullable Instant pausedUntil,
        @Nullable Collection collection)
        implements PickupBuilder.With {

    public static final int WRONG_CODES_MAX = 5;
    public static final Duration PAUSE = Duration.ofMinutes(10);

    public Pickup(StoreId storeId, String code, Instant collectBy) {
        this(storeId, code, collectBy, 0, null, null);
    }

    /// Derives a pick-up code from a random number. Six digits are enough, because the lockout
    /// limits brute-force guessing.
    public static String codeOf(long random) {
        return "%06d".formatted(Math.floorMod(random, 1_000_000));
    }

    /// Returns the remaining lockout, or zero if a code can be entered now.
    public Duration remainingLockout(Instant now) {
        return pausedUntil == null || !now.isBefore(pausedUntil)
                ? Duration.ZERO
                : Duration.between(now, pausedUntil);
    }

    public Pickup afterWrongCode(Instant now) {
        return wrongCodes + 1 < WRONG_CODES_MAX
                ? with().wrongCodes(wrongCodes + 1).pausedUntil(null).collection(null).build()
                : with().wrongCodes(0).pausedUntil(now.plus(PAUSE)).collection(null).build();
    }

    public Pickup in(StoreId store) {
        return with().storeId(store).collection(null).build();
    }

    public Pickup until(Instant later) {
        return with().collectBy(later).collection(null).build();
    }

    public Pickup collected(Collection by) {
        return with().wrongCodes(0).pausedUntil(null).collection(by).build();
    }

    /// @param staffId the ID of the staff member who checked the customer's identity document and
    ///   handed the order over
    /// @param withoutCode whether the customer had no pick-up code
    public record Collection(
            CustomerId staffId, String staffName, Instant at, boolean withoutCode) {}
}
