package com.winemall.product.search;

import com.winemall.product.wine.Wine;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/// An amount of money as customers type it: `30`, `$29.99`, `50,000 won`, `50k`, `2만 5천원`, `십만원`.
/// It always counts in the shop's currency, whichever currency it names.
///
/// @param count the number before the multiplier
/// @param multiplier the scale factor: 1,000 for `k` and 천, 10,000 for 만, and otherwise 1
record QueryAmount(BigDecimal count, int multiplier, boolean hasCurrency) {

    /// A number with marks between its thousands, or with one or two decimals.
    static final String NUMBER = "(?:\\d{1,3}(?:[.,]\\d{3}){1,3}|\\d{1,9}(?:[.,]\\d{1,2})?)";

    private static final String SIGN = "[$€£₩¥]";
    private static final String CURRENCY =
            "(?:" + SIGN + "|원|달러|유로|(?:won|krw|euros?|eur|dollars?|usd|bucks|pounds?|gbp|yen)\\b)";
    private static final String KOREAN_DIGITS = "일이삼사오육칠팔구";

    /// Matches an amount in small letters. It has no groups, so that it can be part of a pattern.
    static final String PATTERN =
            "(?:%1$s ?)?(?:%2$s ?만(?: ?\\d ?천)?|[%3$s]?[십백]?만(?: ?\\d ?천)?(?= ?원)|%2$s(?: ?(?:천|k\\b))?)(?: ?%4$s)?"
                    .formatted(SIGN, NUMBER, KOREAN_DIGITS, CURRENCY);

    private static final Pattern ANY_NUMBER = Pattern.compile(NUMBER + "(?!\\d)");
    private static final Pattern ANY_CURRENCY = Pattern.compile(CURRENCY);
    private static final Pattern THOUSANDS_MARK = Pattern.compile("[.,](?=\\d{3})");
    private static final Pattern THOUSANDS = Pattern.compile("천|k\\b");

    /// @param text a string that matches [#PATTERN]
    static QueryAmount of(String text) {
        boolean hasCurrency = ANY_CURRENCY.matcher(text).find();
        int tenThousand = text.indexOf('만');
        if (tenThousand < 0) {
            int multiplier = THOUSANDS.matcher(text).find() ? 1_000 : 1;
            return new QueryAmount(numberIn(text).orElseThrow(), multiplier, hasCurrency);
        }
        var before = text.substring(0, tenThousand);
        var count = numberIn(before).orElseGet(() -> koreanNumber(before));
        var thousands = numberIn(text.substring(tenThousand)).orElse(BigDecimal.ZERO);
        return new QueryAmount(count.add(thousands.movePointLeft(1)), 10_000, hasCurrency);
    }

    private static Optional<BigDecimal> numberIn(String text) {
        return ANY_NUMBER.matcher(text).results().findFirst().map(found -> number(found.group()));
    }

    /// @param text a string that matches [#NUMBER]
    static BigDecimal number(String text) {
        return new BigDecimal(THOUSANDS_MARK.matcher(text).replaceAll("").replace(',', '.'));
    }

    private static BigDecimal koreanNumber(String text) {
        int digit = text.chars().map(letter -> KOREAN_DIGITS.indexOf(letter) + 1).max().orElse(0);
        int power = text.contains("백") ? 100 : text.contains("십") ? 10 : 1;
        return new BigDecimal(Math.max(digit, 1) * power);
    }

    /// Whether this is only a number, which could also be something else than money.
    boolean isBare() {
        return multiplier == 1 && !hasCurrency;
    }

    boolean mayBeYear() {
        return isBare() && count.intValue() >= 1900 && count.intValue() < 2100;
    }

    /// @param digits the decimals of the shop's currency
    long inMinorUnits(int digits) {
        return count.multiply(new BigDecimal(multiplier))
                .movePointRight(digits)
                .min(new BigDecimal(Wine.PRICE_MAX + 1))
                .longValue();
    }
}
