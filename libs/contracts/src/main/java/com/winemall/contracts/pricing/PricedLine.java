package com.winemall.contracts.pricing;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.Bottles;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Units;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// An order line with the title and price that the wine had when its stock was reserved.
///
/// @param unitPrice the unit price in minor units
/// @param packSize the bottles in one unit; absent for single bottles, and 0 for goods
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record PricedLine(
        ProductId productId,
        LocalizedText title,
        long unitPrice,
        int quantity,
        @Nullable Integer packSize)
        implements PricedLineBuilder.With {

    /// Creates a line of single bottles.
    public PricedLine(ProductId productId, LocalizedText title, long unitPrice, int quantity) {
        this(productId, title, unitPrice, quantity, null);
    }

    public Bottles bottles() {
        return new Units(quantity).toBottles(packSize);
    }
}
