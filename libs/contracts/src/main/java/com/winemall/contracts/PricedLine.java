package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/// An order line with the name and price that the wine had when its stock was reserved.
///
/// @param unitPrice in minor units
/// @param nameKo the Korean title; absent from services of the version before
/// @param packSize the bottles in one unit; absent for single bottles, and from services of the
///   version before
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PricedLine(
        ProductId productId,
        String name,
        long unitPrice,
        int quantity,
        @Nullable String nameKo,
        @Nullable Integer packSize)
        implements Titled {

    /// Of single bottles.
    public PricedLine(
            ProductId productId,
            String name,
            long unitPrice,
            int quantity,
            @Nullable String nameKo) {
        this(productId, name, unitPrice, quantity, nameKo, null);
    }

    /// Without a Korean title.
    public PricedLine(ProductId productId, String name, long unitPrice, int quantity) {
        this(productId, name, unitPrice, quantity, null);
    }

    public Bottles bottles() {
        return new Units(quantity).toBottles(packSize);
    }
}
