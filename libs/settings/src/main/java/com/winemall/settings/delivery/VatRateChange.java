package com.winemall.settings.delivery;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A VAT rate with a start date.
///
/// @param from the first day on which payments have this rate, in the shop's time zone
/// @param percent the VAT rate, as a percentage of the net price
public record VatRateChange(LocalDate from, BigDecimal percent) {

    /// @param initial the rate before the first change
    /// @param changes the changes, earliest first
    public static @Nullable BigDecimal percentOn(
            LocalDate day, @Nullable BigDecimal initial, List<VatRateChange> changes) {
        for (var change : changes.reversed()) {
            if (!day.isBefore(change.from())) {
                return change.percent();
            }
        }
        return initial;
    }
}
