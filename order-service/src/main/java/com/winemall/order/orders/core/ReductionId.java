package com.winemall.order.orders.core;

import com.fasterxml.jackson.annotation.JsonValue;
import com.winemall.contracts.Id;
import java.util.UUID;

public record ReductionId(@JsonValue UUID value) implements Id<ReductionId> {

    @Override
    public String toString() {
        return value.toString();
    }
}
