package com.winemall.order.sales.web;

import com.winemall.contracts.ProductId;
import jakarta.validation.constraints.Min;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A request to enter a sale.
///
/// @param items the requested wines; use instead of `quantity`
/// @param quantity the units of the sale's first wine; defaults to 1
/// @param acceptsFewer true to accept fewer units if not enough remain
public record NewEntry(
        @Nullable List<@Nullable NewEntryItem> items,
        @Nullable @Min(1) Integer quantity,
        @Nullable Boolean acceptsFewer) {

    /// A wine requested in a sale entry.
    ///
    /// @param productId the product ID
    /// @param quantity the number of units; 0 is equivalent to omitting the wine
    public record NewEntryItem(ProductId productId, Integer quantity) {}
}
