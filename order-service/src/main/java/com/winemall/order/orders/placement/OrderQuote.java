package com.winemall.order.orders.placement;

import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.contracts.pricing.PromoCodeProblem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an order would cost if it were placed now.
///
/// @param subtotal the sum of the list prices, in minor units of the shop's currency
/// @param savings the saving of each automatic discount and mixed case
/// @param promoCodeDiscount what the promo code takes off, in minor units of the shop's currency
/// @param promoCodeProblem why the order would be rejected for its promo code
/// @param deliveryCost the delivery cost, in minor units of the shop's currency
/// @param total the order total, in minor units of the shop's currency
record OrderQuote(
        long subtotal,
        List<NamedSaving> savings,
        long promoCodeDiscount,
        @Nullable PromoCodeProblem promoCodeProblem,
        long deliveryCost,
        long total) {}
