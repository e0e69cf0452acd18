package com.winemall.coupon.claim;

import com.winemall.contracts.CustomerId;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// For staff: the coupons that a customer has or waits for, without their codes.
@RestController
class CustomerClaimsController {

    private static final int CLAIMS_MAX = 20;

    private final CouponRepository coupons;

    CustomerClaimsController(CouponRepository coupons) {
        this.coupons = coupons;
    }

    /// @param id the customer ID
    /// @param all true to return all claims, for a data export
    @Operation(
            summary = "List a customer's coupon claims",
            description =
                    """
                    Returns the 20 most recent coupons and waitlist entries, without coupon codes.
                    """)
    @RolesAllowed("SUPPORT")
    @GetMapping("/api/customers/{id}/claims")
    List<CustomerClaim> list(
            @PathVariable UUID id, @RequestParam(defaultValue = "false") boolean all) {
        return coupons.newestClaims(new CustomerId(id), all ? Integer.MAX_VALUE : CLAIMS_MAX);
    }
}
