package com.winemall.audit.order;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.starter.clients.ReadTimeout;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.PostExchange;

/// Internal coupon-service API for order repairs.
@ReadTimeout(seconds = 45)
public interface CouponRepairApi {

    @GetExchange("/repairs/redemptions/{id}")
    OrderTrace trace(@PathVariable UUID id);

    /// Stores a redemption that was lost. The coupon need not be valid any more.
    ///
    /// @param preview whether this is a dry run
    /// @return false if the order has a redemption, or the coupon is unknown or has no use left
    @PostExchange("/repairs/redemptions/{id}")
    boolean redeem(
            @PathVariable UUID id, @RequestBody LostRedemption body, @RequestParam boolean preview);

    /// @param discount the discount in minor units
    /// @param mailboxHash the keyed hash of the customer's mailbox; null if it was unconfirmed
    record LostRedemption(
            PromoCode promoCode,
            long discount,
            CustomerId customerId,
            @Nullable String mailboxHash) {}
}
