package com.winemall.starter.clients.api.coupon;

import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.pricing.PromoCodeProblem;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PostExchange;

/// Internal coupon-service API for the quote of an order that staff place.
public interface PromoCodeLookupApi {

    /// Decides the command as for the saga, but redeems nothing.
    @PostExchange("/lookups/promo-codes")
    PromoCodeOutcome dryRun(@RequestBody RedeemCoupon command);

    /// @param discount the discount in minor units; 0 if there is a problem
    record PromoCodeOutcome(long discount, @Nullable PromoCodeProblem problem) {}
}
