package com.winemall.contracts.pricing;

import com.fasterxml.jackson.annotation.JsonValue;

/// The code of a user's own coupon, or a discount code that any customer can use.
public record PromoCode(@JsonValue String value) {

    @Override
    public String toString() {
        return value;
    }
}
