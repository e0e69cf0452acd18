package com.winemall.product.imports.columns;

import com.winemall.product.imports.columns.ColumnReading.ReadingOption;
import com.winemall.product.imports.sheet.ImportMode;
import com.winemall.product.imports.sheet.ImportOptions;
import com.winemall.product.imports.sheet.ImportRemark.Code;
import com.winemall.product.imports.text.NumberParser;
import com.winemall.product.imports.text.PricePer;
import com.winemall.product.imports.text.WordLists;
import com.winemall.product.wine.Wine;
import com.winemall.settings.language.ShopCurrency;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.UnmappedColumns;
import com.winemall.spreadsheets.cells.DecimalMark;
import com.winemall.spreadsheets.cells.NumberReader;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the prices of a list with one decimal mark and one unit.
final class PriceColumn {

    private static final String FIELD = "price";

    /// A currency, the digits with their marks, 만 for ten thousand, and again a currency.
    private static final Pattern PRICE =
            Pattern.compile(
                    "([a-z]{0,3}\\p{Sc}|[a-z]{2,3}\\.?|r)?(\\d(?:[\\d.,']{0,24}\\d)?)(?:[.,:][-–])?(만)?(\\p{Sc}|[a-zčł]{2,5}|[원円元])?\\.?");

    private static final Pattern GROSS = Pattern.compile("(?:ttc|incl?\\.?vat)$");
    private static final Pattern NOTE = Pattern.compile("(?:\\*|each)$|" + GROSS.pattern());
    private static final Pattern CENTS = Pattern.compile("(?<!\\p{L})(?i:cents)|Cents");
    private static final Pattern SIGN_IN_TITLE = Pattern.compile("\\p{Sc}|\\p{L}{3,}|(?<=\\()원");
    private static final Pattern CURRENCY_TITLE =
            Pattern.compile("currency|^ccy$|devise|monnaie|wahrung|valuta$|moneda|통화");
    private static final Pattern NET =
            Pattern.compile(
                    "ht|horstaxes?|net|netto|(?:ex|excl|excluding|plus|zzgl)(?:vat|tax|mwst)"
                            + "|(?:vat|tax)excl(?:uded|usive)?|(?:부가세|vat)별도");
    private static final Pattern GROSS_TITLE =
            Pattern.compile(
                    "(?:prices?)?(?:ttc|inc(?:l|ludes?|luding)?(?:vat|tax)"
                            + "|(?:vat|tax|taxes)incl(?:uded|usive)?)|부가세포함(?:여부)?");
    private static final Pattern WHOLE = Pattern.compile("\\d+");
    private static final Map<String, List<String>> SIGNS = WordLists.read("currencies");

    /// In these currencies, a list of whole prices around [#CENTS_MEDIAN_MIN] may count cents.
    private static final Set<String> LARGE_UNITS =
            Set.of("EUR", "USD", "GBP", "CHF", "CAD", "AUD", "NZD", "SGD");

    private static final int CENTS_MEDIAN_MIN = 700;

    /// Below this many minor units, a price is probably in another currency.
    private static final long USUAL_MIN = 100;

    private static final long USUAL_MIN_WITHOUT_DECIMALS = 500;

    /// A price that is this many times above or below the median may have a misplaced mark.
    private static final int OUTLIER_FACTOR = 80;

    /// A list repeats its prices, and each is read several times.
    private final Map<String, Optional<MatchResult>> pricesRead = new HashMap<>();

    private final ShopCurrency currency;
    private final ImportOptions options;
    private final boolean isOwnFormat;
    private final boolean hasForeignTitle;
    private final NumberColumn numbers;
    private final double median;
    private final @Nullable Question unit;
    private final @Nullable Question vat;

    /// Null if the shop has no rate, so that prices without VAT cannot be converted.
    private final @Nullable BigDecimal vatFactor;

