package com.winemall.order.orders.core.fulfilment;

import com.winemall.contracts.order.QuietHours;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/// The current and past times in which the shop was closed, which pause customer deadlines: its
/// holidays, and its stops after a data loss or an outage.
///
/// @param periods the closed times, earliest first; they may overlap or be ongoing
public record ClosedDays(List<Period> periods) {

    public static final ClosedDays NONE = new ClosedDays(List.of());

    /// A customer who could not act has at least this long to try again.
    public static final Duration TIME_TO_RETRY = Duration.ofMinutes(2);

    public ClosedDays {
        periods = periods.stream().sorted(Comparator.comparing(Period::from)).toList();
    }

    /// Returns the times that pause a payment window of this length. The customer of a short one is
    /// online, and can pay during a holiday.
    public ClosedDays forWindow(Duration window) {
        return QuietHours.isLong(window) ? this : stopsOfAtLeast(Duration.ZERO);
    }

    public ClosedDays stopsOfAtLeast(Duration length) {
        return new ClosedDays(
                periods.stream()
                        .filter(it -> it.isStop() && !it.from().plus(length).isAfter(it.until()))
                        .toList());
    }

    /// Returns when the shop opens, or has opened, after it was last closed.
    public Instant lastEnd() {
        return periods.stream()
                .map(Period::until)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    /// Moves a deadline by the time for which the shop is closed before it. A period that begins
    /// before the deadline counts in full, so the customer has the remaining time after it. After a
    /// stop, that is at least [#TIME_TO_RETRY].
    ///
    /// @param since the cut-off. Earlier closed time is ignored, because the deadline was not yet
    ///   running or was already extended for it
    public Instant postpone(Instant deadline, Instant since) {
        var end = deadline;
        var counted = since;
        for (var period : periods) {
            var from = period.from().isAfter(counted) ? period.from() : counted;
            if (from.isBefore(period.until()) && from.isBefore(end) && period.mattersFor(end)) {
                end = end.plus(Duration.between(from, period.until()));
                if (period.isStop() && end.isBefore(period.until().plus(TIME_TO_RETRY))) {
                    end = period.until().plus(TIME_TO_RETRY);
                }
                counted = period.until();
            }
        }
        return end;
    }

    /// @param until the end of the period, exclusive
    /// @param isStop false for a holiday
    public record Period(Instant from, Instant until, boolean isStop) {

        private static final Duration FIRST_ESTIMATE = Duration.ofMinutes(1);

        public static Period holiday(Instant from, Instant until) {
            return new Period(from, until, false);
        }

        public static Period stop(Instant from, Instant until) {
            return new Period(from, until, true);
        }

        /// Estimates the end of a stop that has not ended. Its length doubles whenever it is
        /// reached, so that a deadline moves only a few times.
        public static Period ongoingStop(Instant from, Instant now) {
            var length = FIRST_ESTIMATE;
            while (!from.plus(length).isAfter(now)) {
                length = length.multipliedBy(2);
            }
            return stop(from, from.plus(length));
        }

        /// A stop of under an hour leaves distant deadlines alone. Otherwise each restart would
        /// email all their customers.
        private boolean mattersFor(Instant deadline) {
            return !isStop
                    || QuietHours.isLong(Duration.between(from, until))
                    || !QuietHours.isLong(Duration.between(until, deadline));
        }
    }
}
