package com.winemall.settings;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// The tax that all prices include.
///
/// @param percent of the net price; null if the merchant has not named a rate
public record Vat(
        @Setting(max = Vat.PERCENT_MAX, required = true, property = "winemall.shop.vat-percent")
                @Nullable BigDecimal percent)
        implements Section {

    public static final String PERCENT_MAX = "100";
}
