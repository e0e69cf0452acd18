package com.winemall.settings.sections;

import com.winemall.settings.delivery.VatRateChange;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The VAT included in all prices. An order has the rate of the day of its payment.
///
/// @param percent the VAT rate until the first of `changes`, as a percentage of the net price;
///   absent if not set
/// @param changes the rates with a start date, earliest first
public record Vat(
        @Setting(max = Vat.PERCENT_MAX, required = true, property = "winemall.shop.vat-percent")
                @Nullable BigDecimal percent,
        List<VatRateChange> changes)
        implements Section {

    public static final String PERCENT_MAX = "100";

    /// Creates a rate that does not change.
    public Vat(@Nullable BigDecimal percent) {
        this(percent, List.of());
    }

    /// Returns the rate on a day in the shop's time zone, or null if none is set.
    public @Nullable BigDecimal percentOn(LocalDate day) {
        return VatRateChange.percentOn(day, percent, changes);
    }
}
