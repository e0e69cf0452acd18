package com.winemall.coupon.claim;

import com.winemall.contracts.CustomerId;
import com.winemall.coupon.CouponApiProblem;
import com.winemall.coupon.code.CodeAttemptLimiter;
import com.winemall.coupon.code.NormalizedCode;
import com.winemall.firstcome.admission.AdmissionSettlementService;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ClientNetwork;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lets a customer return a coupon. Its code becomes invalid; the next customer gets a new one.
@RestController
class CouponReturnController {

    private static final Logger log = LoggerFactory.getLogger(CouponReturnController.class);

    /// The name in the campaign's statistics.
    private static final String RETURNED = "returned";

    private final CouponRepository coupons;
    private final AdmissionSettlementService admissions;
    private final CodeAttemptLimiter attempts;
    private final TransactionOperations transaction;
    private final Clock clock;

    CouponReturnController(
            CouponRepository coupons,
            AdmissionSettlementService admissions,
            CodeAttemptLimiter attempts,
            TransactionOperations transaction,
            Clock clock) {
        this.coupons = coupons;
        this.admissions = admissions;
        this.attempts = attempts;
        this.transaction = transaction;
        this.clock = clock;
    }

    /// @param code the coupon code
    @Operation(
            summary = "Return a coupon",
            description =
                    """
                    Codes ignore case and hyphens; I and L are read as 1, and O as 0. A coupon
                    cannot be returned while an order uses it.

                    Returns 429 after 10 invalid codes per account (including those in orders) or
                    100 per IP address within 10 minutes.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"404 COUPON_NOT_FOUND", "409 COUPON_IN_USE"})
    @DeleteMapping("/api/coupons/{code}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void create(@PathVariable String code, Caller caller, HttpServletRequest request) {
        var network = ClientNetwork.of(request);
        attempts.requireAttemptLeft(caller.id(), network);
        boolean isReturned =
                NormalizedCode.parse(code)
                        .filter(parsed ->
                                transaction.execute(_ -> returnCoupon(parsed, caller.id())))
                        .isPresent();
        if (!isReturned) {
            attempts.recordFailures(Map.of(caller.id(), 1, network, 1));
            throw new ProblemException(
                    CouponApiProblem.COUPON_NOT_FOUND, "You do not have a coupon with this code");
        }
    }

    /// @return false if the customer does not have this coupon
    private boolean returnCoupon(NormalizedCode code, CustomerId customerId) {
        var coupon = coupons.lock(code, customerId).orElse(null);
        if (coupon == null) {
            return false;
        }
        if (coupons.isInUse(coupon)) {
            throw new ProblemException(
                    CouponApiProblem.COUPON_IN_USE,
                    "It can be returned if the order ends without using it");
        }
        coupons.markReturned(coupon, clock.instant());
        admissions.release(List.of(coupon.claimId()), RETURNED);
        log.atInfo()
                .addKeyValue("campaignId", coupon.campaignId())
                .addKeyValue("customerId", customerId)
                .log("coupon returned");
        return true;
    }
}
