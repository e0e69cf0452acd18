package com.winemall.coupon.claim;

import com.winemall.contracts.CampaignId;
import com.winemall.coupon.CouponApiProblem;
import com.winemall.coupon.campaign.CampaignRepository;
import com.winemall.firstcome.batches.BatchedEntry;
import com.winemall.firstcome.batches.EntryApi;
import com.winemall.starter.database.dataloss.DataLossService;
import com.winemall.starter.security.age.AgeCheck;
import com.winemall.starter.web.BackpressureException;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.IdempotencyKey;
import com.winemall.starter.web.idempotency.IdempotencyKeyRepository;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.StoredResponse;
import com.winemall.tokens.AccountPeriod;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// The checks and the responses of a claim, whether it arrives alone or in a batch.
@Component
class ClaimEntryHandler implements EntryApi<Claim> {

    private final ClaimService claims;
    private final CampaignRepository campaigns;
    private final AgeCheck age;
    private final DataLossService dataLosses;
    private final IdempotencyService idempotency;
    private final IdempotencyKeyRepository idempotencyKeyRepository;
    private final TransactionOperations transaction;

    ClaimEntryHandler(
            ClaimService claims,
            CampaignRepository campaigns,
            AgeCheck age,
            DataLossService dataLosses,
            IdempotencyService idempotency,
            IdempotencyKeyRepository idempotencyKeyRepository,
            TransactionOperations transaction) {
        this.claims = claims;
        this.campaigns = campaigns;
        this.age = age;
        this.dataLosses = dataLosses;
        this.idempotency = idempotency;
        this.idempotencyKeyRepository = idempotencyKeyRepository;
        this.transaction = transaction;
    }

    @Override
    public String path(String poolId) {
        return pathOf(poolId);
    }

    private static String pathOf(String campaignId) {
        return "/api/coupon-campaigns/" + campaignId + "/claims";
    }

    @Override
    public Claim check(UUID poolId, Caller caller, BatchedEntry entry) {
        var key =
                entry.key() == null
                        ? null
                        : new IdempotencyKey(caller.id().toString(), entry.key());
        return check(caller, new CampaignId(poolId), key, entry.arrivedAt());
    }

    /// Checks that the caller may claim a coupon. The campaign is read only for the few customers
    /// who have several accounts.
    ///
    /// @throws ProblemException if the customer may not claim a coupon of this campaign
    Claim check(
            Caller caller,
            CampaignId campaignId,
            @Nullable IdempotencyKey key,
            @Nullable Instant arrivedAt) {
        age.requireForCatalogue(caller);
        caller.requireConfirmedEmail();
        if (dataLosses.open().isPresent()) {
            throw BackpressureException.sellingStopped(
                    "Coupons cannot be claimed until the shop's staff have checked its records; try again later");
        }
        if (!caller.period().equals(AccountPeriod.UNLIMITED)
                && campaigns
                        .opensAt(campaignId)
                        .filter(opensAt -> !caller.period().includes(opensAt))
                        .isPresent()) {
            throw new ProblemException(
                    CouponApiProblem.INELIGIBLE, "Another account of yours can claim it");
        }
        return new Claim(caller.id(), key, arrivedAt);
    }

    /// Implements `Idempotency-Key`. Responses are stored after the claims instead of with them, so
    /// that no connection is held while the claims wait for their commit. If a response is lost in
    /// between, the retried claim gets the same result from the pool.
    @Override
    public List<CompletableFuture<Decision>> decide(UUID poolId, List<Claim> all) {
        var campaignId = new CampaignId(poolId);
        var fingerprint = idempotency.fingerprint("POST", pathOf(campaignId.toString()), "");
        Map<@Nullable IdempotencyKey, StoredResponse> storedResponses = new HashMap<>();
        idempotencyKeyRepository
                .findAll(all.stream().flatMap(claim -> Stream.ofNullable(claim.key())).toList())
                .forEach(storedResponse ->
                        storedResponses.put(storedResponse.key(), storedResponse));
        var newClaims = all.stream().filter(it -> !storedResponses.containsKey(it.key())).toList();
        var outcomes = claims.claim(campaignId, newClaims).iterator();

        List<Decision> decisions = new ArrayList<>();
        List<StoredResponse> stored = new ArrayList<>();
        for (var claim : all) {
            var storedResponse = storedResponses.get(claim.key());
            if (storedResponse != null) {
                decisions.add(
                        new Decision.Response(
                                () -> idempotency.replay(storedResponse, fingerprint)));
                continue;
            }
            var outcome = outcomes.next();
            if (claim.key() != null && outcome instanceof ClaimOutcome.Claimed) {
                stored.add(
                        idempotency.stored(
                                claim.key(), fingerprint, response(campaignId, outcome)));
            }
            decisions.add(
                    outcome instanceof ClaimOutcome.Retry(var after, var waitsFor)
                            ? new Decision.Retry(after, waitsFor)
                            : new Decision.Response(() -> response(campaignId, outcome)));
        }
        if (!stored.isEmpty()) {
            transaction.executeWithoutResult(_ -> idempotencyKeyRepository.addNew(stored));
        }
        return Decision.completed(decisions);
    }

    static ProblemException unavailable() {
        return new ProblemException(CommonProblem.SERVICE_UNAVAILABLE, "Try again in a moment");
    }

    /// @throws ProblemException unless the customer has a coupon or a position on the waitlist
    static ResponseEntity<ClaimResponse> response(CampaignId campaignId, ClaimOutcome outcome) {
        return switch (outcome) {
            case ClaimOutcome.Claimed(var claim, var replayed) ->
                    replayed ? ResponseEntity.ok(claim) : created(campaignId, claim);
            case ClaimOutcome.NotOpen _ ->
                    throw new ProblemException(
                            CouponApiProblem.CAMPAIGN_NOT_OPEN,
                            "Coupons can be claimed from validFrom to validUntil, unless the"
                                    + " campaign is closed or paused");
            case ClaimOutcome.Unavailable _, ClaimOutcome.Retry _ -> throw unavailable();
            case ClaimOutcome.UnknownCampaign _ ->
                    throw CouponApiProblem.unknownCampaign(campaignId);
        };
    }

    private static ResponseEntity<ClaimResponse> created(
            CampaignId campaignId, ClaimResponse claim) {
        var status =
                switch (claim.outcome()) {
                    case ASSIGNED -> HttpStatus.CREATED;
                    case WAITLISTED -> HttpStatus.ACCEPTED;
                };
        return ResponseEntity.status(status)
                .location(URI.create(pathOf(campaignId.toString()) + "/me"))
                .body(claim);
    }
}
