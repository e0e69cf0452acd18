package com.winemall.contracts.order;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/// Keeps deadlines out of the night, from 22:00 to 9:00. A window of less than an hour is for a
/// customer who is present, and is never extended.
public final class QuietHours {

    private static final LocalTime START = LocalTime.of(22, 0);
    private static final LocalTime END = LocalTime.of(9, 0);
    private static final Duration LONG = Duration.ofHours(1);

    private QuietHours() {}

    /// Returns the end of the window, or 9:00 if a long window would end at night.
    public static Instant deadline(Instant from, Duration window, ZoneId zone) {
        var end = from.plus(window);
        var night = nightOf(end, zone);
        return night == null || !isLong(window)
                ? end
                : night.plusDays(1).atTime(END).atZone(zone).toInstant();
    }

    /// Returns the given time if it is by day, and otherwise 21:00 before that night.
    public static Instant byDay(Instant at, ZoneId zone) {
        var night = nightOf(at, zone);
        return night == null ? at : night.atTime(START.minusHours(1)).atZone(zone).toInstant();
    }

    public static boolean isLong(Duration window) {
        return window.compareTo(LONG) >= 0;
    }

    /// The day on which the night began; null by day.
    private static @Nullable LocalDate nightOf(Instant at, ZoneId zone) {
        var local = at.atZone(zone);
        if (local.toLocalTime().isBefore(END)) {
            return local.toLocalDate().minusDays(1);
        }
        return local.toLocalTime().isBefore(START) ? null : local.toLocalDate();
    }
}
