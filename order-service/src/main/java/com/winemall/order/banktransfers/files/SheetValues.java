package com.winemall.order.banktransfers.files;

import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.cells.DecimalMark;
import com.winemall.spreadsheets.cells.NumberReader;
import java.text.Normalizer;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Reads the signs and currencies that banks write around an amount. Each method returns empty for
/// a text that it cannot read for certain.
///
/// @param shopCurrency the shop's currency, which a dollar sign resolves to if it is a dollar
///   currency
record SheetValues(Currency shopCurrency) {

    private static final Map<String, String> SYMBOLS =
            Map.of("€", "EUR", "euros", "EUR", "₩", "KRW", "원", "KRW", "£", "GBP", "¥", "JPY");
    private static final Pattern CURRENCY = Pattern.compile("[€₩원£¥$]|\\p{Upper}{3}");
    private static final Pattern CURRENCY_IN_TITLE =
            Pattern.compile("[€₩원£¥$]|euros|(?<=\\(|in |en )\\p{Upper}{3}");

    /// `S` and `H` are Soll and Haben.
    private static final Pattern SIGNED = Pattern.compile("([-+(]?)([\\d.,]+)([-+)SH]?|CR|DR)");

    /// A workbook's number 1.234 has three decimals, while the same text is more than a thousand.
    OptionalLong amount(MappedFile.Row row, String field, Currency currency) {
        return row.isNumeric(field)
                ? NumberReader.read(row.get(field), DecimalMark.POINT)
                        .map(it -> BankStatement.minorUnits(it, currency))
                        .orElse(OptionalLong.empty())
                : amount(row.get(field), currency);
    }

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
        if (!signed.matches()) {
            return OptionalLong.empty();
        }
        boolean isDebit = (signed.group(1) + signed.group(3)).matches(".*([-(S]|DR).*");
        // Banks also write 39000.00 for a currency without decimals.
        return NumberReader.read(signed.group(2), Math.max(2, currency.getDefaultFractionDigits()))
                .map(it -> BankStatement.minorUnits(isDebit ? it.negate() : it, currency))
                .orElse(OptionalLong.empty());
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
}
