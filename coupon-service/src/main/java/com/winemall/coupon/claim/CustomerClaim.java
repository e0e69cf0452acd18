package com.winemall.coupon.claim;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A customer's coupon or waitlist entry, as shown to staff.
///
/// @param campaignId the campaign ID
/// @param name the campaign name
/// @param validUntil the end of the validity period
/// @param position the waitlist position; absent if the customer has the coupon
/// @param orderId the ID of the order that uses the coupon, if any
/// @param revoked whether staff have revoked the campaign's coupons
record CustomerClaim(
        UUID campaignId,
        String name,
        Instant validUntil,
        @Nullable Integer position,
        @Nullable UUID orderId,
        boolean revoked) {}
