package com.winemall.order.sales.core.sale;

import com.winemall.firstcome.pool.Lottery;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A release's protection against bots and duplicate accounts. If both `confirmedBefore` and
/// `boughtBefore` are set, an account must meet only one.
///
/// @param lotteryWindow how long the lottery accepts entries before an opening, as an ISO 8601
///   duration; defaults to one second
/// @param confirmedBefore the time before which an account's email address must have been confirmed
/// @param boughtBefore true to admit customers who paid for an order before the release was created
/// @param reviewed true to hold paid orders for review when different customers share a mailbox,
///   phone number, address or card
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
    /// @param confirmedAt when the email address was confirmed, or null if the access token lacks
    ///   the claim
    public boolean admitsAccount(@Nullable Instant confirmedAt) {
        return confirmedBefore == null
                ? boughtBefore == null
                : confirmedAt != null && confirmedAt.isBefore(confirmedBefore);
    }
}
