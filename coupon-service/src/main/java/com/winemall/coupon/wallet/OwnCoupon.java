package com.winemall.coupon.wallet;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.coupon.campaign.Discount;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A coupon owned by the current customer.
///
/// @param code the code to send as an order's `promoCode`
/// @param campaignId the campaign ID
/// @param discount the discount that a coupon gives
/// @param minimumSubtotal the minimum order subtotal, in minor units of the shop's currency
/// @param used whether an order uses the coupon; an order that ends unpaid releases it
/// @param usedByOrder the ID of the order that uses the coupon, if any
/// @param validFrom the start of the validity period; absent if valid immediately
/// @param validUntil the end of the validity period
/// @param terms what a price quote needs to know about the coupon
/// @param revoked whether staff have revoked the coupon, which ended its validity period
record OwnCoupon(
        PromoCode code,
        CampaignId campaignId,
        Discount discount,
        long minimumSubtotal,
        boolean used,
        @Nullable OrderId usedByOrder,
        @Nullable Instant validFrom,
        Instant validUntil,
        PromoCodeTerms terms,
        boolean revoked) {}
