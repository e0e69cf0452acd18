package com.winemall.coupon.claim;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.coupon.campaign.CampaignRepository;
import com.winemall.coupon.claim.ClaimOutcome.Claimed;
import com.winemall.firstcome.admission.AdmissionService;
import com.winemall.firstcome.pool.AdmissionAttempt;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.AdmissionStatus;
import com.winemall.firstcome.pool.Arrival;
import com.winemall.firstcome.pool.LeaveResult;
import com.winemall.firstcome.pool.Lottery;
import com.winemall.firstcome.receipt.AdmissionReceiptSigner;
import com.winemall.starter.IdGenerator;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// Claims coupons through the campaign's pool: one for each customer, or a position on the waitlist
/// when none is left. Claims are rejected while Redis is unavailable.
@Component
public class ClaimService {

    /// A customer who has just returned a coupon may still be admitted in Redis without having a
    /// coupon in PostgreSQL. The claim is retried after this time, until Redis has caught up.
    private static final Duration RELEASE_DELAY = Duration.ofMillis(20);

    private final AdmissionService admissions;
    private final CouponRepository coupons;
    private final CampaignRepository campaigns;
    private final AdmissionReceiptSigner receipts;
    private final IdGenerator ids;

    ClaimService(
            AdmissionService admissions,
            CouponRepository coupons,
            CampaignRepository campaigns,
            AdmissionReceiptSigner receipts,
            IdGenerator ids) {
        this.admissions = admissions;
        this.coupons = coupons;
        this.campaigns = campaigns;
        this.receipts = receipts;
        this.ids = ids;
    }

    /// Decides about these claims in their order, and returns when they are committed.
    ///
    /// @return one for each claim
    public List<ClaimOutcome> claim(CampaignId campaignId, List<Claim> claims) {
        var arrivals =
                claims.stream()
                        .map(claim ->
                                Arrival.forOneUnit(
                                        claim.customerId().value(),
                                        ids.next(),
                                        claim.arrivedAt(),
                                        Lottery.WINDOW_MIN))
                        .toList();
        var attempts = admissions.attempt(campaignId.value(), arrivals).iterator();
        return claims.stream()
                .map(Claim::customerId)
                .map(customer ->
                        switch (attempts.next()) {
                            case AdmissionAttempt.Retry(var after, var waitsFor) ->
                                    new ClaimOutcome.Retry(after, waitsFor);
                            case AdmissionAttempt.Decided(var result) ->
                                    outcome(campaignId, customer, result)
                                            .orElseGet(() ->
                                                    new ClaimOutcome.Retry(
                                                            RELEASE_DELAY,
                                                            AdmissionAttempt.Wait.QUEUE));
                        })
                .toList();
    }

    /// Returns empty if the customer is admitted, and has no coupon.
    private Optional<ClaimOutcome> outcome(
            CampaignId campaignId, CustomerId customerId, AdmissionResult result) {
        return switch (result) {
            case AdmissionResult.Admitted admitted ->
                    coupons.newCode(admitted.admission().reference())
                            .or(() -> coupons.codeOf(campaignId, customerId))
                            .map(code -> new Claimed(ClaimResponse.assigned(code), false));
            case AdmissionResult.AlreadyIn _ -> existingClaim(campaignId, customerId);
            case AdmissionResult.Waitlisted it ->
                    Optional.of(
                            new Claimed(ClaimResponse.waitlisted(it.position()), it.replayed()));
            case AdmissionResult.NotOpen _, AdmissionResult.Closed _, AdmissionResult.Paused _ ->
                    Optional.of(new ClaimOutcome.NotOpen());
            case AdmissionResult.NotReady _, AdmissionResult.Rejected _ ->
                    Optional.of(undecided(campaignId));
            case AdmissionResult.SoldOut _,
                    AdmissionResult.TooMany _,
                    AdmissionResult.BelowMinimum _,
                    AdmissionResult.KeyReused _,
                    AdmissionResult.Queued _,
                    AdmissionResult.InLottery _,
                    AdmissionResult.UnknownTicket _ ->
                    throw new IllegalStateException(
                            "unexpected admission result for campaign " + campaignId);
        };
    }

    /// @return empty if the customer has not claimed
    public Optional<ClaimOutcome> find(CampaignId campaignId, CustomerId customerId) {
        return switch (admissions.status(campaignId.value(), customerId.value())) {
            case AdmissionResult.Admitted _ -> existingClaim(campaignId, customerId);
            case AdmissionResult.Waitlisted it ->
                    Optional.of(new Claimed(ClaimResponse.waitlisted(it.position()), true));
            case AdmissionStatus.NotEntered _ -> unlessUnknown(campaignId);
            case AdmissionResult.NotReady _, AdmissionResult.InLottery _ ->
                    Optional.of(undecided(campaignId));
            case AdmissionResult.Queued _ ->
                    throw new IllegalStateException(
                            "unexpected claim status for campaign " + campaignId);
        };
    }

    /// Takes the customer out of the campaign's waitlist.
    public LeaveResult leave(CampaignId campaignId, CustomerId customerId) {
        return admissions.leave(campaignId.value(), customerId.value());
    }

    /// A signed proof of the customer's position in the order of arrival.
    ///
    /// @return empty if the customer was not admitted
    public Optional<String> receipt(CampaignId campaignId, CustomerId customerId) {
        return admissions.status(campaignId.value(), customerId.value())
                        instanceof AdmissionResult.Admitted admitted
                ? Optional.of(receipts.receipt(admitted.lines()))
                : Optional.empty();
    }

    private Optional<ClaimOutcome> existingClaim(CampaignId campaignId, CustomerId customerId) {
        return coupons.codeOf(campaignId, customerId)
                .map(code -> new Claimed(ClaimResponse.assigned(code), true));
    }

    private Optional<ClaimOutcome> unlessUnknown(CampaignId campaignId) {
        return campaigns.exists(campaignId)
                ? Optional.empty()
                : Optional.of(new ClaimOutcome.UnknownCampaign());
    }

    /// Redis does not know the campaign: it does not exist, or its pool is being rebuilt.
    private ClaimOutcome undecided(CampaignId campaignId) {
        return unlessUnknown(campaignId).orElseGet(ClaimOutcome.Unavailable::new);
    }
}
