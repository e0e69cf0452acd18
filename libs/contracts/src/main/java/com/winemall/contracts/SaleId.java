package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.UUID;

/// Identifies a sale, which is a release, an allocation or a ballot.
public record SaleId(@JsonValue UUID value) implements Id<SaleId> {

    @Override
    public String toString() {
        return value.toString();
    }
}
