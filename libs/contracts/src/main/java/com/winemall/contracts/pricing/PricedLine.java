package com.winemall.contracts.pricing;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.Bottles;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Units;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An order line with the title and price that the wine had when its stock was reserved.
///
/// @param unitPrice the unit price in minor units
/// @param packSize the bottles in one unit; absent for single bottles, and 0 for goods
/// @param contents the wines of a mixed case; absent on other lines. Only messages for emails list
///   a case as one line, which has the ID and the name of the case, and the list price of its wines
/// @param caseName the mixed case that these units are a part of; absent on other lines
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record PricedLine(
        ProductId productId,
        LocalizedText title,
        long unitPrice,
        int quantity,
        @Nullable Integer packSize,
        @Nullable List<CaseWine> contents,
        @Nullable LocalizedText caseName)
        implements PricedLineBuilder.With {

    /// Creates the line of a wine.
    public PricedLine(
            ProductId productId,
            LocalizedText title,
            long unitPrice,
            int quantity,
            @Nullable Integer packSize) {
        this(productId, title, unitPrice, quantity, packSize, null, null);
    }

    /// Creates a line of single bottles.
    public PricedLine(ProductId productId, LocalizedText title, long unitPrice, int quantity) {
        this(productId, title, unitPrice, quantity, null);
    }

    /// Returns the price of all units before any discount, in minor units.
    public long amount() {
        return Math.multiplyExact(unitPrice, quantity);
    }

    public Bottles bottles() {
        return new Units(quantity).toBottles(packSize);
    }

    /// One wine of a mixed case.
    ///
    /// @param quantity its units in all cases of the line
    public record CaseWine(ProductId productId, LocalizedText title, int quantity) {}
}
