package com.winemall.coupon.campaign;

import static com.winemall.starter.database.jdbc.SqlTimes.instant;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.firstcome.pool.PoolTerms;
import com.winemall.firstcome.postgres.LotteryRepository;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/// Campaigns in PostgreSQL. The pool with the same id counts a campaign's coupons and has its
/// waitlist. The queries that claims need use plain SQL, which costs less than loading an entity.
@Repository
public class CampaignRepository {

    /// The SQL condition that the coupons of `campaign` were revoked before they could expire.
    public static final String IS_REVOKED = "(campaign.revoked_at <= campaign.valid_until) is true";

    private static final int COUPONS_EACH = 1;

    private static final int NO_ENTRY_QUEUE = 0;

    private static final Sort NEWEST_FIRST = Sort.by(Sort.Direction.DESC, "createdAt", "id");

    private final CampaignDefinitionRepository definitions;
    private final JdbcClient jdbc;
    private final PoolService pools;
    private final LotteryRepository lotteries;
    private final Clock clock;

    CampaignRepository(
            CampaignDefinitionRepository definitions,
            JdbcClient jdbc,
            PoolService pools,
            LotteryRepository lotteries,
            Clock clock) {
        this.definitions = definitions;
        this.lotteries = lotteries;
        this.jdbc = jdbc;
        this.pools = pools;
        this.clock = clock;
    }

    /// Call in a transaction.
    ///
    /// @return the campaign with its lottery
    Campaign add(Campaign campaign) {
        definitions.saveAndFlush(new CampaignDefinition(campaign));
        var lottery = lotteries.create(campaign.id().value());
        pools.open(
                new PoolTerms(
                        campaign.id().value(),
                        campaign.quantity(),
                        COUPONS_EACH,
                        true,
                        NO_ENTRY_QUEUE,
                        Objects.requireNonNullElse(campaign.validFrom(), Instant.EPOCH),
                        campaign.validUntil()));
        return campaign.withLotteryHash(lottery.hash());
    }

    /// Adds coupons. The waitlist is served first, in order. Call in a transaction.
    ///
    /// @return false if the campaign does not exist, is over, or would have too many
    boolean issue(CampaignId id, int quantity) {
        var definition = definitions.findLockedById(id.value()).orElse(null);
        if (definition == null || !definition.issue(quantity, clock.instant())) {
            return false;
        }
        definitions.saveAndFlush(definition);
        pools.grow(id.value(), quantity);
        return true;
    }

    /// Ends the campaign permanently. A second call keeps the first reason, but can still revoke
    /// the coupons.
    @Transactional
    public void close(CampaignId id, CustomerId by, String reason, boolean revoke) {
        var definition = definitions.findLockedById(id.value()).orElse(null);
        if (definition == null) {
            return;
        }
        var now = clock.instant();
        definition.close(by, reason, now);
        if (revoke && definition.revoke(now)) {
            jdbc.sql("insert into revocation_notice (campaign_id) values (?)")
                    .param(id.value())
                    .update();
        }
        definitions.saveAndFlush(definition);
        pools.close(id.value());
    }

    public boolean exists(CampaignId id) {
        return jdbc.sql("select exists (select 1 from campaign where id = :id)")
                .param("id", id.value())
                .query(Boolean.class)
                .single();
    }

    /// Returns when the first coupon could be claimed, or empty if there is no such campaign.
    public Optional<Instant> opensAt(CampaignId id) {
        return jdbc.sql(
                        "select greatest(valid_from, created_at) as opens_at from campaign where id = :id")
                .param("id", id.value())
                .query((row, _) -> instant(row, "opens_at"))
                .optional();
    }

    public Optional<Campaign> find(CampaignId id) {
        return definitions
                .findOneById(id.value())
                .map(found -> withCounts(List.of(found)).getFirst());
    }

    /// Newest first.
    PageOf<Campaign> page(Paging paging) {
        var page = definitions.findAll(PageRequest.of(paging.page(), paging.size(), NEWEST_FIRST));
        return PageOf.of(withCounts(page.getContent()), paging, page.getTotalElements());
    }

    private List<Campaign> withCounts(List<CampaignDefinition> found) {
        var counts = pools.findAll(found.stream().map(CampaignDefinition::getId).toList());
        return found.stream()
                .map(definition ->
                        definition.toCampaign(
                                Objects.requireNonNull(counts.get(definition.getId())),
                                lotteries.hashOf(definition.getId())))
                .toList();
    }
}
