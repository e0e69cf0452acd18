package com.winemall.contracts.pricing;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.ProductId;
import org.jspecify.annotations.Nullable;

/// How a redeemed promo code discounts a basket that meets its minimum. coupon-service applies the
/// terms to the order, and order-service to what the customer keeps of it.
///
/// @param percent the discount, from 1 to 100. A fixed amount is 100 % with a cap
/// @param max the cap on the discount, in minor units; absent if there is none
/// @param wines the wines that the code is for
/// @param fullPriceOnly whether lines that are already reduced or discounted are excluded
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PromoCodeTerms(
        int percent, @Nullable Long max, WineSelection wines, boolean fullPriceOnly) {

    /// @param type the wine's type; null if it is unknown
    public boolean appliesTo(ProductId wine, @Nullable String type, boolean isFullPrice) {
        return (isFullPrice || !fullPriceOnly) && wines.includes(wine, type);
    }

    /// @param amount the price of the lines that the code applies to, in minor units
    /// @return from 0 to the amount, rounded down
    public long discountOn(long amount) {
        if (amount < 0) {
            throw new IllegalArgumentException("negative amount: " + amount);
        }
        // amount * percent / 100 could overflow.
        long share = amount / 100 * percent + amount % 100 * percent / 100;
        return max == null ? share : Math.min(max, share);
    }

    /// Returns a code's discount, or the whole price of the wines if the remainder would be below
    /// the payment provider's minimum charge. The delivery cost is never waived.
    ///
    /// @param wines the price of all lines after their savings, in minor units
    public static long withSmallRemainder(
            long discount, long wines, long deliveryCost, long chargeMin) {
        return wines - discount + deliveryCost < chargeMin ? wines : Math.min(discount, wines);
    }
}