    PriceColumn(
            MappedFile file,
            ShopCurrency currency,
            @Nullable BigDecimal vatPercent,
            ImportOptions options,
            ImportMode mode) {
        this.vatFactor =
                vatPercent == null ? null : BigDecimal.ONE.add(vatPercent.movePointLeft(2));
        this.currency = currency;
        this.options = options;
        var title = file.title(FIELD);
        var cells = WineList.values(file, FIELD);
        boolean areWhole = cells.stream().allMatch(WHOLE.asMatchPredicate());
        boolean isIntegration = mode == ImportMode.ALL_OR_NOTHING;
        // The shop's own file counts minor units, and so do integrations, which use its titles.
        this.isOwnFormat = isOwnFile(file) || (title.equals(FIELD) && isIntegration && areWhole);
        this.hasForeignTitle =
                WineList.priceFields(file).stream()
                        .map(field -> file.title(field).toLowerCase(Locale.ROOT))
                        .flatMap(it -> SIGN_IN_TITLE.matcher(it).results())
                        .map(MatchResult::group)
                        .anyMatch(it -> isCurrency(it) && !isShopCurrency(it));
        this.numbers =
                new NumberColumn(
                        file,
                        FIELD,
                        "must be an amount such as 39,000 or 22.99",
                        this::number,
                        it -> gross(it, usualUnit(), Vat.INCLUDED));
        var certain = certainNumbers(cells);
        this.median = certain.isEmpty() ? 0 : certain.get(certain.size() / 2).doubleValue();
        this.unit =
                areWhole && !isOwnFormat && !isIntegration && currency.digits() > 0
                        ? unit(title, certain)
                        : null;
        this.vat = isAskedAbout(file, mode) ? vat(title, certain) : null;
    }

    /// Whether the merchant has to say what the prices are for, and whether they include VAT. No
    /// title shows that reliably.
    static boolean isAskedAbout(MappedFile file, ImportMode mode) {
        return mode == ImportMode.GUIDED
                && !isOwnFile(file)
                && !WineList.values(file, FIELD).isEmpty();
    }

    private static boolean isOwnFile(MappedFile file) {
        return file.title(FIELD).equals(FIELD)
                && (file.has(WineListLayout.SHOP_ID) || file.titles().contains("nonVintage"));
    }

    private Question vat(String title, List<BigDecimal> prices) {
        var choices =
                ReadingOption.all(
                        vatFactor == null ? List.of(Vat.INCLUDED) : List.of(Vat.values()),
                        option -> prices.stream().map(it -> gross(it, usualUnit(), option)));
        return Question.Kind.VAT.about(FIELD, title, choices, null);
    }

    private static boolean isCurrency(String sign) {
        return SIGNS.containsKey(sign.toUpperCase(Locale.ROOT))
                || SIGNS.values().stream().anyMatch(it -> it.contains(sign));
    }

    private Question unit(String title, List<BigDecimal> prices) {
        var choices =
                ReadingOption.all(
                        List.of(Unit.values()),
                        option -> prices.stream().map(it -> gross(it, option, Vat.INCLUDED)));
        boolean mayBeCents =
                median >= CENTS_MEDIAN_MIN
                        && options.priceFactor() == null
                        && LARGE_UNITS.contains(code());
        var byValues = mayBeCents ? null : Unit.MAJOR;
        return Question.Kind.UNIT.about(
                FIELD, title, choices, CENTS.matcher(title).find() ? Unit.MINOR : byValues);
    }

    void read(WrittenRow row) {
        var text = row.text(FIELD);
        var tax =
                vat == null || text.isEmpty() || GROSS.matcher(NumberParser.plain(text)).find()
                        ? Optional.of(Vat.INCLUDED)
                        : row.ask(vat).map(Vat::valueOf);
        var number = numbers.read(row).orElse(null);
        if (number == null || tax.isEmpty()) {
            return;
        }
        if (number.signum() == 0) {
            row.remark(
                    FIELD,
                    options.price() == null ? Code.MISSING : Code.IGNORED,
                    "must be more than 0");
        } else if (options.priceFactor() == null && isForeign(row, number)) {
            row.remark(
                    FIELD,
                    Code.OTHER_CURRENCY,
                    "must be in the shop's currency, unless a priceFactor converts it");
        } else if (isOwnFormat && options.priceFactor() == null && !NumberParser.isWhole(number)) {
            row.reject(FIELD, "must be a whole number of minor units, such as 2299 for 22.99");
        } else if (unit == null) {
            put(row, number, usualUnit(), tax.get());
        } else {
            row.ask(unit).ifPresent(answer -> put(row, number, Unit.valueOf(answer), tax.get()));
        }
    }

    private void put(WrittenRow row, BigDecimal number, Unit chosen, Vat tax) {
        var minor = gross(number, chosen, tax);
        if (minor.compareTo(BigDecimal.valueOf(Wine.PRICE_MAX)) > 0) {
            row.reject(FIELD, "is higher than any price that the shop allows");
            return;
        }
        row.put(FIELD, minor.longValue());
        double ratio = isOwnFormat || median == 0 ? 1 : number.doubleValue() / median;
        boolean mayBeThousands =
                numbers.hasProvenMark() && number.scale() == 3 && currency.digits() < 3;
        row.warnIf(
                mayBeThousands
                        || Math.max(ratio, 1 / ratio) > OUTLIER_FACTOR
                        || minor.longValue()
                                < (currency.digits() == 0 ? USUAL_MIN_WITHOUT_DECIMALS : USUAL_MIN),
                FIELD);
    }

