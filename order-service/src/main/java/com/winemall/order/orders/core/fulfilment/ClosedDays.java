package com.winemall.order.orders.core.fulfilment;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// The shop's current and past holidays, which pause customer deadlines.
///
/// @param periods the holidays, earliest first; the last may be ongoing
public record ClosedDays(List<Period> periods) {

    public static final ClosedDays NONE = new ClosedDays(List.of());

    public ClosedDays {
        periods = List.copyOf(periods);
    }

    /// Returns when the shop opens, or has opened, after its last holiday.
    public Instant lastEnd() {
        return periods.isEmpty() ? Instant.EPOCH : periods.getLast().until();
    }

    /// Moves a deadline by the time for which the shop is closed before it. A holiday that begins
    /// before the deadline counts in full, so the customer has the remaining time after it.
    ///
    /// @param since the cut-off. Earlier closed time is ignored, because the deadline was not yet
    ///   running or was already extended for it
    public Instant postpone(Instant deadline, Instant since) {
        var end = deadline;
        var counted = since;
        for (var period : periods) {
            var from = period.from().isAfter(counted) ? period.from() : counted;
            if (from.isBefore(period.until()) && from.isBefore(end)) {
                end = end.plus(Duration.between(from, period.until()));
                counted = period.until();
            }
        }
        return end;
    }

    /// @param until the end of the period, exclusive
    public record Period(Instant from, Instant until) {}
}
