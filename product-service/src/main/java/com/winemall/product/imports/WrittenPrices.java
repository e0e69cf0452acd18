package com.winemall.product.imports;

import com.winemall.product.catalogue.Wine;
import com.winemall.settings.ShopCurrency;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads the prices of one column. They are read together, because a single price such as `12.500`
/// does not tell whether its mark separates thousands or decimals.
final class WrittenPrices {

    /// A currency, the digits with their marks, 만 for ten thousand, and again a currency.
    private static final Pattern PRICE =
            Pattern.compile(
                    "([a-z]{2,3}\\.?|[a-z]{0,2}\\p{Sc})?(\\d[\\d.,']{0,24}?)(?:[.,]-)?(만)?([a-z]{2,3}|\\p{Sc}|원)?");

    private static final Pattern DECIMALS = Pattern.compile("([.,])(?:\\d{1,2}|\\d{4,})$");
    private static final Pattern THOUSANDS = Pattern.compile("\\d+|[1-9]\\d{0,2}(?:[.,']\\d{3})+");
    private static final Pattern WHOLE = Pattern.compile("\\d*");

    private static final Map<String, Set<String>> CURRENCIES =
            Map.of(
                    "₩",
                    Set.of("KRW"),
                    "원",
                    Set.of("KRW"),
                    "won",
                    Set.of("KRW"),
                    "€",
                    Set.of("EUR"),
                    "£",
                    Set.of("GBP"),
                    "¥",
                    Set.of("JPY", "CNY"),
                    "kr",
                    Set.of("NOK", "SEK", "DKK", "ISK"),
                    "$",
                    Set.of("USD", "CAD", "AUD", "NZD", "SGD", "HKD", "TWD", "MXN", "CLP", "ARS"));

    /// Below this many minor units, a price is probably in another currency.
    private static final long USUAL_MIN = 100;

    private static final long USUAL_MIN_WITHOUT_DECIMALS = 500;

    private final ShopCurrency currency;
    private final boolean inMinorUnits;
    private final @Nullable BigDecimal factor;
    private final Set<String> decimalMarks = new HashSet<>();

    /// @param inMinorUnits whether the column counts cents, as the shop's own file does
    /// @param factor by which each price is multiplied; null if prices are taken as they are
    WrittenPrices(
            List<String> column,
            ShopCurrency currency,
            boolean inMinorUnits,
            @Nullable BigDecimal factor) {
        this.currency = currency;
        this.inMinorUnits = inMinorUnits;
        this.factor = factor;
        for (var text : column) {
            var price = PRICE.matcher(WrittenNumbers.plain(text));
            var decimals =
                    DECIMALS.matcher(
                            price.matches() && price.group(3) == null ? price.group(2) : "");
            if (decimals.find()) {
                decimalMarks.add(decimals.group(1));
            }
        }
    }

    static boolean areAllWhole(List<String> column) {
        return column.stream().allMatch(WHOLE.asMatchPredicate());
    }

    Reading read(String text) {
        var price = PRICE.matcher(WrittenNumbers.plain(text));
        var number = price.matches() ? number(price.group(2)) : null;
        if (number == null) {
            return new Reading.Unreadable();
        }
        if (factor == null && !(isOurs(price.group(1)) && isOurs(price.group(4)))) {
            return new Reading.OtherCurrency();
        }
        var minor =
                number.movePointRight(
                        (price.group(3) == null ? 0 : 4) + (inMinorUnits ? 0 : currency.digits()));
        if (factor != null) {
            minor = minor.multiply(factor);
        } else if (minor.stripTrailingZeros().scale() > 0
                && (inMinorUnits || currency.digits() == 0)) {
            // Rounding would sell a wine of 22.99 euros for 23 won, or for 23 cents.
            return inMinorUnits && currency.digits() > 0
                    ? new Reading.Unreadable()
                    : new Reading.OtherCurrency();
        }
        if (minor.compareTo(BigDecimal.valueOf(Wine.PRICE_MAX)) > 0) {
            return new Reading.Unreadable();
        }
        long amount = minor.setScale(0, RoundingMode.HALF_UP).longValue();
        return new Reading.Amount(
                amount, amount < (currency.digits() == 0 ? USUAL_MIN_WITHOUT_DECIMALS : USUAL_MIN));
    }

    String rule() {
        return inMinorUnits && currency.digits() > 0
                ? "must be a whole number of minor units, such as 2299 for 22.99"
                : "must be an amount such as 39,000 or 22.99";
    }

    private @Nullable BigDecimal number(String digits) {
        int mark = Math.max(digits.lastIndexOf('.'), digits.lastIndexOf(','));
        boolean hasDecimals =
                mark >= 0
                        && ((decimalMarks.contains(digits.substring(mark, mark + 1))
                                        && !isGroupedBy(digits, mark))
                                || !THOUSANDS.matcher(digits).matches()
                                || (digits.contains(".") && digits.contains(",")));
        var whole = hasDecimals ? digits.substring(0, mark) : digits;
        var fraction = hasDecimals ? digits.substring(mark + 1) : "";
        return THOUSANDS.matcher(whole).matches() && WHOLE.matcher(fraction).matches()
                ? new BigDecimal(whole.replaceAll("\\D", "") + "." + fraction)
                : null;
    }

    /// A mark separates thousands if it occurs twice, or if the column also has decimals after the
    /// other mark and this one is a comma.
    private boolean isGroupedBy(String digits, int mark) {
        return digits.indexOf(digits.charAt(mark)) != mark
                || (decimalMarks.size() > 1 && digits.charAt(mark) == ',');
    }

    private boolean isOurs(@Nullable String sign) {
        if (sign == null) {
            return true;
        }
        var code = currency.currency().getCurrencyCode();
        var name = sign.replace(".", "");
        return name.equalsIgnoreCase(code)
                || CURRENCIES.getOrDefault(name, Set.of()).contains(code);
    }

    sealed interface Reading {

        /// @param minor in the minor unit of the shop's currency; 0 if the list has no price yet
        record Amount(long minor, boolean isUnlikely) implements Reading {}

        /// The price names another currency, or has decimals that the shop's currency lacks.
        record OtherCurrency() implements Reading {}

        record Unreadable() implements Reading {}
    }
}
