package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/// What an order has left of one wine after a part was cancelled or refunded. The quantity only
/// ever falls, and so does its sum with the units that are written off. An old message thus cannot
/// undo a newer one.
///
/// @param quantity units that the order still has
/// @param writtenOff units that it had to give up and that are not sold again, or not before they
///   have come back
/// @param packSize as in [PricedLine]
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ReducedLine(
        ProductId productId, int quantity, int writtenOff, @Nullable Integer packSize) {

    /// Creates a line of single bottles.
    public ReducedLine(ProductId productId, int quantity, int writtenOff) {
        this(productId, quantity, writtenOff, null);
    }

    /// Returns the bottles that the order still has.
    public Bottles bottles() {
        return new Units(quantity).toBottles(packSize);
    }
}
