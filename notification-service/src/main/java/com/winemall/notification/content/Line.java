package com.winemall.notification.content;

import com.winemall.contracts.Titled;
import com.winemall.contracts.Units;
import org.jspecify.annotations.Nullable;

/// A line of an order.
///
/// @param packSize the bottles in one unit; absent for single bottles
public record Line(
        String name,
        Amount unitPrice,
        int quantity,
        @Nullable String nameKo,
        @Nullable Integer packSize)
        implements Titled {

    public Quantity units() {
        return new Quantity(new Units(quantity), packSize);
    }

    public Amount amount() {
        return unitPrice.times(quantity);
    }
}
