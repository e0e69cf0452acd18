package com.winemall.coupon.claim;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.coupon.campaign.Campaigns;
import com.winemall.coupon.claim.ClaimOutcome.Claimed;
import com.winemall.firstcome.AdmissionReceipts;
import com.winemall.firstcome.AdmissionResult;
import com.winemall.firstcome.AdmissionService;
import com.winemall.firstcome.AdmissionStatus;
import com.winemall.firstcome.Arrival;
import com.winemall.firstcome.LeaveResult;
import com.winemall.starter.FreshIds;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.springframework.stereotype.Component;

/// Claims coupons through the campaign's pool: one for each customer, or a place in the queue when
/// none is left. Claims are refused while Redis is unavailable.
@Component
public class ClaimService {

    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RELEASE_POLL = Duration.ofMillis(5);

    private final AdmissionService admissions;
    private final Coupons coupons;
    private final Campaigns campaigns;
    private final AdmissionReceipts receipts;
    private final FreshIds ids;

    ClaimService(
            AdmissionService admissions,
            Coupons coupons,
            Campaigns campaigns,
            AdmissionReceipts receipts,
            FreshIds ids) {
        this.admissions = admissions;
        this.coupons = coupons;
        this.campaigns = campaigns;
        this.receipts = receipts;
        this.ids = ids;
    }

    /// Returns when the claim is committed. A customer who has just given a coupon back may still
    /// be admitted in Redis without having a coupon in PostgreSQL; this waits until Redis has
    /// followed.
    public ClaimOutcome claim(CampaignId campaignId, CustomerId customerId) {
        return enter(campaignId, customerId)
                .or(() -> {
                    awaitRelease(campaignId, customerId);
                    return enter(campaignId, customerId);
                })
                .orElseGet(ClaimOutcome.Unavailable::new);
    }

    private void awaitRelease(CampaignId campaignId, CustomerId customerId) {
        long deadline = System.nanoTime() + RELEASE_TIMEOUT.toNanos();
        while (System.nanoTime() < deadline
                && admissions.status(campaignId.value(), customerId.value())
                        instanceof AdmissionResult.Admitted) {
            LockSupport.parkNanos(RELEASE_POLL.toNanos());
        }
    }

    private Optional<ClaimOutcome> enter(CampaignId campaignId, CustomerId customerId) {
        var arrival = new Arrival(customerId.value(), ids.next(), null, 1, null, null);
        return switch (admissions.enter(campaignId.value(), arrival)) {
            case AdmissionResult.Admitted(var place, _) ->
                    coupons.newCode(place.reference())
                            .or(() -> coupons.codeOf(campaignId, customerId))
                            .map(code -> new Claimed(ClaimResponse.assigned(code), false));
            case AdmissionResult.AlreadyIn _ -> earlier(campaignId, customerId);
            case AdmissionResult.Waiting(long position, boolean again) ->
                    Optional.of(new Claimed(ClaimResponse.waiting(position), again));
            case AdmissionResult.NotOpen _, AdmissionResult.Closed _, AdmissionResult.Paused _ ->
                    Optional.of(new ClaimOutcome.NotOpen());
            case AdmissionResult.NotReady _, AdmissionResult.Refused _ ->
                    Optional.of(undecided(campaignId));
            case AdmissionResult.SoldOut _,
                    AdmissionResult.TooMany _,
                    AdmissionResult.KeyReused _,
                    AdmissionResult.InWaitingRoom _,
                    AdmissionResult.UnknownTicket _ ->
                    throw new IllegalStateException(
                            "unexpected admission result for campaign " + campaignId);
        };
    }

    /// @return empty if the customer has not claimed
    public Optional<ClaimOutcome> find(CampaignId campaignId, CustomerId customerId) {
        return switch (admissions.status(campaignId.value(), customerId.value())) {
            case AdmissionResult.Admitted _ -> earlier(campaignId, customerId);
            case AdmissionResult.Waiting(long position, _) ->
                    Optional.of(new Claimed(ClaimResponse.waiting(position), true));
            case AdmissionStatus.NotEntered _ -> unlessUnknown(campaignId);
            case AdmissionResult.NotReady _ -> Optional.of(undecided(campaignId));
            case AdmissionResult.InWaitingRoom _ ->
                    throw new IllegalStateException(
                            "unexpected claim status for campaign " + campaignId);
        };
    }

    /// Takes the customer out of the campaign's queue.
    public LeaveResult leave(CampaignId campaignId, CustomerId customerId) {
        return admissions.leave(campaignId.value(), customerId.value());
    }

    /// A signed proof of the customer's place in the order of arrival.
    ///
    /// @return empty if the customer was not admitted
    public Optional<String> receipt(CampaignId campaignId, CustomerId customerId) {
        return admissions.status(campaignId.value(), customerId.value())
                        instanceof AdmissionResult.Admitted(var place, _)
                ? Optional.of(receipts.receipt(place))
                : Optional.empty();
    }

    private Optional<ClaimOutcome> earlier(CampaignId campaignId, CustomerId customerId) {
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
