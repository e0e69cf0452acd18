package com.winemall.notification.content;

import com.winemall.contracts.pricing.Repricing;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The variables of `repricing.html`: a [Repricing] without the amounts that are 0.
///
/// @param savings the savings that `savingLost` comes from, as the order showed them
/// @param promoCodeDiscount the promo code's discount, as the order showed it
public record RepricingReasons(
        @Nullable Amount savingLost,
        @Nullable Amount promoCodeLost,
        @Nullable Amount deliveryAdded,
        @Nullable List<Discounted.Saving> savings,
        @Nullable Amount promoCodeDiscount) {

    public static @Nullable RepricingReasons of(@Nullable Repricing repricing) {
        if (repricing == null) {
            return null;
        }
        var savings = repricing.savings();
        return new RepricingReasons(
                ifPositive(repricing.savingLost()),
                ifPositive(repricing.promoCodeLost()),
                ifPositive(repricing.deliveryAdded()),
                savings == null
                        ? null
                        : savings.stream()
                                .map(it ->
                                        new Discounted.Saving(it.name(), new Amount(it.amount())))
                                .toList(),
                ifPositive(Objects.requireNonNullElse(repricing.promoCodeDiscount(), 0L)));
    }

    private static @Nullable Amount ifPositive(long units) {
        return units > 0 ? new Amount(units) : null;
    }
}
