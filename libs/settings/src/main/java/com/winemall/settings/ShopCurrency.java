package com.winemall.settings;

import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.NumberFormat;
import java.util.Currency;
import java.util.Locale;

/// What customers pay with. All amounts are whole numbers of its minor unit, such as won or cents.
public record ShopCurrency(Currency currency) {

    public ShopCurrency {
        if (currency.getDefaultFractionDigits() < 0) {
            throw new InvalidSetting(
                    "winemall.shop.currency",
                    "has no minor unit",
                    "Set a currency that customers pay with, such as EUR");
        }
    }

    /// The decimals of the minor unit, by ISO 4217. Pages and mails show all of them. Browsers and
    /// payment providers have other numbers for some currencies, such as forint and króna.
    public int digits() {
        return currency.getDefaultFractionDigits();
    }

    /// An amount as customers of a language read it.
    public String format(long amount, Locale language) {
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
        return format.format(BigDecimal.valueOf(amount, digits));
    }
}
