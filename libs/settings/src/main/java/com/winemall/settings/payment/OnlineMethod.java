package com.winemall.settings.payment;

import org.jspecify.annotations.Nullable;

/// A payment method that Stripe can offer. Each one has a result within minutes, and needs no more
/// than a redirect.
public enum OnlineMethod {
    /// Includes the wallets Apple Pay, Google Pay and Link.
    CARD(false, null),
    PAYPAL(false, null),
    KLARNA(false, null),
    IDEAL(true, "EUR"),
    BANCONTACT(true, "EUR"),
    EPS(true, "EUR"),
    TWINT(true, "CHF");

    private final boolean isImmediate;
    private final @Nullable String onlyCurrency;

    OnlineMethod(boolean isImmediate, @Nullable String onlyCurrency) {
        this.isImmediate = isImmediate;
        this.onlyCurrency = onlyCurrency;
    }

    /// Returns whether the money moves as soon as the customer approves, with no separate capture.
    public boolean isImmediate() {
        return isImmediate;
    }

    public boolean supports(String currency) {
        return onlyCurrency == null || onlyCurrency.equals(currency);
    }
}
