package com.winemall.coupon;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.pricing.PromoCode;

/// The saga's commands, for tests of redemptions.
public final class Commands {

    private Commands() {}

    /// Redeems a code for an order of one line at full price.
    public static RedeemCoupon redeem(
            OrderId order, CustomerId customer, PromoCode code, long subtotal) {
        return new RedeemCoupon(
                new CommandId(order + "/redeem"),
                order,
                customer,
                null,
                code,
                subtotal,
                Lines.costing(subtotal));
    }
}
