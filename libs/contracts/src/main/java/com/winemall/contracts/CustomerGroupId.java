package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.UUID;

/// Identifies one of the merchant's groups of customers.
public record CustomerGroupId(@JsonValue UUID value) implements Id<CustomerGroupId> {

    @Override
    public String toString() {
        return value.toString();
    }
}
