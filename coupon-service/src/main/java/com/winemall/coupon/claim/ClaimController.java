package com.winemall.coupon.claim;

import com.winemall.contracts.CampaignId;
import com.winemall.coupon.CouponApiProblem;
import com.winemall.coupon.campaign.Campaigns;
import com.winemall.starter.idempotency.Idempotency;
import com.winemall.starter.idempotency.StoredAnswers;
import com.winemall.starter.idempotency.TakesIdempotencyKey;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import com.winemall.tokens.AccountPeriod;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/coupon-campaigns/{campaignId}/claims")
class ClaimController {

    private final ClaimService claims;
    private final Campaigns campaigns;
    private final Idempotency idempotency;
    private final StoredAnswers answers;
    private final TransactionOperations transaction;

    ClaimController(
            ClaimService claims,
            Campaigns campaigns,
            Idempotency idempotency,
            StoredAnswers answers,
            TransactionOperations transaction) {
        this.claims = claims;
        this.campaigns = campaigns;
        this.idempotency = idempotency;
        this.answers = answers;
        this.transaction = transaction;
    }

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
        caller.requireConfirmedEmail();
        var campaign = new CampaignId(campaignId);
        requirePeriod(caller, campaign);
        return once(caller, request, () -> response(campaign, claims.claim(campaign, caller.id())));
    }

    /// Implements `Idempotency-Key`. The response is stored after the claim instead of with it, so
    /// that no connection is held while the claim waits for its commit. If the response is lost in
    /// between, the repeated claim gets the same result from the pool.
    private ResponseEntity<?> once(
            Caller caller,
            HttpServletRequest request,
            Supplier<ResponseEntity<ClaimResponse>> claim) {
        var key = idempotency.keyOf(caller, request);
        if (key == null) {
            return claim.get();
        }
        var fingerprint = idempotency.fingerprint(request, "");
        var earlier = answers.find(key);
        if (earlier.isPresent()) {
            return idempotency.replay(earlier.get(), fingerprint);
        }
        var response = claim.get();
        var stored = idempotency.stored(key, fingerprint, response);
        transaction.executeWithoutResult(_ -> answers.addNew(List.of(stored)));
        return response;
    }

    /// Reads the campaign for the few customers only who have several accounts.
    private void requirePeriod(Caller caller, CampaignId campaignId) {
        if (caller.period().equals(AccountPeriod.UNLIMITED)) {
            return;
        }
        campaigns
                .find(campaignId)
                .filter(campaign -> !caller.period().includes(campaign.opensAt()))
                .ifPresent(_ -> {
                    throw new ProblemException(
                            CouponApiProblem.INELIGIBLE, "Another account of yours can claim it");
                });
    }

    @GetMapping("/me")
    ResponseEntity<ClaimResponse> mine(@PathVariable UUID campaignId, Caller caller) {
        var campaign = new CampaignId(campaignId);
        return claims.find(campaign, caller.id())
                .map(outcome -> response(campaign, outcome))
                .orElseThrow(ClaimController::noClaim);
    }

    /// Leaves the queue.
    @DeleteMapping("/me")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void leave(@PathVariable UUID campaignId, Caller caller) {
        switch (claims.leave(new CampaignId(campaignId), caller.id())) {
            case LEFT -> {}
            case NOT_IN_QUEUE ->
                    throw new ProblemException(
                            CouponApiProblem.NOT_IN_QUEUE,
                            "If you got a coupon in the meantime, you can give it back");
            case NOT_READY -> throw unavailable();
        }
    }

    private static ProblemException unavailable() {
        return new ProblemException(CommonProblem.SERVICE_UNAVAILABLE, "Try again in a moment");
    }

    /// Not part of the claim's response, which is always the same: each signature is different.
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

    private static ResponseEntity<ClaimResponse> response(
            CampaignId campaignId, ClaimOutcome outcome) {
        return switch (outcome) {
            case ClaimOutcome.Claimed(var claim, var again) ->
                    again ? ResponseEntity.ok(claim) : created(campaignId, claim);
            case ClaimOutcome.NotOpen _ ->
                    throw new ProblemException(
                            CouponApiProblem.CAMPAIGN_NOT_OPEN,
                            "Coupons can be claimed from validFrom to validUntil, unless the"
                                    + " campaign is closed or paused");
            case ClaimOutcome.Unavailable _ -> throw unavailable();
            case ClaimOutcome.UnknownCampaign _ ->
                    throw CouponApiProblem.unknownCampaign(campaignId);
        };
    }

    private static ResponseEntity<ClaimResponse> created(
            CampaignId campaignId, ClaimResponse claim) {
        var status =
                switch (claim.outcome()) {
                    case ASSIGNED -> HttpStatus.CREATED;
                    case WAITING -> HttpStatus.ACCEPTED;
                };
        return ResponseEntity.status(status)
                .location(URI.create("/api/coupon-campaigns/" + campaignId + "/claims/me"))
                .body(claim);
    }

    /// @param receipt a compact JWS
    record Receipt(String receipt) {}
}
