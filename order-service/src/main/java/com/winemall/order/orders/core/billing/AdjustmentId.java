package com.winemall.order.orders.core.billing;

import com.fasterxml.jackson.annotation.JsonValue;
import com.winemall.contracts.Id;
import java.util.UUID;

public record AdjustmentId(@JsonValue UUID value) implements Id<AdjustmentId> {

    @Override
    public String toString() {
        return value.toString();
    }
}
