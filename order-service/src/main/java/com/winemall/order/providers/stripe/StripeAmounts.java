package com.winemall.order.providers.stripe;

import com.winemall.settings.installation.InvalidSettingException;
import java.math.BigDecimal;
import java.util.Currency;
import java.util.Locale;
import java.util.Set;

/// Converts between minor units by ISO 4217 and Stripe's amounts, by [its list of
/// currencies](https://docs.stripe.com/currencies) of September 2026.
final class StripeAmounts {

    /// The currencies whose amounts have no decimals at Stripe. Stripe's list also has UGX, but
    /// Stripe expects it with two decimals that are 0, like ISK. HUF and TWD are whole numbers only
    /// in payouts.
    private static final Set<String> ZERO_DECIMAL =
            Set.of(
                    "BIF", "CLP", "DJF", "GNF", "JPY", "KMF", "KRW", "MGA", "PYG", "RWF", "VND",
                    "VUV", "XAF", "XOF", "XPF");

    private StripeAmounts() {}

    /// @throws InvalidSettingException if the currency has a smaller unit than Stripe can charge,
    ///   as MGA and the currencies with three decimals do
    static void requireChargeable(String currency) {
        if (!isChargeable(currency)) {
            throw new InvalidSettingException(
                    "winemall.shop.currency",
                    "has a smaller unit than Stripe can charge",
                    "Sell in another currency, or by another payment provider");
        }
    }

    static boolean isChargeable(String currency) {
        return extraDigits(currency) >= 0;
    }

    static long toStripe(long minorUnits, String currency) {
        return BigDecimal.valueOf(minorUnits)
                .movePointRight(extraDigits(currency))
                .longValueExact();
    }

    static long fromStripe(long amount, String currency) {
        return BigDecimal.valueOf(amount).movePointLeft(extraDigits(currency)).longValue();
    }

    private static int extraDigits(String currency) {
        var code = currency.toUpperCase(Locale.ROOT);
        return (ZERO_DECIMAL.contains(code) ? 0 : 2)
                - Currency.getInstance(code).getDefaultFractionDigits();
    }
}
