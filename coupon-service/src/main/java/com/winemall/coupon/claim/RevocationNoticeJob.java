package com.winemall.coupon.claim;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.coupon.CouponEvent.CouponRevoked;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.starter.messaging.outbox.Outbox;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Publishes an event for each unused coupon of a revoked campaign. A campaign can have millions,
/// so the request that revokes them only queues the work.
@Component
class RevocationNoticeJob implements PollingJob {

    /// Claims that were admitted before the closing get their coupons until the pool has settled.
    private static final String DUE =
            """
            from revocation_notice
            join campaign on campaign.id = campaign_id
            join pool on pool_id = campaign_id and pool.state = 'SETTLED'
            """;

    private static final long FINAL_VERSION = Long.MAX_VALUE;

    private final JdbcClient jdbc;
    private final Outbox outbox;

    RevocationNoticeJob(JdbcClient jdbc, Outbox outbox) {
        this.jdbc = jdbc;
        this.outbox = outbox;
    }

    @Override
    public String jobName() {
        return "revocation-notices";
    }

    @Override
    public String dueCondition() {
        return "exists (select " + DUE + ")";
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(1);
    }

    @Override
    public int handleDue(int max) {
        return jdbc.sql(
                        "select campaign_id, name, revoked_at, notified_until "
                                + DUE
                                + "limit 1 for update of revocation_notice skip locked")
                .query(RecordMapper.of(Notice.class))
                .optional()
                .map(notice -> notifyNext(notice, max))
                .orElse(0);
    }

    private int notifyNext(Notice notice, int max) {
        var owners = nextOwners(notice, max);
        outbox.addAfterSpike(
                owners.stream()
                        .map(owner ->
                                new CouponRevoked(
                                        notice.campaignId(),
                                        owner,
                                        FINAL_VERSION,
                                        notice.name(),
                                        notice.revokedAt()))
                        .map(CouponIssuer::outgoing)
                        .toList());
        if (owners.size() < max) {
            jdbc.sql("delete from revocation_notice where campaign_id = ?")
                    .param(notice.campaignId().value())
                    .update();
        } else {
            jdbc.sql("update revocation_notice set notified_until = ? where campaign_id = ?")
                    .params(owners.getLast().value(), notice.campaignId().value())
                    .update();
        }
        return owners.size();
    }

    /// An order that uses a coupon keeps its discount, so its customer has lost nothing.
    private List<CustomerId> nextOwners(Notice notice, int max) {
        return jdbc.sql(
                        """
                        select customer_id from coupon
                        where campaign_id = :campaign and state = 'ASSIGNED' and customer_id > :after
                          and not exists (select from redemption
                                          where coupon_code = coupon.code and redemption.state = 'REDEEMED')
                        order by customer_id
                        limit :max
                        """)
                .param("campaign", notice.campaignId().value())
                .param("after", notice.notifiedUntil())
                .param("max", max)
                .query(RecordMapper.column(CustomerId.class))
                .list();
    }

    private record Notice(
            CampaignId campaignId, String name, Instant revokedAt, UUID notifiedUntil) {}
}
