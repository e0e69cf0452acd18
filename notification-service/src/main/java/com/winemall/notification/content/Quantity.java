package com.winemall.notification.content;

import com.winemall.contracts.Units;
import org.jspecify.annotations.Nullable;

/// Units of a wine, which an email writes as "2 bottles" or as "2 cases of 6 bottles".
///
/// @param packSize the bottles in one unit; null for single bottles, and 0 for goods
public record Quantity(Units units, @Nullable Integer packSize) {

    static @Nullable Quantity ofBottles(@Nullable Integer count) {
        return count == null ? null : new Quantity(new Units(count), null);
    }
}
