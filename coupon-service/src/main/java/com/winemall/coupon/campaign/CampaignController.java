package com.winemall.coupon.campaign;

import com.winemall.contracts.CampaignId;
import com.winemall.coupon.CouponApiProblem;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.time.Clock;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/coupon-campaigns")
class CampaignController {

    private static final Logger log = LoggerFactory.getLogger(CampaignController.class);

    private final CampaignRepository campaigns;
    private final PoolService pools;
    private final IdempotencyService idempotency;
    private final IdGenerator ids;
    private final Clock clock;

    CampaignController(
            CampaignRepository campaigns,
            PoolService pools,
            IdempotencyService idempotency,
            IdGenerator ids,
            Clock clock) {
        this.campaigns = campaigns;
        this.pools = pools;
        this.idempotency = idempotency;
        this.ids = ids;
        this.clock = clock;
    }

    @Operation(
            summary = "Create a coupon campaign",
            description =
                    """
                    The discount `type` is `AMOUNT` or `PERCENT`. A campaign can have up to
                    1,000,000 coupons.
                    """)
    @RolesAllowed("ADMIN")
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "201",
            content = @Content(schema = @Schema(implementation = Campaign.class)))
    ResponseEntity<?> create(
            @Valid @RequestBody CreateCampaign body, Caller caller, HttpServletRequest request) {
        return idempotency.once(caller, request, body, () -> created(body, caller));
    }

    private ResponseEntity<Campaign> created(CreateCampaign body, Caller caller) {
        var now = clock.instant();
        TermsValidator.validate(body.discount(), body.validFrom(), body.validUntil(), now);
        var campaign = campaigns.add(body.campaign(new CampaignId(ids.next()), now));
        log.atInfo()
                .addKeyValue("campaignId", campaign.id())
                .addKeyValue("quantity", campaign.quantity())
                .addKeyValue("by", caller.id())
                .log("campaign created");
        return ResponseEntity.created(URI.create("/api/coupon-campaigns/" + campaign.id()))
                .body(campaign);
    }

    /// Resumes claims. A campaign pauses by itself when the counts in Redis and PostgreSQL differ.
    ///
    /// @param campaignId the campaign ID
    @Operation(
            summary = "Resume a coupon campaign",
            description =
                    """
                    A campaign pauses automatically when its counts in Redis and PostgreSQL differ.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 CAMPAIGN_NOT_FOUND")
    @PostMapping("/{campaignId}/resume")
    Campaign resume(@PathVariable UUID campaignId, Caller caller) {
        var campaign = find(campaignId);
        pools.resume(campaignId);
        log.atInfo()
                .addKeyValue("campaignId", campaignId)
                .addKeyValue("by", caller.id())
                .log("campaign resumed");
        return campaign;
    }

    /// Ends a campaign early, for example because it was leaked or has a mistyped discount. An
    /// order that uses a coupon at this moment keeps its discount; if it ends unpaid, a revoked
    /// coupon stays invalid.
    ///
    /// @param campaignId the campaign ID
    @Operation(
            summary = "End a coupon campaign",
            description =
                    """
                    Stops further coupons from being claimed or issued. With `revoke`, also
                    invalidates unused coupons, and emails their owners.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 CAMPAIGN_NOT_FOUND")
    @PostMapping("/{campaignId}/close")
    Campaign close(
            @PathVariable UUID campaignId, @Valid @RequestBody CloseCampaign body, Caller caller) {
        boolean revoke = Boolean.TRUE.equals(body.revoke());
        campaigns.close(new CampaignId(campaignId), caller.id(), body.reason(), revoke);
        // The pool is closed a second time, because outside of a transaction the method waits until
        // Redis rejects claims.
        pools.close(campaignId);
        var campaign = find(campaignId);
        log.atInfo()
                .addKeyValue("campaignId", campaignId)
                .addKeyValue("revoked", revoke)
                .addKeyValue("by", caller.id())
                .log("campaign closed");
        return campaign;
    }

    /// Responds with 202, because the waitlist is served from the new coupons afterwards.
    ///
    /// @param campaignId the campaign ID
    @Operation(
            summary = "Add coupons to a campaign",
            description =
                    """
                    New coupons go to the waitlist first. Returns `CAMPAIGN_NOT_OPEN` if the
                    campaign has ended.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 CAMPAIGN_NOT_FOUND", "409 CAMPAIGN_LIMIT_REACHED", "409 CAMPAIGN_NOT_OPEN"})
    @PostMapping("/{campaignId}/issues")
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "202",
            content = @Content(schema = @Schema(implementation = Campaign.class)))
    ResponseEntity<?> issue(
            @PathVariable UUID campaignId,
            @Valid @RequestBody IssueCoupons issue,
            Caller caller,
            HttpServletRequest request) {
        return idempotency.once(caller, request, issue, () -> issued(campaignId, issue.quantity()));
    }

    private ResponseEntity<Campaign> issued(UUID campaignId, int quantity) {
        boolean isIssued = campaigns.issue(new CampaignId(campaignId), quantity);
        var campaign = find(campaignId);
        if (isIssued) {
            log.atInfo()
                    .addKeyValue("campaignId", campaignId)
                    .addKeyValue("quantity", quantity)
                    .log("coupons issued");
            return ResponseEntity.accepted().body(campaign);
        }
        if (campaign.closedAt() != null || !campaign.validUntil().isAfter(clock.instant())) {
            throw new ProblemException(CouponApiProblem.CAMPAIGN_NOT_OPEN, "The campaign is over");
        }
        throw new ProblemException(
                CouponApiProblem.CAMPAIGN_LIMIT_REACHED,
                "A campaign has at most " + Campaign.TOTAL_MAX + " coupons");
    }

    @Operation(
            summary = "List coupon campaigns",
            description =
                    """
                    Customers claim a coupon with `POST /api/coupon-campaigns/{campaignId}/claims`.
                    """)
    @PermitAll
    @GetMapping
    PageOf<Campaign> list(@Valid Paging paging) {
        return campaigns.page(paging);
    }

    /// @param campaignId the campaign ID
    @Operation(
            summary = "Retrieve a coupon campaign",
            description =
                    """
                    Claims made just before the start enter a lottery. `lotteryHash` is the hash of
                    the lottery secret.
                    """)
    @PermitAll
    @ProblemCodes("404 CAMPAIGN_NOT_FOUND")
    @GetMapping("/{campaignId}")
    Campaign find(@PathVariable UUID campaignId) {
        return campaigns
                .find(new CampaignId(campaignId))
                .orElseThrow(() -> CouponApiProblem.unknownCampaign(campaignId));
    }

    /// A request to end a campaign early.
    ///
    /// @param reason why the campaign is ended
    /// @param revoke whether to also invalidate unused coupons
    record CloseCampaign(
            @NotBlank
                    @Size(max = 500)
                    @Pattern(regexp = "\\P{Cc}*", message = "must have no control characters")
                    String reason,
            @Nullable Boolean revoke) {}

    /// A request to add coupons to a campaign.
    ///
    /// @param quantity the number of coupons to add
    record IssueCoupons(@NotNull @Min(1) @Max(Campaign.QUANTITY_MAX) Integer quantity) {}
}
