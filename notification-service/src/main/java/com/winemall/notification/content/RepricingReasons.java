package com.winemall.notification.content;

import com.winemall.contracts.pricing.Repricing;
import org.jspecify.annotations.Nullable;

/// The variables of `repricing.html`: a [Repricing] without the amounts that are 0.
public record RepricingReasons(
        @Nullable Amount savingLost,
        @Nullable Amount promoCodeLost,
        @Nullable Amount deliveryAdded) {

    public static @Nullable RepricingReasons of(@Nullable Repricing repricing) {
        return repricing == null
                ? null
                : new RepricingReasons(
                        ifPositive(repricing.savingLost()),
                        ifPositive(repricing.promoCodeLost()),
                        ifPositive(repricing.deliveryAdded()));
    }

    private static @Nullable Amount ifPositive(long units) {
        return units > 0 ? new Amount(units) : null;
    }
}
