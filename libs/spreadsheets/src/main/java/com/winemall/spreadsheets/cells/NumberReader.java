package com.winemall.spreadsheets.cells;

import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.Normalizer;
import java.text.ParsePosition;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the numbers of all imports. A number may have a sign, and a blank or an apostrophe between
/// its thousands. It keeps as many decimals as are written.
public final class NumberReader {

    /// [DecimalFormat] would also take `1E3`, `∞` and `12.`.
    private static final Pattern DIGITS = Pattern.compile("-?[\\d.,]{0,50}\\d");

    private static final Pattern FIRST_GROUP = Pattern.compile("-?[1-9]");
    private static final Pattern BLANK = Pattern.compile("(?<=\\d)[ '’](?=\\d)");
    private static final Pattern TRAILING_MINUS = Pattern.compile("^(\\d[^-]{0,50}?) ?-$");
    private static final BigDecimal WHOLE_MAX = BigDecimal.valueOf(999_999_999);

    private static final Map<DecimalMark, DecimalFormat> FORMATS =
            Stream.of(DecimalMark.values())
                    .collect(Collectors.toMap(it -> it, NumberReader::format));

    private NumberReader() {}

    /// Returns empty if the text is not a number with this mark.
    public static Optional<BigDecimal> read(String text, DecimalMark mark) {
        var grouping = String.valueOf(mark.grouping);
        var digits =
                BLANK.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC))
                        .replaceAll(grouping)
                        .substring(text.startsWith("+") ? 1 : 0)
                        .replace('−', '-');
        boolean isGrouped = digits.contains(grouping);
        if (!DIGITS.matcher(digits).matches()
                || (isGrouped && !FIRST_GROUP.matcher(digits).lookingAt())) {
            return Optional.empty();
        }
        // A format is not thread-safe, and a strict one with grouping rejects 1234.
        var format = (DecimalFormat) Objects.requireNonNull(FORMATS.get(mark)).clone();
        format.setGroupingUsed(isGrouped);
        return Optional.ofNullable((BigDecimal) format.parse(digits, new ParsePosition(0)));
    }

    /// Takes the last mark for the decimal one, unless more than `decimalsMax` digits follow it.
    /// With 2, both `1.234` and `1,234` are more than a thousand.
    public static Optional<BigDecimal> read(String text, int decimalsMax) {
        return readings(text)
                .filter(it -> it.scale() <= decimalsMax)
                .max(Comparator.comparingInt(BigDecimal::scale));
    }

    /// Reads `3`, `3.00` and a till's `3-`. Returns empty for `3.000`, which [#dependsOnMark], and
    /// for more than nine digits.
    public static Optional<Integer> wholeNumber(String text) {
        var numbers = quantities(text);
        return numbers.size() == 1 ? whole(numbers.getFirst()) : Optional.empty();
    }

    public static Optional<Integer> wholeNumber(String text, DecimalMark mark) {
        return quantity(text, mark).flatMap(NumberReader::whole);
    }

    /// Whether the quantity has another value with each mark, as `3.000` and `1,200` do.
    public static boolean dependsOnMark(String text) {
        return (text.contains(".") || text.contains(",")) && quantities(text).size() > 1;
    }

    /// Also reads a minus after the digits, and drops trailing zeros.
    public static Optional<BigDecimal> quantity(String text, DecimalMark mark) {
        return read(TRAILING_MINUS.matcher(text).replaceFirst("-$1"), mark)
                .map(BigDecimal::stripTrailingZeros)
                .map(it -> it.scale() < 0 ? it.setScale(0) : it);
    }

    private static List<BigDecimal> quantities(String text) {
        return Stream.of(DecimalMark.values())
                .flatMap(it -> quantity(text, it).stream())
                .distinct()
                .toList();
    }

    private static Optional<Integer> whole(BigDecimal number) {
        return number.scale() <= 0 && number.abs().compareTo(WHOLE_MAX) <= 0
                ? Optional.of(number.intValueExact())
                : Optional.empty();
    }

    private static Stream<BigDecimal> readings(String text) {
        return Stream.of(DecimalMark.values()).flatMap(it -> read(text, it).stream());
    }

    private static DecimalFormat format(DecimalMark mark) {
        var symbols = DecimalFormatSymbols.getInstance(Locale.ROOT);
        symbols.setDecimalSeparator(mark.decimal);
        symbols.setGroupingSeparator(mark.grouping);
        var format = new DecimalFormat("#,##0.#", symbols);
        format.setStrict(true);
        format.setParseBigDecimal(true);
        return format;
    }
}
