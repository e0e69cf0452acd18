package com.winemall.contracts.order;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// The tax that the total of a purchase includes.
///
/// @param percent of the net price
/// @param amount in minor units
/// @param export true if the purchase is free of VAT because it is exported; else absent
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PurchaseVat(BigDecimal percent, long amount, @Nullable Boolean export) {

    /// Creates the tax of a purchase that is not exported.
    public PurchaseVat(BigDecimal percent, long amount) {
        this(percent, amount, null);
    }
}
