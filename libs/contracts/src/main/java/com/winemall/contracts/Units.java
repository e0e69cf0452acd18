package com.winemall.contracts;

import org.jspecify.annotations.Nullable;

/// A quantity of sales units: single bottles or cases. Prices, stock and purchase limits are
/// expressed in units. Messages and the HTTP API carry the plain number, as `quantity`.
public record Units(int count) {

    /// Returns the bottles in these units.
    ///
    /// @param packSize the bottles in one unit; null for single bottles, and 0 for goods
    public Bottles toBottles(@Nullable Integer packSize) {
        return new Bottles(Math.multiplyExact(count, packSize == null ? 1 : packSize));
    }
}
