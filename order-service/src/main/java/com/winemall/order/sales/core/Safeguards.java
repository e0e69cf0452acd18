package com.winemall.order.sales.core;

import com.winemall.firstcome.pool.Lottery;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What protects a release against scripts, and against people with many accounts. If both
/// `confirmedBefore` and `boughtBefore` are set, an account needs only one of them.
///
/// @param lotteryWindow how long before an opening the lottery takes entries; absent for one second
/// @param confirmedBefore admits accounts whose e-mail address was confirmed before this time
/// @param boughtBefore if true, admits customers with a paid order from before the release was
///   planned
/// @param reviewed if true, paid orders of different customers that share a mailbox, a phone
///   number, an address or a card are held for staff
public record Safeguards(
        @Nullable Duration lotteryWindow,
        @Nullable Instant confirmedBefore,
        @Nullable Boolean boughtBefore,
        @Nullable Boolean reviewed) {

    public static final Safeguards NONE = new Safeguards(null, null, null, null);

    /// This is shorter than the lifetime of an access token.
    public static final Duration LOTTERY_WINDOW_MAX = Duration.ofMinutes(10);

    /// Normalises the values, so that safeguards with the same meaning are equal, also after they
    /// were stored and read again.
    public Safeguards {
        lotteryWindow =
                lotteryWindow == null ? null : lotteryWindow.truncatedTo(ChronoUnit.SECONDS);
        confirmedBefore =
                confirmedBefore == null ? null : confirmedBefore.truncatedTo(ChronoUnit.SECONDS);
        boughtBefore = Boolean.TRUE.equals(boughtBefore) ? true : null;
        reviewed = Boolean.TRUE.equals(reviewed) ? true : null;
    }

    public Duration lottery() {
        return Objects.requireNonNullElse(lotteryWindow, Lottery.WINDOW_MIN);
    }

    /// Whether an account may enter without having bought before.
    ///
    /// @param confirmedAt null if the access token does not say
    public boolean admitsAccount(@Nullable Instant confirmedAt) {
        return confirmedBefore == null
                ? boughtBefore == null
                : confirmedAt != null && confirmedAt.isBefore(confirmedBefore);
    }
}
