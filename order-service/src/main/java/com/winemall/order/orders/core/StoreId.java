package com.winemall.order.orders.core;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.UUID;

public record StoreId(@JsonValue UUID value) {

    /// Used by Spring to read settings.
    public static StoreId valueOf(String text) {
        return new StoreId(UUID.fromString(text));
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
