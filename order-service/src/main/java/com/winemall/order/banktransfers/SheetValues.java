package com.winemall.order.banktransfers;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Reads amounts and dates as banks write them. Each method returns empty for a text that it cannot
/// read for certain.
///
/// @param shopCurrency the shop's currency, which a dollar sign resolves to if it is a dollar
///   currency
/// @param country the country that determines the order of day and month in dates
record SheetValues(Currency shopCurrency, String country) {

    private static final int LENGTH_MAX = 40;

    private static final Map<String, String> SYMBOLS =
            Map.of("€", "EUR", "euros", "EUR", "₩", "KRW", "원", "KRW", "£", "GBP", "¥", "JPY");
    private static final Pattern CURRENCY = Pattern.compile("[€₩원£¥$]|\\p{Upper}{3}");
    private static final Pattern CURRENCY_IN_TITLE =
            Pattern.compile("[€₩원£¥$]|euros|(?<=\\(|in |en )\\p{Upper}{3}");

    /// `S` and `H` are Soll and Haben.
    private static final Pattern SIGNED = Pattern.compile("([-+(]?)([\\d.,]+)([-+)SH]?|CR|DR)");

    /// Groups have three digits, so `1.234` and `1,234` are both more than a thousand.
    private static final Pattern NUMBER =
            Pattern.compile(
                    "(\\d+|[1-9]\\d{0,2}([.,])\\d{3}(?:\\2\\d{3})*)(?:(?!\\2)[.,](\\d{1,2}))?");

    /// Where a currency has three decimals, a last group of three digits is its fraction.
    private static final Pattern THREE_DECIMALS = Pattern.compile("([\\d.,]+)()[.,](\\d{3})");

    private static final Pattern DATE =
            Pattern.compile("(\\d{1,4})[-./년] ?(\\d{1,2})[-./월] ?(\\d{1,4})(?!\\d)");
    private static final Pattern COMPACT_DATE = Pattern.compile("(20\\d\\d)(\\d\\d)(\\d\\d)");
    private static final Pattern TIME = Pattern.compile("(?<!\\d)([01]?\\d|2[0-3]):([0-5]\\d)");

    /// Returns the minor units, which are 0 for the empty cell that a debit has among credits.
    OptionalLong amount(String cell, Currency currency) {
        var plain =
                CURRENCY.matcher(Normalizer.normalize(cell, Normalizer.Form.NFKC))
                        .replaceAll("")
                        .replaceAll("[\\s'’]", "")
                        .replaceAll("[−–]", "-");
        if (plain.isEmpty() || plain.equals("-")) {
            return OptionalLong.of(0);
        }
        var signed = SIGNED.matcher(plain);
        if (plain.length() > LENGTH_MAX || !signed.matches()) {
            return OptionalLong.empty();
        }
        var number = THREE_DECIMALS.matcher(signed.group(2));
        if (currency.getDefaultFractionDigits() != 3 || !number.matches()) {
            number = NUMBER.matcher(signed.group(2));
        }
        if (!number.matches()) {
            return OptionalLong.empty();
        }
        var fraction = number.group(3) == null ? "" : "." + number.group(3);
        var amount = new BigDecimal(number.group(1).replaceAll("[.,]", "") + fraction);
        boolean isDebit = (signed.group(1) + signed.group(3)).matches(".*([-(S]|DR).*");
        return BankStatement.minorUnits(isDebit ? amount.negate() : amount, currency);
    }

    /// Returns the symbol or the code in the cell of an amount, or an empty text.
    static String currencyIn(String amount) {
        return CURRENCY.matcher(Normalizer.normalize(amount, Normalizer.Form.NFKC))
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElse("");
    }

    Optional<Currency> currencyInTitle(String title) {
        return CURRENCY_IN_TITLE
                .matcher(title)
                .results()
                .flatMap(it -> currency(it.group()).stream())
                .findFirst();
    }

    /// @param name a symbol or a code
    Optional<Currency> currency(String name) {
        if (name.equals("$")) {
            return shopCurrency.getSymbol(Locale.US).endsWith("$")
                    ? Optional.of(shopCurrency)
                    : BankStatement.currency("USD");
        }
        return BankStatement.currency(SYMBOLS.getOrDefault(name, name));
    }

    Optional<LocalDate> date(String cell) {
        var parts = DATE.matcher(cell);
        if (!parts.lookingAt()) {
            parts = COMPACT_DATE.matcher(cell);
        }
        if (!parts.lookingAt()) {
            return Optional.empty();
        }
        var first = parts.group(1);
        var last = parts.group(3);
        boolean writesYearFirst = country.equals("KR") || country.equals("JP");
        if (first.length() == 4 || (writesYearFirst && last.length() <= 2)) {
            return date(first, parts.group(2), last);
        }
        return country.equals("US")
                ? date(last, first, parts.group(2))
                : date(last, parts.group(2), first);
    }

    private static Optional<LocalDate> date(String year, String month, String day) {
        if (year.length() != 2 && year.length() != 4) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    LocalDate.of(
                            Integer.parseInt(year.length() == 2 ? "20" + year : year),
                            Integer.parseInt(month),
                            Integer.parseInt(day)));
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    /// Seconds are left out, because Excel drops them when it saves a CSV file again.
    static Optional<LocalTime> time(String text) {
        return TIME.matcher(text)
                .results()
                .map(it ->
                        LocalTime.of(Integer.parseInt(it.group(1)), Integer.parseInt(it.group(2))))
                .findFirst();
    }
}
