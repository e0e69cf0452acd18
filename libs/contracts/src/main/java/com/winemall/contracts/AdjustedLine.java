package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/// The remaining quantity of one wine after a partial cancellation or refund. Neither the quantity
/// nor its sum with the written-off units ever increases, so a stale message cannot undo a newer
/// one.
///
/// @param quantity the units that the order still has
/// @param writtenOff the removed units that are not restocked, or not until they are returned
/// @param packSize the bottles in one unit; absent for single bottles, and 0 for goods
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AdjustedLine(
        ProductId productId, int quantity, int writtenOff, @Nullable Integer packSize) {

    /// Creates a line of single bottles.
    public AdjustedLine(ProductId productId, int quantity, int writtenOff) {
        this(productId, quantity, writtenOff, null);
    }

    /// Returns the bottles that the order still has.
    public Bottles bottles() {
        return new Units(quantity).toBottles(packSize);
    }
}
