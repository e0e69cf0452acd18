package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.UUID;

/// Identifies a user. Not an email address, because those change.
public record CustomerId(@JsonValue UUID value) implements Id<CustomerId> {

    @Override
    public String toString() {
        return value.toString();
    }
}
