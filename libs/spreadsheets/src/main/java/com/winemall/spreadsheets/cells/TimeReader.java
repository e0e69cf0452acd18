package com.winemall.spreadsheets.cells;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads the times of day of all imports: `14:05`, `14h05`, `14:05:30.250`, `2:05 PM` and `오후
/// 2:05`.
public final class TimeReader {

    /// Only finds a time among other text.
    private static final Pattern TIME =
            Pattern.compile(
                    "(?i)(오[전후] ?)?(?<!\\d)\\d\\d?[:h]\\d\\d(:\\d\\d(\\.\\d+)?)?(\\h?[AP]M\\b)?");

    private static final DateTimeFormatter AFTER_HOUR =
            new DateTimeFormatterBuilder()
                    .appendPattern(":mm[:ss")
                    .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
                    .toFormatter(Locale.ROOT);

    private static final DateTimeFormatter OF_24_HOURS =
            new DateTimeFormatterBuilder()
                    .appendPattern("H")
                    .append(AFTER_HOUR)
                    .toFormatter(Locale.ROOT)
                    .withResolverStyle(ResolverStyle.STRICT);

    private static final DateTimeFormatter OF_12_HOURS =
            new DateTimeFormatterBuilder()
                    .parseCaseInsensitive()
                    .optionalStart()
                    .appendText(ChronoField.AMPM_OF_DAY, Map.of(0L, "오전", 1L, "오후"))
                    .optionalEnd()
                    .appendPattern("h")
                    .append(AFTER_HOUR)
                    .appendPattern("[a]")
                    .toFormatter(Locale.US);

    private TimeReader() {}

    /// Returns the first time in a text, which may also have a date.
    public static Optional<LocalTime> find(String text) {
        var time = TIME.matcher(text);
        try {
            return time.find() ? Optional.of(parse(time.group())) : Optional.empty();
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    /// Whether the text begins with a time, and so has no date.
    public static boolean isAtStartOf(String text) {
        return TIME.matcher(text).lookingAt();
    }

    /// Returns empty unless the text is a time, followed by nothing but an offset or a zone.
    ///
    /// @param zone the zone of a time that names none
    static Optional<Instant> on(LocalDate day, String text, ZoneId zone) {
        var time = TIME.matcher(text);
        if (!time.lookingAt()) {
            return Optional.empty();
        }
        var named = text.substring(time.end()).strip();
        try {
            return Optional.of(
                    day.atTime(parse(time.group()))
                            .atZone(named.isEmpty() ? zone : ZoneId.of(named))
                            .toInstant());
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    private static LocalTime parse(String written) {
        var time = written.replaceFirst("[hH]", ":");
        boolean has12Hours = time.chars().anyMatch(Character::isLetter);
        return LocalTime.parse(time.replaceAll("\\h", ""), has12Hours ? OF_12_HOURS : OF_24_HOURS);
    }
}
