package com.winemall.contracts;

/// Why a promo code was rejected.
public enum PromoCodeProblem {
    UNKNOWN,
    NOT_OWNER,
    USED,
    EXPIRED,
    NOT_YET_VALID,
    BELOW_MINIMUM,
    /// The code has a limit per customer, and the email address is unconfirmed.
    EMAIL_NOT_CONFIRMED
}
