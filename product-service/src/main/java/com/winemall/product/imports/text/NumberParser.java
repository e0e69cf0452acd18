package com.winemall.product.imports.text;

import com.winemall.spreadsheets.cells.DecimalMark;
import com.winemall.spreadsheets.cells.NumberReader;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads numbers as people write them in a list of wines. Each method returns empty if the text is
/// not such a number; it never picks some digits out of another text.
public final class NumberParser {

    public static final String NON_VINTAGE = "NV";

    private static final String DECIMAL = "(\\d{1,5}(?:[.,]\\d{1,17})?)";
    private static final String PERCENT = "(?:%|도|°)?";
    private static final Pattern ALCOHOL =
            Pattern.compile(
                    "(?:alc\\.?|abv)?"
                            + DECIMAL
                            + PERCENT
                            + "(?:[-~–]"
                            + DECIMAL
                            + ")?"
                            + PERCENT
                            + "(?:vol\\.?-?%?|abv|alc\\.?(?:/vol\\.?)?)?");
    private static final Pattern COUNT =
            Pattern.compile("(-?)(\\d[\\d.,']{0,8})(?:개|ea|pcs|stk?|kpl|병|btls?|bottles?)?\\.?");
    private static final Pattern BLANK_IN_NUMBER = Pattern.compile("(?<=\\d)[ ’](?=\\d)");
    private static final Pattern IN_BOTTLES = Pattern.compile("병|btl|bottle");
    private static final Pattern YEAR = Pattern.compile("(\\d{4})(?:[.,]00?|년산?|年|er)?");

    /// The LWIN has 1000 for a blend of several years, and CellarTracker has 1001.
    private static final Pattern BLEND =
            Pattern.compile(
                    "[nm][./]?v\\.?|non?-?vintage|nonmillésimé|s[./]?a\\.?|o\\.?j\\.?|논빈티지|넌빈티지|100[01]");

    /// Applications write 0 or -1 for an unknown year, and Vivino and CellarTracker 8888 and 9999.
    private static final Set<String> UNKNOWN_YEARS =
            Set.of("0", "0.0", "0000", "-1", "8888", "9999");

    private NumberParser() {}

    /// Returns the alcohol content. A range such as `13~14` gives its middle.
    public static Optional<BigDecimal> alcohol(String text) {
        return matched(ALCOHOL, text)
                .map(written -> {
                    var from = decimal(written.group(1));
                    var to = written.group(2) == null ? from : decimal(written.group(2));
                    return from.add(to).divide(BigDecimal.TWO);
                });
    }

    /// Returns a year, [#NON_VINTAGE], or an empty text if the list says that it does not know.
    public static Optional<String> vintage(String text) {
        if (UNKNOWN_YEARS.contains(text)) {
            return Optional.of("");
        }
        return matched(BLEND, text)
                .map(_ -> NON_VINTAGE)
                .or(() -> matched(YEAR, text).map(it -> it.group(1)));
    }

    /// Reads `12`, `1,200`, `2병` or `6 bottles`. The number may be negative.
    public static Optional<BigDecimal> count(String text, DecimalMark mark) {
        return matched(COUNT, text)
                .flatMap(written ->
                        NumberReader.read(written.group(2), mark)
                                .filter(NumberParser::isWhole)
                                .map(it -> written.group(1).isEmpty() ? it : it.negate()));
    }

    public static boolean isWhole(BigDecimal number) {
        return number.stripTrailingZeros().scale() <= 0;
    }

    public static boolean countsBottles(String text) {
        return IN_BOTTLES.matcher(plain(text)).find();
    }

    /// Removes capitals and blanks, and replaces signs such as ㎖ and ％ by ordinary ones. A blank
    /// between digits becomes an apostrophe, so that `12 50` is not taken for 1250.
    public static String plain(String text) {
        var ordinary = Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
        return BLANK_IN_NUMBER.matcher(ordinary).replaceAll("'").replace(" ", "");
    }

    private static Optional<Matcher> matched(Pattern pattern, String text) {
        return Optional.of(pattern.matcher(plain(text))).filter(Matcher::matches);
    }

    /// @param digits a number with at most one mark, which is the decimal one
    public static BigDecimal decimal(String digits) {
        return NumberReader.read(digits, Integer.MAX_VALUE).orElseThrow();
    }
}
