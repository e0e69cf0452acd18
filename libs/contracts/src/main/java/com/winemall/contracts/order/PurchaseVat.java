package com.winemall.contracts.order;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/// The VAT included in a purchase total.
///
/// @param percent the VAT rate, as a percentage of the net price
/// @param amount the VAT amount in minor units
/// @param export true if the purchase is free of VAT because it is exported; otherwise absent
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PurchaseVat(BigDecimal percent, long amount, @Nullable Boolean export) {

    /// Creates the tax of a purchase that is not exported.
    public PurchaseVat(BigDecimal percent, long amount) {
        this(percent, amount, null);
    }

    /// Returns the VAT that a gross amount includes.
    ///
    /// @param percent the VAT rate, as a percentage of the net price; null counts as 0
    public static long includedIn(long gross, @Nullable BigDecimal percent) {
        return percent == null
                ? 0
                : BigDecimal.valueOf(gross)
                        .multiply(percent)
                        .divide(BigDecimal.valueOf(100).add(percent), 0, RoundingMode.HALF_UP)
                        .longValueExact();
    }
}
