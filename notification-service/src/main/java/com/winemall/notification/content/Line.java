package com.winemall.notification.content;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.Units;
import org.jspecify.annotations.Nullable;

/// A line of an order.
///
/// @param packSize the bottles in one unit; absent for single bottles, and 0 for goods
@JsonInclude(NON_NULL)
public record Line(
        LocalizedText title, Amount unitPrice, int quantity, @Nullable Integer packSize) {

    public Quantity units() {
        return new Quantity(new Units(quantity), packSize);
    }

    public Amount amount() {
        return unitPrice.times(quantity);
    }
}
