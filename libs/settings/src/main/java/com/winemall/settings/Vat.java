package com.winemall.settings;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// The VAT included in all prices.
///
/// @param percent the VAT rate, as a percentage of the net price; absent if not set
public record Vat(
        @Setting(max = Vat.PERCENT_MAX, required = true, property = "winemall.shop.vat-percent")
                @Nullable BigDecimal percent)
        implements Section {

    public static final String PERCENT_MAX = "100";
}
