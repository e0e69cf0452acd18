package com.winemall.coupon.campaign;

import com.winemall.contracts.CampaignId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A campaign, as all visitors see it.
///
/// @param minimumSubtotal in minor units
/// @param quantity coupons issued so far
/// @param remaining coupons that a new customer could get at once
/// @param waiting customers on the waitlist
/// @param closedAt when an operator ended it, if one did
/// @param lotteryHash of the secret that orders the claims of the last second before `validFrom`
public record Campaign(
        CampaignId id,
        String name,
        Discount discount,
        long minimumSubtotal,
        int quantity,
        long remaining,
        long waiting,
        @Nullable Instant validFrom,
        Instant validUntil,
        Instant createdAt,
        @Nullable Instant closedAt,
        @Nullable String lotteryHash) {

    /// The most coupons that can be issued at once.
    public static final int QUANTITY_MAX = 1_000_000;

    /// The most coupons that a campaign can have in total.
    public static final int TOTAL_MAX = 10_000_000;

    Campaign withLotteryHash(String hash) {
        return new Campaign(
                id,
                name,
                discount,
                minimumSubtotal,
                quantity,
                remaining,
                waiting,
                validFrom,
                validUntil,
                createdAt,
                closedAt,
                hash);
    }
}
