package com.winemall.coupon.claim;

import static java.util.stream.Collectors.toSet;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.coupon.CouponEvent;
import com.winemall.contracts.coupon.CouponEvent.CouponAssigned;
import com.winemall.contracts.coupon.CouponEvent.CouponWaitlistLeft;
import com.winemall.contracts.coupon.CouponEvent.CouponWaitlisted;
import com.winemall.contracts.topic.Topics;
import com.winemall.coupon.claim.CouponRepository.Title;
import com.winemall.coupon.code.NormalizedCode;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.PoolOwner;
import com.winemall.firstcome.pool.WaitlistPosition;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.outbox.Outbox;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Gives each customer whom the campaign's pool admits a coupon with a new code. Publishes assigned
/// coupons and positions on the waitlist.
@Component
@Transactional(propagation = Propagation.MANDATORY)
class CouponIssuer implements PoolOwner {

    private static final Logger log = LoggerFactory.getLogger(CouponIssuer.class);

    /// All waitlist positions from this one on share the same version.
    private static final long POSITION_MAX = 1L << 24;

    private final CouponRepository coupons;
    private final Outbox outbox;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    CouponIssuer(CouponRepository coupons, Outbox outbox, Clock clock) {
        this.coupons = coupons;
        this.outbox = outbox;
        this.clock = clock;
    }

    @Override
    public Map<Admission, String> admitted(List<Admission> admissions) {
        var now = clock.instant();
        var titles = titlesOf(admissions, Admission::poolId);
        List<Coupon> assigned = new ArrayList<>(admissions.size());
        List<CouponEvent> events = new ArrayList<>(admissions.size());
        for (var admission : admissions) {
            var campaign = new CampaignId(admission.poolId());
            var owner = new CustomerId(admission.person());
            var code = NormalizedCode.random(random);
            var title = Objects.requireNonNull(titles.get(admission.poolId()));
            assigned.add(new Coupon(code, campaign, owner, admission.reference()));
            events.add(
                    new CouponAssigned(
                            campaign,
                            owner,
                            version(admission.ticket(), 0),
                            code.readable(),
                            title.name(),
                            admission.fromWaitlist(),
                            title.validUntil(),
                            now));
        }
        coupons.add(assigned, now);
        publish(events.stream());
        return Map.of();
    }

    /// The customer gets a new code, which is in the wallet as the lost one was.
    @Override
    @Transactional(propagation = Propagation.SUPPORTS)
    public boolean readmitsAfterDataLoss() {
        return true;
    }

    @Override
    public void joined(List<WaitlistPosition> people) {
        publishPositions(people, titlesOf(people, WaitlistPosition::poolId), clock.instant());
    }

    @Override
    public void waitlistMoved(List<WaitlistPosition> head, Instant at) {
        publishPositions(head, Map.of(), at);
    }

    private void publishPositions(
            List<WaitlistPosition> people, Map<UUID, Title> titles, Instant at) {
        publish(
                people.stream()
                        .map(it -> {
                            var title = titles.get(it.poolId());
                            return new CouponWaitlisted(
                                    new CampaignId(it.poolId()),
                                    new CustomerId(it.person()),
                                    version(it.ticket(), it.position()),
                                    it.position(),
                                    title == null ? null : title.name(),
                                    at);
                        }));
    }

    @Override
    public void leftWaitlist(List<Admission> admissions) {
        leftWaitlist(admissions, false);
    }

    @Override
    public void unserved(List<Admission> admissions) {
        leftWaitlist(admissions, true);
    }

    /// @param closed whether the campaign ended, instead of the customers leaving
    private void leftWaitlist(List<Admission> admissions, boolean closed) {
        var now = clock.instant();
        var titles = titlesOf(admissions, Admission::poolId);
        publish(
                admissions.stream()
                        .map(it ->
                                new CouponWaitlistLeft(
                                        new CampaignId(it.poolId()),
                                        new CustomerId(it.person()),
                                        version(it.ticket(), 0),
                                        Objects.requireNonNull(titles.get(it.poolId())).name(),
                                        closed,
                                        now)));
    }

    @Override
    public void settled(UUID poolId, long unclaimed) {
        log.atInfo()
                .addKeyValue("campaignId", poolId)
                .addKeyValue("left", unclaimed)
                .log("campaign ended");
    }

    private <T> Map<UUID, Title> titlesOf(List<T> people, Function<T, UUID> poolId) {
        return coupons.titles(people.stream().map(poolId).collect(toSet()));
    }

    /// Defers the events until after peak load, because they only lead to emails and to updates of
    /// other browser tabs. Consumers find the latest event by its version.
    private void publish(Stream<? extends CouponEvent> events) {
        outbox.addAfterSpike(events.map(CouponIssuer::outgoing).toList());
    }

    static Outgoing outgoing(CouponEvent event) {
        var id = event.campaignId() + "/" + event.customerId() + "/" + event.version();
        return Outgoing.to(Topics.COUPON_EVENTS, id, event);
    }

    /// Computes the version of an event, so that none has to be stored. It always grows, because a
    /// customer's later claim has a higher ticket, and the position of one ticket only falls.
    ///
    /// @param position the waitlist position; 0 once the customer has left the waitlist, with or
    ///   without a coupon
    private static long version(long ticket, long position) {
        return (ticket + 1) * POSITION_MAX - Math.min(position, POSITION_MAX - 1);
    }
}
