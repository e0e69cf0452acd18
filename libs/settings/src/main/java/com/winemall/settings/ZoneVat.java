package com.winemall.settings;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// The VAT that the prices include in a [DeliveryZone] (ADR 104).
///
/// @param percent of the net price; present only for [Kind#OWN_RATE]
public record ZoneVat(Kind kind, @Nullable BigDecimal percent) {

    public enum Kind {
        /// The rate of the section [Vat]. A zone that has it is saved without a `ZoneVat`.
        SHOP_RATE,
        OWN_RATE,
        /// The wine leaves the territory of the shop's VAT, so its price includes none.
        EXPORT
    }
}
