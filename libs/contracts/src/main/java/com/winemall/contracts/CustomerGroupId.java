package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.UUID;

/// Identifies a customer group.
public record CustomerGroupId(@JsonValue UUID value) implements Id<CustomerGroupId> {

    @Override
    public String toString() {
        return value.toString();
    }
}
