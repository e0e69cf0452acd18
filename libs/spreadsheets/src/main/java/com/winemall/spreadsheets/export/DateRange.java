package com.winemall.spreadsheets.export;

import com.winemall.starter.web.ProblemException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/// A range of whole days in the shop's time zone.
///
/// @param start the start of the first day; null for no limit
/// @param end the end of the last day, exclusive; null for no limit
public record DateRange(@Nullable Instant start, @Nullable Instant end) {

    public static final DateRange UNBOUNDED = new DateRange(null, null);

    private static final int YEAR_MAX = 9999;

    /// @param until the last day, inclusive
    /// @throws ProblemException `INVALID_REQUEST` if it is before the first
    public static DateRange of(@Nullable LocalDate from, @Nullable LocalDate until, ZoneId zone) {
        if (from != null && until != null && until.isBefore(from)) {
            throw ProblemException.invalid("until", "must not be before from");
        }
        return new DateRange(
                from == null ? null : checked("from", from).atStartOfDay(zone).toInstant(),
                until == null
                        ? null
                        : checked("until", until).plusDays(1).atStartOfDay(zone).toInstant());
    }

    /// Like [#of], for a report whose rows are read in one query.
    ///
    /// @throws ProblemException `INVALID_REQUEST` also if the range exceeds a year
    public static DateRange ofAtMostAYear(LocalDate from, LocalDate until, ZoneId zone) {
        var days = of(from, until, zone);
        if (!until.isBefore(from.plusYears(1))) {
            throw ProblemException.invalid("until", "must be less than a year after from");
        }
        return days;
    }

    private static LocalDate checked(String name, LocalDate day) {
        if (day.getYear() < 1 || day.getYear() >= YEAR_MAX) {
            throw ProblemException.invalid(name, "must have a year of four digits");
        }
        return day;
    }
}
