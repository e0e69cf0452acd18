package com.winemall.spreadsheets.cells;

import java.text.ParsePosition;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Reads the dates of all imports. A cell begins with its date, which a time may follow.
///
/// `2027-01-04`, `4.1.2027` and `4 Jan 2027` mean one day everywhere. `04/01/2027` and `04.01.27`
/// depend on the order of their parts, and are read only if the possible orders agree.
public final class DateReader {

    /// For a cell of which nothing else is known.
    public static final DateReader ANY_ORDER = new DateReader(List.of(Order.values()));

    private static final List<DateTimeFormatter> UNAMBIGUOUS =
            forms(
                    "uuuu-M-d",
                    "uuuu/M/d",
                    "uuuu.[ ]M.[ ]d[.]",
                    "uuuu년[ ]M월[ ]d[일]",
                    "uuuuMMdd",
                    "uuuuMMddHHmm",
                    "uuuuMMddHHmmss",
                    "d.[ ]M.[ ]uuuu",
                    "d[ ][-]MMM[ ][-]uuuu",
                    "d-MMM-uu",
                    "d MMMM uuuu",
                    "MMM d[,] uuuu",
                    "MMMM d[,] uuuu");

    private final List<Order> orders;

    private DateReader(List<Order> orders) {
        this.orders = orders;
    }

    /// Reads dates in the order that a country writes them in.
    ///
    /// @param country a two-letter code of ISO 3166-1
    public static DateReader ofCountry(String country) {
        return new DateReader(List.of(Order.of(country)));
    }

    /// Reads a column of past dates in the orders that fit all its cells, so that one `25/11/2026`
    /// decides for the others. In a column that mixes orders, each cell stands for itself.
    public static DateReader ofColumn(List<String> cells, LocalDate today) {
        var fitting = Stream.of(Order.values()).toList();
        for (var cell : cells) {
            var possible =
                    Stream.of(Order.values())
                            .filter(it -> it.past(cell, today).isPresent())
                            .toList();
            if (!possible.isEmpty()) {
                fitting = fitting.stream().filter(possible::contains).toList();
            }
        }
        return fitting.isEmpty() ? ANY_ORDER : new DateReader(fitting);
    }

    /// Like [#ofColumn], for a file of the last days. If several orders fit, the country's counts,
    /// unless another would make the file more recent.
    public static DateReader ofRecentColumn(List<String> cells, LocalDate today, String country) {
        var column = ofColumn(cells, today);
        var local = ofCountry(country);
        Function<DateReader, Optional<LocalDate>> lastDay =
                reader ->
                        cells.stream()
                                .flatMap(it -> reader.latestDay(it, today).stream())
                                .max(Comparator.naturalOrder());
        return column.orders.containsAll(local.orders)
                        && lastDay.apply(local).equals(lastDay.apply(column))
                ? local
                : column;
    }

    /// Ignores what follows the date. Returns empty if the cell has no date, or an ambiguous one.
    public Optional<LocalDate> day(String cell) {
        return onlyReading(cell).map(Reading::day);
    }

    /// Returns the latest day up to today that the cell can mean.
    public Optional<LocalDate> latestDay(String cell, LocalDate today) {
        return orders.stream()
                .flatMap(it -> it.past(cell, today).stream())
                .max(Comparator.naturalOrder());
    }

    /// Returns empty unless the cell is one date, with a readable time or without any. A date alone
    /// is the start of its day.
    ///
    /// @param zone the zone of a time that names none
    public Optional<Instant> instant(String cell, ZoneId zone) {
        return onlyReading(cell)
                .flatMap(it ->
                        it.rest().isEmpty()
                                ? Optional.of(it.day().atStartOfDay(zone).toInstant())
                                : TimeReader.on(
                                        it.day(), it.rest().replaceFirst("^[T, ]+", ""), zone));
    }

    /// Whether the cell can mean several days.
    public boolean isAmbiguous(String cell) {
        return readings(cell).size() > 1;
    }

    private Optional<Reading> onlyReading(String cell) {
        var readings = readings(cell);
        return readings.size() == 1 ? Optional.of(readings.getFirst()) : Optional.empty();
    }

    private List<Reading> readings(String cell) {
        return orders.stream().flatMap(it -> it.read(cell).stream()).distinct().toList();
    }

    private static List<DateTimeFormatter> forms(String... patterns) {
        return Stream.of(patterns)
                .map(it ->
                        new DateTimeFormatterBuilder()
                                .parseCaseInsensitive()
                                .appendPattern(it)
                                .toFormatter(Locale.US)
                                .withResolverStyle(ResolverStyle.STRICT))
                .toList();
    }

    /// @param rest the text after the date
    private record Reading(LocalDate day, String rest) {}

    @SuppressWarnings("ImmutableEnumChecker") // The list of forms is unmodifiable.
    private enum Order {
        DAY_FIRST("d/M/uuuu", "d-M-uuuu", "d/M/uu", "d-M-uu", "d.M.uu"),
        MONTH_FIRST("M/d/uuuu", "M-d-uuuu", "M/d/uu", "M-d-uu"),
        YEAR_FIRST("uu/M/d", "uu-M-d", "uu.[ ]M.[ ]d[.]");

        private final List<DateTimeFormatter> forms;

        Order(String... patterns) {
            this.forms = forms(patterns);
        }

        static Order of(String country) {
            return switch (country) {
                case "KR", "JP" -> YEAR_FIRST;
                case "US" -> MONTH_FIRST;
                default -> DAY_FIRST;
            };
        }

        Optional<LocalDate> past(String cell, LocalDate today) {
            return read(cell).map(Reading::day).filter(it -> !it.isAfter(today));
        }

        Optional<Reading> read(String cell) {
            return Stream.concat(UNAMBIGUOUS.stream(), forms.stream())
                    .flatMap(it -> read(cell, it).stream())
                    .findFirst();
        }

        private static Optional<Reading> read(String cell, DateTimeFormatter form) {
            var end = new ParsePosition(0);
            if (form.parseUnresolved(cell, end) == null) {
                return Optional.empty();
            }
            var rest = cell.substring(end.getIndex());
            if (!rest.isEmpty() && Character.isDigit(rest.charAt(0))) {
                return Optional.empty();
            }
            try {
                var day = LocalDate.parse(cell.substring(0, end.getIndex()), form);
                return Optional.of(new Reading(day, rest));
            } catch (DateTimeParseException _) {
                return Optional.empty();
            }
        }
    }
}
