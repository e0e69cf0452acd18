package com.winemall.contracts.pricing;

/// Why a promo code was rejected.
public enum PromoCodeProblem {
    UNKNOWN,
    NOT_OWNER,
    USED,
    EXPIRED,
    NOT_YET_VALID,
    BELOW_MINIMUM,
    /// The code has a limit per customer, and the email address is unconfirmed.
    EMAIL_NOT_CONFIRMED,
    /// The code is limited to some wines or to full-price lines, and the order has none of them.
    NO_ELIGIBLE_WINE
}
