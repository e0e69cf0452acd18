package com.winemall.settings.language;

import com.winemall.settings.installation.InvalidSettingException;
import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.NumberFormat;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The shop's currency. All amounts are whole numbers of its minor unit, such as won or cents.
public record ShopCurrency(Currency currency) {

    /// `NumberFormat` is slow to create and not thread-safe, so each use clones one of these.
    private static final Map<Map.Entry<Currency, Locale>, NumberFormat> FORMATS =
            new ConcurrentHashMap<>();

    public ShopCurrency {
        if (currency.getDefaultFractionDigits() < 0) {
            throw new InvalidSettingException(
                    "winemall.shop.currency",
                    "has no minor unit",
                    "Set a currency that customers pay with, such as EUR");
        }
    }

    /// The decimals of the minor unit, by ISO 4217. Pages and emails show all of them. Browsers and
    /// payment providers have other numbers for some currencies, such as forint and króna.
    public int digits() {
        return currency.getDefaultFractionDigits();
    }

    /// Formats an amount in minor units for a locale.
    public String format(long amount, Locale language) {
        var shared =
                FORMATS.computeIfAbsent(Map.entry(currency, language), _ -> formatIn(language));
        return ((NumberFormat) shared.clone()).format(BigDecimal.valueOf(amount, digits()));
    }

    private NumberFormat formatIn(Locale language) {
        var key = "money." + currency.getCurrencyCode();
        var pattern = Messages.FORMATS.find(language, key);
        int digits = digits();
        var format =
                pattern == null || pattern.isEmpty()
                        ? NumberFormat.getCurrencyInstance(language)
                        : new DecimalFormat(pattern, DecimalFormatSymbols.getInstance(language));
        format.setCurrency(currency);
        format.setMinimumFractionDigits(digits);
        format.setMaximumFractionDigits(digits);
        return format;
    }
}
