package com.winemall.coupon.wallet;

import com.winemall.starter.web.Caller;
import com.winemall.starter.web.Paging;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// A customer's coupons, with the orders that use them.
@RestController
class OwnCouponController {

    private final OwnCouponRepository coupons;

    OwnCouponController(OwnCouponRepository coupons) {
        this.coupons = coupons;
    }

    /// Newest first, including used and expired ones.
    @Operation(
            summary = "List your coupons",
            description = "To redeem a coupon, send its code as an order's `promoCode`.")
    @RolesAllowed("CUSTOMER")
    @GetMapping("/api/coupons")
    Wallet list(Caller caller, @Valid Paging paging) {
        var page = coupons.page(caller.id(), paging);
        return new Wallet(page.content(), page.page(), coupons.waitlistsOf(caller.id()));
    }
}
