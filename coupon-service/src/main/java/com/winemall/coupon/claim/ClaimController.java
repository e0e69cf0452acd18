package com.winemall.coupon.claim;

import com.winemall.contracts.CampaignId;
import com.winemall.coupon.CouponApiProblem;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// A customer's claim. The gateway sends all new claims in batches to [ClaimBatchController], which
/// returns the responses that are described here.
@RestController
@RequestMapping("/api/coupon-campaigns/{campaignId}/claims")
class ClaimController {

    private final ClaimService claims;
    private final ClaimEntryHandler claiming;
    private final IdempotencyService idempotency;

    ClaimController(
            ClaimService claims, ClaimEntryHandler claiming, IdempotencyService idempotency) {
        this.claims = claims;
        this.claiming = claiming;
        this.idempotency = idempotency;
    }

    /// @param campaignId the campaign ID
    @Operation(
            summary = "Claim a coupon",
            description =
                    """
                    Returns 201 with the outcome `ASSIGNED` and a `couponCode`, or 202 with
                    `WAITLISTED` and a waitlist `position`. A retry returns 200 with the current state.

                    Returns `CAMPAIGN_NOT_OPEN` before `validFrom`, after `validUntil` and while the
                    campaign is paused, and 503 while Redis is unavailable.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "403 EMAIL_NOT_CONFIRMED",
        "403 INELIGIBLE",
        "404 CAMPAIGN_NOT_FOUND",
        "409 CAMPAIGN_NOT_OPEN",
        "503 SELLING_STOPPED"
    })
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "200",
            description = "Already claimed",
            content = @Content(schema = @Schema(implementation = ClaimResponse.class)))
    @ApiResponse(
            responseCode = "201",
            description = "ASSIGNED",
            content = @Content(schema = @Schema(implementation = ClaimResponse.class)))
    @ApiResponse(
            responseCode = "202",
            description = "WAITLISTED",
            content = @Content(schema = @Schema(implementation = ClaimResponse.class)))
    ResponseEntity<?> claim(
            @PathVariable UUID campaignId, Caller caller, HttpServletRequest request) {
        var campaign = new CampaignId(campaignId);
        var key = idempotency.keyOf(caller, request);
        return claiming.handleSingle(campaignId, claiming.check(caller, campaign, key, null));
    }

    /// @param campaignId the campaign ID
    @Operation(
            summary = "Retrieve your claim",
            description = "Returns the current customer's coupon or waitlist position.")
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"404 CAMPAIGN_NOT_FOUND", "404 CLAIM_NOT_FOUND", "409 CAMPAIGN_NOT_OPEN"})
    @GetMapping("/me")
    ResponseEntity<ClaimResponse> findMine(@PathVariable UUID campaignId, Caller caller) {
        var campaign = new CampaignId(campaignId);
        return claims.find(campaign, caller.id())
                .map(outcome -> ClaimEntryHandler.response(campaign, outcome))
                .orElseThrow(ClaimController::noClaim);
    }

    /// Leaves the waitlist.
    ///
    /// @param campaignId the campaign ID
    @Operation(
            summary = "Leave a campaign's waitlist",
            description = "To return an assigned coupon, use `DELETE /api/coupons/{code}`.")
    @RolesAllowed("CUSTOMER")
    @ProblemCodes("404 NOT_WAITING")
    @DeleteMapping("/me")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void leave(@PathVariable UUID campaignId, Caller caller) {
        switch (claims.leave(new CampaignId(campaignId), caller.id())) {
            case LEFT -> {}
            case NOT_WAITING ->
                    throw new ProblemException(
                            CouponApiProblem.NOT_WAITING,
                            "If you got a coupon in the meantime, you can return it");
            case NOT_READY -> throw ClaimEntryHandler.unavailable();
        }
    }

    /// The receipt has its own endpoint, because each signature is different and a retried claim
    /// must get the same response.
    ///
    /// @param campaignId the campaign ID
    @Operation(
            summary = "Retrieve your claim receipt",
            description =
                    """
                    The receipt is a JWS (ES256) of `sub`, `pool`, `number`, `units`, `arrivedAt`
                    and `admittedAt`. It exists only for customers with a coupon. Verify it with the
                    keys from `GET /api/coupon-campaigns/receipt-keys`.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes("404 CLAIM_NOT_FOUND")
    @GetMapping("/me/receipt")
    Receipt receipt(@PathVariable UUID campaignId, Caller caller) {
        return claims.receipt(new CampaignId(campaignId), caller.id())
                .map(Receipt::new)
                .orElseThrow(ClaimController::noClaim);
    }

    private static ProblemException noClaim() {
        return new ProblemException(
                CouponApiProblem.CLAIM_NOT_FOUND, "You have not claimed a coupon of this campaign");
    }

    /// A signed admission receipt.
    ///
    /// @param receipt the receipt as a compact JWS
    record Receipt(String receipt) {}
}
