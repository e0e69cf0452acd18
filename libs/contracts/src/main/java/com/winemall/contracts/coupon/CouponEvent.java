package com.winemall.contracts.coupon;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.pricing.PromoCode;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// An event about a user's coupon claim, published by coupon-service.
public sealed interface CouponEvent extends Message {

    CampaignId campaignId();

    CustomerId customerId();

    /// The claim's version after this event. Consumers ignore events that are not newer.
    long version();

    @Override
    default String key() {
        return customerId().toString();
    }

    /// A user received a coupon, at once or after waiting on the waitlist.
    record CouponAssigned(
            CampaignId campaignId,
            CustomerId customerId,
            long version,
            PromoCode couponCode,
            String campaignName,
            boolean fromWaitlist,
            Instant validUntil,
            Instant at)
            implements CouponEvent {}

    /// A user is on the waitlist for a coupon.
    ///
    /// @param position the 1-based waitlist position
    /// @param campaignName the campaign name; present only when the user has just joined, not when
    ///   the waitlist has moved
    record CouponWaitlisted(
            CampaignId campaignId,
            CustomerId customerId,
            long version,
            long position,
            @Nullable String campaignName,
            Instant at)
            implements CouponEvent {}

    /// A user has left the waitlist without a coupon.
    ///
    /// @param closed whether the campaign ended; otherwise the user left
    record CouponWaitlistLeft(
            CampaignId campaignId,
            CustomerId customerId,
            long version,
            String campaignName,
            boolean closed,
            Instant at)
            implements CouponEvent {}

    /// Staff have revoked a user's coupon. No later event about the claim follows.
    record CouponRevoked(
            CampaignId campaignId,
            CustomerId customerId,
            long version,
            String campaignName,
            Instant at)
            implements CouponEvent {}
}
