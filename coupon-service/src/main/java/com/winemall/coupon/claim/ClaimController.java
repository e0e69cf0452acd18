package com.winemall.coupon.claim;

import com.winemall.contracts.CampaignId;
import com.winemall.coupon.CouponApiProblem;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.Idempotency;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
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
/// gives the answers that are described here.
@RestController
@RequestMapping("/api/coupon-campaigns/{campaignId}/claims")
class ClaimController {

    private final ClaimService claims;
    private final CampaignClaims claiming;
    private final Idempotency idempotency;

    ClaimController(ClaimService claims, CampaignClaims claiming, Idempotency idempotency) {
        this.claims = claims;
        this.claiming = claiming;
        this.idempotency = idempotency;
    }

    @Operation(summary = "Claim a coupon, or a place in the queue for one")
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "200",
            description = "Claimed before",
            content = @Content(schema = @Schema(implementation = ClaimResponse.class)))
    @ApiResponse(
            responseCode = "201",
            description = "ASSIGNED",
            content = @Content(schema = @Schema(implementation = ClaimResponse.class)))
    @ApiResponse(
            responseCode = "202",
            description = "WAITING",
            content = @Content(schema = @Schema(implementation = ClaimResponse.class)))
    ResponseEntity<?> claim(
            @PathVariable UUID campaignId, Caller caller, HttpServletRequest request) {
        var campaign = new CampaignId(campaignId);
        var key = idempotency.keyOf(caller, request);
        return claiming.answerAlone(campaignId, claiming.check(caller, campaign, key, null));
    }

    @Operation(summary = "Get the customer's claim")
    @GetMapping("/me")
    ResponseEntity<ClaimResponse> mine(@PathVariable UUID campaignId, Caller caller) {
        var campaign = new CampaignId(campaignId);
        return claims.find(campaign, caller.id())
                .map(outcome -> CampaignClaims.response(campaign, outcome))
                .orElseThrow(ClaimController::noClaim);
    }

    /// Leaves the queue.
    @Operation(summary = "Leave the queue of a campaign")
    @DeleteMapping("/me")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void leave(@PathVariable UUID campaignId, Caller caller) {
        switch (claims.leave(new CampaignId(campaignId), caller.id())) {
            case LEFT -> {}
            case NOT_IN_QUEUE ->
                    throw new ProblemException(
                            CouponApiProblem.NOT_IN_QUEUE,
                            "If you got a coupon in the meantime, you can give it back");
            case NOT_READY -> throw CampaignClaims.unavailable();
        }
    }

    /// The receipt has its own endpoint, because each signature is different and a repeated claim
    /// must get the same response.
    @Operation(summary = "Get the signed receipt of the customer's claim")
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

    /// @param receipt a compact JWS
    record Receipt(String receipt) {}
}
