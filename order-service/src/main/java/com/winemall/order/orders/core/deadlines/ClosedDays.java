package com.winemall.order.orders.core.deadlines;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// The holidays of the shop that have begun. They count for no customer's deadline.
///
/// @param periods the earliest first; the last one may not be over yet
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
    /// @param since closed time before this does not count, because the deadline did not run yet,
    ///   or was moved for it before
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

    /// @param until exclusive
    public record Period(Instant from, Instant until) {}
}
