package com.winemall.order.orders.core.fulfilment;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.UUID;

public record StoreId(@JsonValue UUID value) {

    @Override
    public String toString() {
        return value.toString();
    }
}