    /// Whether the cell says that its row's price is in another currency, or lacks VAT.
    boolean isContradictedBy(UnmappedColumns.Cell cell) {
        boolean namesCurrency =
                SIGNS.containsKey(cell.text())
                        || (CURRENCY_TITLE.matcher(cell.titleKey()).find() && cell.isSet());
        if (namesCurrency) {
            return options.priceFactor() == null
                    && !isShopCurrency(NumberParser.plain(cell.text()));
        }
        return NET.matcher(cell.textKey()).matches()
                || (GROSS_TITLE.matcher(cell.titleKey()).matches() && cell.isNo())
                || (NET.matcher(cell.titleKey()).matches()
                        && cell.textKey().matches("yes|y|true|oui|ja|예"));
    }

    /// Decimals count, too, because rounding would sell a wine of 22.99 euros for 23 won.
    private boolean isForeign(WrittenRow row, BigDecimal number) {
        var signs =
                Stream.concat(
                        matched(row.text(FIELD)).stream().flatMap(PriceColumn::signs),
                        Stream.of(NumberParser.plain(row.text("currency"))));
        return hasForeignTitle
                || signs.anyMatch(it -> !it.isEmpty() && !isShopCurrency(it))
                || (currency.digits() == 0 && !NumberParser.isWhole(number));
    }

    /// In a currency without decimals, `39,000` is never 39.
    private Optional<BigDecimal> number(String text, DecimalMark mark) {
        boolean hasDecimals = currency.digits() > 0 || options.priceFactor() != null;
        return matched(text)
                .flatMap(price ->
                        NumberReader.read(price.group(2), mark)
                                .filter(it ->
                                        hasDecimals || it.scale() < 3 || it.doubleValue() >= 1000)
                                .map(it -> price.group(3) == null ? it : it.movePointRight(4)));
    }

    /// Returns the prices that have only one reading, the lowest first. If most prices have two, as
    /// `8.125` does, the others say nothing about the column, and the result is empty.
    private List<BigDecimal> certainNumbers(List<String> cells) {
        var readings = cells.stream().map(this::readings).filter(it -> !it.isEmpty()).toList();
        var certain = readings.stream().filter(it -> it.size() == 1).map(List::getFirst).toList();
        return certain.size() * 2 < readings.size()
                ? List.of()
                : certain.stream().filter(it -> it.signum() > 0).sorted().toList();
    }

    private List<BigDecimal> readings(String text) {
        return Stream.of(DecimalMark.values())
                .flatMap(it -> number(text, it).stream())
                .distinct()
                .toList();
    }

    private Unit usualUnit() {
        return isOwnFormat ? Unit.MINOR : Unit.MAJOR;
    }

    /// Returns the price as the shop stores it: in minor units, converted, and with VAT.
    private BigDecimal gross(BigDecimal number, Unit chosen, Vat tax) {
        return number.movePointRight(chosen == Unit.MINOR ? 0 : currency.digits())
                .multiply(Objects.requireNonNullElse(options.priceFactor(), BigDecimal.ONE))
                .multiply(tax == Vat.EXCLUDED ? Objects.requireNonNull(vatFactor) : BigDecimal.ONE)
                .setScale(0, RoundingMode.HALF_UP);
    }

    private Optional<MatchResult> matched(String text) {
        return pricesRead.computeIfAbsent(text, PriceColumn::match);
    }

    private static Optional<MatchResult> match(String text) {
        var plain = NOTE.matcher(NumberParser.plain(text)).replaceFirst("");
        return Optional.of(PRICE.matcher(PricePer.withoutNote(plain)))
                .filter(Matcher::matches)
                .map(Matcher::toMatchResult);
    }

    private static Stream<String> signs(MatchResult price) {
        return Stream.of(price.group(1), price.group(4))
                .filter(Objects::nonNull)
                .map(it -> it.replace(".", ""));
    }

    private boolean isShopCurrency(String sign) {
        return sign.equalsIgnoreCase(code())
                || SIGNS.getOrDefault(code(), List.of()).contains(sign);
    }

    private String code() {
        return currency.currency().getCurrencyCode();
    }

    private enum Unit {
        MAJOR,
        MINOR
    }

    private enum Vat {
        INCLUDED,
        EXCLUDED
    }
}
