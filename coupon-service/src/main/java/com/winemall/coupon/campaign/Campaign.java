package com.winemall.coupon.campaign;

import com.winemall.contracts.CampaignId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A coupon campaign.
///
/// @param id the campaign ID
/// @param name the campaign name
/// @param discount the discount that a coupon gives
/// @param minimumSubtotal the minimum order subtotal, in minor units of the shop's currency
/// @param quantity the number of coupons issued so far
/// @param remaining the number of coupons that can be claimed immediately
/// @param waiting the number of customers on the waitlist
/// @param validFrom the start of the validity period; absent if valid immediately
/// @param validUntil the end of the validity period
/// @param createdAt the creation time
/// @param closedAt when staff ended the campaign early; otherwise absent
/// @param lotteryHash the hash of the lottery secret, which orders the claims made in the last
///   second before `validFrom`
@RecordBuilder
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
        @Nullable String lotteryHash)
        implements CampaignBuilder.With {

    /// The most coupons that can be issued at once.
    public static final int QUANTITY_MAX = 1_000_000;

    /// The most coupons that a campaign can have in total.
    public static final int TOTAL_MAX = 10_000_000;
}
