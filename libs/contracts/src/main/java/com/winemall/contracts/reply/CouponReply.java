package com.winemall.contracts.reply;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.pricing.PromoCodeTerms;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The reply to a command about an order's coupon.
public sealed interface CouponReply extends SagaReply {

    /// The customer could use the coupon now. It is not redeemed.
    record CouponChecked(CommandId commandId, OrderId orderId) implements CouponReply {}

    /// The coupon is redeemed for the order.
    ///
    /// @param discount the discount in minor units, at most the subtotal
    /// @param minimumSubtotal the coupon's minimum subtotal, in minor units; absent if it has none
    /// @param eligibleProductIds the wines that the discount is for; absent for all
    /// @param terms the terms that gave the discount; absent if they were not recorded
    record CouponRedeemed(
            CommandId commandId,
            OrderId orderId,
            long discount,
            @Nullable Long minimumSubtotal,
            @Nullable List<ProductId> eligibleProductIds,
            @Nullable PromoCodeTerms terms)
            implements CouponReply {}

    /// The coupon cannot be used for the order.
    record CouponRejected(CommandId commandId, OrderId orderId, PromoCodeProblem problem)
            implements CouponReply {}

    /// The order no longer uses a coupon. A late `RedeemCoupon` for it will be rejected.
    record CouponReturned(CommandId commandId, OrderId orderId) implements CouponReply {}
}
