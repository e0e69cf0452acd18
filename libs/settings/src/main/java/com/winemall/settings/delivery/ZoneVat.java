package com.winemall.settings.delivery;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The VAT included in prices for a delivery zone.
///
/// @param kind whether the zone uses the shop's rate, has its own rate or counts as an export
/// @param percent the VAT rate until the first of `changes`, as a percentage of the net price;
///   present only for `OWN_RATE`
/// @param changes the rates with a start date, earliest first; empty except for `OWN_RATE`
public record ZoneVat(Kind kind, @Nullable BigDecimal percent, List<VatRateChange> changes) {

    /// Creates a zone's VAT that does not change.
    public ZoneVat(Kind kind, @Nullable BigDecimal percent) {
        this(kind, percent, List.of());
    }

    /// Returns the zone's own rate on a day in the shop's time zone, or null if it has none.
    public @Nullable BigDecimal percentOn(LocalDate day) {
        return VatRateChange.percentOn(day, percent, changes);
    }

    public enum Kind {
        /// The rate of the section `Vat`. A zone that has it is saved without a `ZoneVat`.
        SHOP_RATE,
        OWN_RATE,
        /// Prices include no VAT where the zone lies outside the shop's [VatArea]. Inside it, the
        /// shop's rate applies.
        EXPORT
    }
}
