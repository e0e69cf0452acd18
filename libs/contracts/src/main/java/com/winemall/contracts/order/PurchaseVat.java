package com.winemall.contracts.order;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigDecimal;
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
}
