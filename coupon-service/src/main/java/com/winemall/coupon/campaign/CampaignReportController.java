package com.winemall.coupon.campaign;

import com.winemall.coupon.CouponApiProblem;
import com.winemall.firstcome.admission.StatisticsRecorder;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.pool.PoolStatistics;
import com.winemall.firstcome.pool.PoolView;
import com.winemall.firstcome.receipt.AdmissionLog;
import com.winemall.firstcome.receipt.AdmissionReceiptSigner;
import com.winemall.firstcome.reconciliation.PoolAudit;
import com.winemall.firstcome.reconciliation.PoolAuditor;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/// Statistics, consistency and the admission log of a campaign.
@RestController
@RequestMapping("/api/coupon-campaigns")
class CampaignReportController {

    private final PoolService pools;
    private final StatisticsRecorder statistics;
    private final PoolAuditor audits;
    private final AdmissionLog log;
    private final AdmissionReceiptSigner receipts;

    CampaignReportController(
            PoolService pools,
            StatisticsRecorder statistics,
            PoolAuditor audits,
            AdmissionLog log,
            AdmissionReceiptSigner receipts) {
        this.pools = pools;
        this.statistics = statistics;
        this.audits = audits;
        this.log = log;
        this.receipts = receipts;
    }

    /// @param campaignId the campaign ID
    @Operation(
            summary = "Retrieve campaign statistics",
            description =
                    """
                    Returns total and per-second counts of `requests`, `admitted`, `waiting`,
                    `duplicates` and `returned`. After the campaign ends, `series` covers only the
                    last 90 days.
                    """)
    @PermitAll
    @ProblemCodes("404 CAMPAIGN_NOT_FOUND")
    @GetMapping("/{campaignId}/statistics")
    PoolStatistics statistics(@PathVariable UUID campaignId) {
        return statistics.of(pool(campaignId).poolId());
    }

    /// @param campaignId the campaign ID
    @Operation(
            summary = "Check a campaign's consistency",
            description = "Returns the counts from Redis and PostgreSQL, which should match.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 CAMPAIGN_NOT_FOUND")
    @GetMapping("/{campaignId}/audit")
    PoolAudit audit(@PathVariable UUID campaignId) {
        return audits.audit(campaignId)
                .orElseThrow(() -> CouponApiProblem.unknownCampaign(campaignId));
    }

    /// The log is available only after the last admission is written, because an unfinished log
    /// proves nothing.
    ///
    /// @param campaignId the campaign ID
    @Operation(
            summary = "Download a campaign's admission log",
            description =
                    """
                    Available after the campaign ends. See `docs/reference/admission-log.md` for the format.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"404 CAMPAIGN_NOT_FOUND", "409 CAMPAIGN_NOT_OVER"})
    @GetMapping("/{campaignId}/admissions")
    @ApiResponse(
            responseCode = "200",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_NDJSON_VALUE,
                            schema = @Schema(type = "string", format = "binary")))
    void admissions(@PathVariable UUID campaignId, HttpServletResponse response)
            throws IOException {
        if (pool(campaignId).state() != PoolState.SETTLED) {
            throw new ProblemException(
                    CouponApiProblem.CAMPAIGN_NOT_OVER,
                    "The log is published after the campaign's validUntil");
        }
        response.setContentType(MediaType.APPLICATION_NDJSON_VALUE);
        log.write(campaignId, response.getOutputStream());
    }

    /// The public keys that verify receipts, as a JWK set.
    @Operation(
            summary = "List claim receipt public keys",
            description = "Returns a JSON Web Key Set (JWKS).")
    @PermitAll
    @GetMapping("/receipt-keys")
    Map<String, Object> receiptKeys() {
        return receipts.publicKeys();
    }

    private PoolView pool(UUID campaignId) {
        return pools.find(campaignId)
                .orElseThrow(() -> CouponApiProblem.unknownCampaign(campaignId));
    }
}
