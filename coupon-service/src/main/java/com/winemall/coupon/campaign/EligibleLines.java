package com.winemall.coupon.campaign;

import com.winemall.contracts.pricing.WineSelection;
import org.jspecify.annotations.Nullable;

/// The order lines to which a promo code applies.
///
/// @param wines null for all wines
/// @param fullPriceOnly whether lines that are already reduced or discounted are excluded
public record EligibleLines(@Nullable WineSelection wines, boolean fullPriceOnly) {

    public static final EligibleLines ALL = new EligibleLines(null, false);

    public boolean isLimited() {
        return wines != null || fullPriceOnly;
    }
}
