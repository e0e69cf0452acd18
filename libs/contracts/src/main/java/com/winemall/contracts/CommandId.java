package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonValue;

/// Identifies a command and serves as its idempotency key. A retried command has the same ID, and
/// the reply echoes it.
public record CommandId(@JsonValue String value) {

    @Override
    public String toString() {
        return value;
    }
}
