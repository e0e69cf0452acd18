package com.winemall.product.pos;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;

/// When units were sold or delivered, as exactly as a file says it: on a day, in a minute or in a
/// second.
///
/// @param text the date or the time in ISO 8601, which ends the reference of a report
/// @param until the first moment after the period
record Period(String text, Instant from, Instant until) {

    private static final Pattern DATED = Pattern.compile(" \\d{4}-\\d\\d-\\d\\d(T[\\d:.]+Z)?$");

    static Period of(LocalDate day, ZoneId zone) {
        return new Period(
                day.toString(),
                day.atStartOfDay(zone).toInstant(),
                day.plusDays(1).atStartOfDay(zone).toInstant());
    }

    /// A time without seconds stands for its minute, because spreadsheets drop them.
    static Period of(Instant time) {
        return new Period(time.toString(), time, time.plusSeconds(isRound(time) ? 60 : 1));
    }

    /// Returns the period of a stored report.
    static Period ofReport(String reference, Instant at, ZoneId zone) {
        var end = reference.substring(reference.lastIndexOf(' ') + 1);
        try {
            if (DATED.matcher(reference).find()) {
                return end.endsWith("Z") ? of(Instant.parse(end)) : of(LocalDate.parse(end), zone);
            }
        } catch (DateTimeParseException _) {
            // The caller's own reference only looks like a date.
        }
        return upTo(at, zone);
    }

    /// Returns the period of a row that had no date: any time up to its upload, or up to the end of
    /// the day for which a person entered a time.
    static Period upTo(Instant at, ZoneId zone) {
        var last = isRound(at) ? of(LocalDate.ofInstant(at, zone), zone) : of(at);
        return new Period("", Instant.MIN, last.until);
    }

    private static boolean isRound(Instant time) {
        return time.equals(time.truncatedTo(ChronoUnit.MINUTES));
    }

    boolean isDay() {
        return until.isAfter(from.plusSeconds(60));
    }

    boolean isUndated() {
        return text.isEmpty();
    }

    /// Returns the minute in which the period begins.
    String minute() {
        return from.truncatedTo(ChronoUnit.MINUTES).toString();
    }

    boolean overlaps(Period other) {
        return from.isBefore(other.until) && other.from.isBefore(until);
    }

    /// Returns the time at which the units count as moved. For a day, that is its last second,
    /// unless the time of the whole file falls on that day.
    Instant time(Instant ofFile) {
        if (!isDay()) {
            return from;
        }
        return ofFile.isBefore(from) || !ofFile.isBefore(until) ? until.minusSeconds(1) : ofFile;
    }
}
