package com.winemall.coupon.redemption;

import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.reply.CouponReply.CouponRedeemed;
import com.winemall.contracts.reply.CouponReply.CouponRejected;
import com.winemall.starter.clients.api.coupon.PromoCodeLookupApi;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import org.springframework.web.bind.annotation.RestController;

/// Tells order-service what a promo code takes off an order. The path has no route from outside.
@RestController
class PromoCodeLookupController implements PromoCodeLookupApi {

    private final CouponCommandHandler commands;

    PromoCodeLookupController(CouponCommandHandler commands) {
        this.commands = commands;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public PromoCodeOutcome dryRun(RedeemCoupon command) {
        var reply = commands.dryRun(command);
        return reply instanceof CouponRejected rejected
                ? new PromoCodeOutcome(0, rejected.problem())
                : new PromoCodeOutcome(((CouponRedeemed) reply).discount(), null);
    }
}
