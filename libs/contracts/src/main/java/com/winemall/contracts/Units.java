package com.winemall.contracts;

import org.jspecify.annotations.Nullable;

/// A number of what is counted and sold: single bottles, or cases. Prices, stock and the limits of
/// sales are about units. Messages and the HTTP API carry the plain number, as `quantity`.
public record Units(int count) {

    /// Returns the bottles in these units.
    ///
    /// @param packSize the bottles in one unit; null for single bottles
    public Bottles toBottles(@Nullable Integer packSize) {
        return new Bottles(Math.multiplyExact(count, packSize == null ? 1 : packSize));
    }
}
