package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonValue;

/// What happens to the order if the wine is out of stock: it is cancelled, or becomes a backorder.
public enum WhenOutOfStock {
    CANCEL,
    BACKORDER;

    private static final String BACKORDER_ON_THE_WIRE = "RESERVE";

    /// Reads what [#toString] writes.
    ///
    /// @throws IllegalArgumentException for any other text
    public static WhenOutOfStock of(String text) {
        return text.equals(BACKORDER_ON_THE_WIRE) ? BACKORDER : valueOf(text);
    }

    /// Returns the name that the HTTP API, messages and tables have. Use it instead of `name()`.
    @JsonValue
    @Override
    public String toString() {
        return this == BACKORDER ? BACKORDER_ON_THE_WIRE : name();
    }
}
