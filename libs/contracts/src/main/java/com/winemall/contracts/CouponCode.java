package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonValue;

/// A coupon code. Only the member who received the coupon can use it.
public record CouponCode(@JsonValue String value) {

    @Override
    public String toString() {
        return value;
    }
}
