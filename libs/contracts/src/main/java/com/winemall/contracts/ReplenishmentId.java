package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.UUID;

/// Identifies a request to the supplier.
public record ReplenishmentId(@JsonValue UUID value) implements Id<ReplenishmentId> {

    @Override
    public String toString() {
        return value.toString();
    }
}
