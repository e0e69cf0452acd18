package com.winemall.coupon.campaign;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.pricing.WineSelection;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A discount code that any customer can enter at checkout.
///
/// @param id the discount code ID
/// @param code the code, in upper case
/// @param discount the discount on an order's eligible lines, after automatic discounts
/// @param wines the wines to which the code applies; absent for all
/// @param fullPriceOnly true if the code excludes wines that are reduced, discounted automatically
///   or in a mixed case; otherwise absent
/// @param minimumSubtotal the minimum order subtotal at list prices, in minor units of the shop's
///   currency
/// @param usesMax the maximum number of orders with this code; absent if unlimited
/// @param usesPerCustomer the maximum number of orders with this code per mailbox, which then has
///   to be confirmed; absent if unlimited
/// @param validFrom the start of the validity period; absent if valid immediately
/// @param validUntil the end of the validity period; absent if valid until closed
/// @param closedAt when staff closed the code; otherwise absent
/// @param uses the number of orders that use the code, including those awaiting payment
record DiscountCodeView(
        CampaignId id,
        String code,
        Discount discount,
        @Nullable WineSelection wines,
        @Nullable Boolean fullPriceOnly,
        long minimumSubtotal,
        @Nullable Integer usesMax,
        @Nullable Integer usesPerCustomer,
        @Nullable Instant validFrom,
        @Nullable Instant validUntil,
        @Nullable Instant closedAt,
        long uses) {}
