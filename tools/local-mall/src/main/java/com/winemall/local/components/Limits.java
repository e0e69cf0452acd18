package com.winemall.local.components;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;

/// Which of a real shop's limits the mall keeps.
public enum Limits {

    /// Lifts the gateway's and the discount codes' limits per IP address, because all customers of
    /// a trial have the same one.
    LOCAL("local,shared-address"),

    /// Also lifts the limits per customer, so that a few customers can order for thousands.
    WIDE("local,wide-limits"),

    PRODUCTION("local");

    /// The services that have these profiles.
    public static final List<String> SERVICES =
            List.of("order-service", "coupon-service", "notification-service", "gateway");

    /// The services' Spring profiles.
    final String profiles;

    Limits(String profiles) {
        this.profiles = profiles;
    }

    @JsonValue
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
