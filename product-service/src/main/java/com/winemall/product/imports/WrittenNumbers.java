package com.winemall.product.imports;

import com.winemall.product.catalogue.Wine;
import com.winemall.product.vocabulary.SearchText;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads numbers as people write them in a list of wines. Each method returns empty if the text is
/// not such a number; it never picks some digits out of another text.
final class WrittenNumbers {

    static final String NON_VINTAGE = "NV";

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
                            + "(?:vol\\.?|abv|alc\\.?)?");
    private static final Pattern SIZE =
            Pattern.compile(
                    "(?:(\\d{1,2})[x×*])?"
                            + DECIMAL
                            + "(ml|cl|l|ltr|lit(?:er|re)s?|리터)?(?:[x×*](\\d{1,2})병?)?");
    private static final Pattern COUNT =
            Pattern.compile(
                    "(-?(?:\\d{1,9}|\\d{1,3}[.,]\\d{3}))(?:[.,]0{1,2})?(개|ea|pcs|stk|kpl|병|btls?|bottles?)?\\.?");
    private static final Pattern IN_BOTTLES = Pattern.compile("병|btl|bottle");
    private static final Pattern YEAR = Pattern.compile("(\\d{4})(?:\\.0|년산?)?");

    /// The LWIN has 1000 for a blend of several years, and CellarTracker has 1001.
    private static final Pattern BLEND =
            Pattern.compile("[nm][./]?v\\.?|non-?vintage|논빈티지|넌빈티지|100[01]");

    /// Wine21 has 0 for an unknown year, and Vivino and CellarTracker have 8888 and 9999.
    private static final Set<String> UNKNOWN_YEARS = Set.of("0", "8888", "9999");

    private static final Map<String, Integer> BOTTLES =
            Map.of(
                    "half",
                    375,
                    "halfbottle",
                    375,
                    "하프",
                    375,
                    "bottle",
                    750,
                    "standard",
                    750,
                    "magnum",
                    1500,
                    "매그넘",
                    1500,
                    "doublemagnum",
                    3000,
                    "더블매그넘",
                    3000);

    /// Lists that give litres with two decimals have rounded these sizes.
    private static final Map<Integer, Integer> ROUNDED_LITRES = Map.of(380, 375, 190, 187);

    private WrittenNumbers() {}

    /// Returns the percentage with at most two decimals. A range such as `13~14` gives its middle.
    static Optional<BigDecimal> alcohol(String text) {
        return matched(ALCOHOL, text)
                .map(written -> {
                    var from = decimal(written.group(1));
                    var to = written.group(2) == null ? from : decimal(written.group(2));
                    return from.add(to).divide(BigDecimal.TWO, 2, RoundingMode.HALF_UP);
                });
    }

    /// Returns a year, [#NON_VINTAGE], or an empty text if the list says that it does not know.
    static Optional<String> vintage(String text) {
        if (UNKNOWN_YEARS.contains(text)) {
            return Optional.of("");
        }
        return matched(BLEND, text)
                .map(_ -> NON_VINTAGE)
                .or(() -> matched(YEAR, text).map(it -> it.group(1)));
    }

    /// Reads `750ml`, `75cl`, `1,5 L`, `Magnum` or `6x75cl`.
    ///
    /// @param title of the column. A number without a unit counts centilitres if the title says so.
    ///   Otherwise it counts millilitres, or litres if it is too small for that
    static Optional<BottleSize> size(String text, String title) {
        var named = BOTTLES.get(plain(text));
        if (named != null) {
            return Optional.of(new BottleSize(named, null));
        }
        return matched(SIZE, text)
                .map(written -> {
                    var pack = written.group(1) == null ? written.group(4) : written.group(1);
                    var unit =
                            written.group(3) == null && SearchText.words(title).contains("cl")
                                    ? "cl"
                                    : written.group(3);
                    return new BottleSize(
                            millilitres(written.group(2), unit),
                            pack == null ? null : Integer.valueOf(pack));
                });
    }

    private static int millilitres(String digits, @Nullable String unit) {
        if ("ml".equals(unit)) {
            return decimal(digits.replaceFirst("[.,](?=\\d{3}$)", "")).intValue();
        }
        var number = decimal(digits);
        if ("cl".equals(unit)) {
            return number.movePointRight(1).intValue();
        }
        if (unit == null && number.intValue() >= Wine.BOTTLE_ML_MIN) {
            return number.intValue();
        }
        int millilitres = number.movePointRight(3).intValue();
        return ROUNDED_LITRES.getOrDefault(millilitres, millilitres);
    }

    /// Reads `12`, `1,200`, `2병` or `6 bottles`. The number may be negative.
    static Optional<Integer> count(String text) {
        return matched(COUNT, text)
                .map(written -> Integer.valueOf(written.group(1).replaceAll("[.,]", "")));
    }

    static boolean countsBottles(String text) {
        return IN_BOTTLES.matcher(plain(text)).find();
    }

    /// Removes capitals and blanks, and replaces signs such as ㎖ and ％ by ordinary ones.
    static String plain(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .replace(" ", "");
    }

    private static Optional<Matcher> matched(Pattern pattern, String text) {
        return Optional.of(pattern.matcher(plain(text))).filter(Matcher::matches);
    }

    private static BigDecimal decimal(String digits) {
        return new BigDecimal(digits.replace(',', '.'));
    }

    /// @param pack the bottles in a case; null if the text does not say
    record BottleSize(int millilitres, @Nullable Integer pack) {}
}
