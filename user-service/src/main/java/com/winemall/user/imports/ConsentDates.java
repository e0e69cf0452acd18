package com.winemall.user.imports;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the date of a consent as shops and newsletter tools write it. The year comes first, or the
/// date is `day.month.year`. `3/1/2024` is not read, because it is a different day in America and
/// in Europe.
final class ConsentDates {

    private static final String TIME =
            "(?:[T ]+(?<hour>\\d{1,2}):(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?:\\.\\d+)?)?"
                    + " ?(?<offset>Z|UTC|[+-]\\d\\d:?\\d\\d)?)?";

    private static final List<Pattern> FORMS =
            Stream.of(
                            "(?<year>\\d{4})[-./년] ?(?<month>\\d{1,2})[-./월] ?(?<day>\\d{1,2})[.일]?",
                            "(?<year>\\d{4})(?<month>\\d\\d)(?<day>\\d\\d)",
                            "(?<day>\\d{1,2})\\.(?<month>\\d{1,2})\\.(?<year>\\d{4})")
                    .map(day -> Pattern.compile(day + TIME))
                    .toList();

    /// Some tools write an empty date as a day in 1900 or 1970.
    private static final Instant EARLIEST = Instant.parse("1990-01-01T00:00:00Z");

    private ConsentDates() {}

    /// @param zone the time zone for times without an offset
    /// @return empty if the text is not a date in the past
    static Optional<Instant> read(String text, ZoneId zone, Instant now) {
        return FORMS.stream()
                .map(form -> form.matcher(text))
                .filter(Matcher::matches)
                .findFirst()
                .flatMap(date -> instant(date, zone))
                .filter(at -> at.isAfter(EARLIEST) && !at.isAfter(now));
    }

    private static Optional<Instant> instant(Matcher date, ZoneId zone) {
        var offset = date.group("offset");
        try {
            return Optional.of(
                    LocalDate.of(number(date, "year"), number(date, "month"), number(date, "day"))
                            .atTime(
                                    number(date, "hour"),
                                    number(date, "minute"),
                                    number(date, "second"))
                            .atZone(offset == null ? zone : ZoneId.of(offset))
                            .toInstant());
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    private static int number(Matcher date, String part) {
        return Integer.parseInt(Objects.requireNonNullElse(date.group(part), "0"));
    }
}
