package com.winemall.notification.content;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.Units;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A line of an order.
///
/// @param packSize the bottles in one unit; absent for single bottles, and 0 for goods
/// @param contents the wines of a line that is a mixed case
/// @param caseName the mixed case that these units are a part of
@JsonInclude(NON_NULL)
public record Line(
        LocalizedText title,
        Amount unitPrice,
        int quantity,
        @Nullable Integer packSize,
        @Nullable List<CaseWine> contents,
        @Nullable LocalizedText caseName) {

    /// Creates a line of singles.
    public Line(LocalizedText title, Amount unitPrice, int quantity, @Nullable Integer packSize) {
        this(title, unitPrice, quantity, packSize, null, null);
    }

    public Quantity units() {
        return new Quantity(new Units(quantity), packSize);
    }

    public Amount amount() {
        return unitPrice.times(quantity);
    }

    /// @param quantity its units in all cases of the line
    public record CaseWine(LocalizedText title, int quantity) {}
}
