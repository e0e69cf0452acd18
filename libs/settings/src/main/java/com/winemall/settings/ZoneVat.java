package com.winemall.settings;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// The VAT included in prices for a delivery zone.
///
/// @param kind whether the zone uses the shop's rate, has its own rate or counts as an export
/// @param percent the VAT rate, as a percentage of the net price; present only for `OWN_RATE`
public record ZoneVat(Kind kind, @Nullable BigDecimal percent) {

    public enum Kind {
        /// The rate of the section [Vat]. A zone that has it is saved without a `ZoneVat`.
        SHOP_RATE,
        OWN_RATE,
        /// The wine leaves the territory of the shop's VAT, so its price includes none.
        EXPORT
    }
}
