package com.winemall.coupon.campaign;

import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.contracts.pricing.WineSelection;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A coupon's discount.
///
/// @param type whether the discount is a fixed amount or a percentage
/// @param value a whole percentage for `PERCENT` (10 means 10%). For `AMOUNT`, the amount in minor
///   units of the shop's currency
/// @param max the cap on a percentage discount, in minor units of the shop's currency
public record Discount(
        @NotNull Kind type, @NotNull @Min(1) Long value, @Min(1) @Nullable Long max) {

    public PromoCodeTerms on(EligibleLines lines) {
        var wines = Objects.requireNonNullElse(lines.wines(), WineSelection.ALL);
        return switch (type) {
            case AMOUNT -> new PromoCodeTerms(100, value, wines, lines.fullPriceOnly());
            case PERCENT ->
                    new PromoCodeTerms(Math.toIntExact(value), max, wines, lines.fullPriceOnly());
        };
    }

    /// Drops the cap of a fixed amount, on which it has no effect.
    Discount normalised() {
        return type == Kind.AMOUNT ? new Discount(type, value, null) : this;
    }

    public enum Kind {
        AMOUNT,
        PERCENT
    }
}
