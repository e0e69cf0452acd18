package com.winemall.coupon.wallet;

import com.winemall.contracts.CampaignId;
import com.winemall.starter.web.PageOf;
import java.util.List;

/// One page of the current customer's coupons, and the campaigns in which the customer waits for
/// one.
///
/// @param content the coupons on this page
/// @param page the pagination details
/// @param waitlists all places on waitlists, newest first; the same on each page
record Wallet(List<OwnCoupon> content, PageOf.Page page, List<CouponWaitlistPlace> waitlists) {

    /// A customer's place on the waitlist of a campaign.
    ///
    /// @param campaignId the campaign ID
    /// @param name the campaign name
    /// @param position the position on the waitlist, starting at 1
    record CouponWaitlistPlace(CampaignId campaignId, String name, long position) {}
}
