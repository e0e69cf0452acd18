package com.winemall.coupon.claim;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.coupon.campaign.CampaignRepository;
import com.winemall.coupon.code.NormalizedCode;
import com.winemall.starter.database.commit.AfterCommit;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Assigned coupons. Codes are looked up by hash, so that response times reveal nothing.
@Repository
class CouponRepository {

    /// Caches new codes by claim id, for the requests that wait for them. Claims are written in
    /// batches, and reading each code back would cost a query for every claim.
    private final Cache<UUID, NormalizedCode> newCodes =
            Caffeine.newBuilder()
                    .expireAfterWrite(Duration.ofSeconds(30))
                    .maximumSize(50_000)
                    .build();

    private final JdbcClient jdbc;

    CouponRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void add(Collection<Coupon> coupons, Instant now) {
        jdbc.sql(
                        """
                        insert into coupon (code, campaign_id, customer_id, claim_id, state,
                                            assigned_at)
                        select *, 'ASSIGNED', :now
                        from unnest(:codes::text[], :campaigns::uuid[], :customers::uuid[],
                                    :claims::uuid[])
                        """)
                .param("now", utc(now))
                .param("codes", texts(coupons, Coupon::code))
                .param("campaigns", texts(coupons, Coupon::campaignId))
                .param("customers", texts(coupons, Coupon::owner))
                .param("claims", texts(coupons, Coupon::claimId))
                .update();
        AfterCommit.run(
                () -> coupons.forEach(coupon -> newCodes.put(coupon.claimId(), coupon.code())));
    }

    /// @param claimId the ID of a committed admission
    Optional<NormalizedCode> newCode(UUID claimId) {
        return Optional.ofNullable(newCodes.getIfPresent(claimId));
    }

    /// Returns the name and the end of these campaigns, for use in events and emails.
    Map<UUID, Title> titles(Set<UUID> campaignIds) {
        return jdbc
                .sql("select id, name, valid_until from campaign where id = any(:ids::uuid[])")
                .param("ids", texts(campaignIds, id -> id))
                .query(RecordMapper.of(Title.class))
                .list()
                .stream()
                .collect(Collectors.toMap(Title::id, it -> it));
    }

    Optional<NormalizedCode> codeOf(CampaignId campaignId, CustomerId owner) {
        return jdbc.sql(
                        """
                        select code as value
                        from coupon
                        where campaign_id = :campaign and customer_id = :owner
                          and state = 'ASSIGNED'
                        """)
                .param("campaign", campaignId.value())
                .param("owner", owner.value())
                .query(RecordMapper.of(NormalizedCode.class))
                .optional();
    }

    /// Returns the customer's 20 newest coupons and waitlist entries. The query names the possible
    /// pools, because `admission` is indexed by pool first.
    List<CustomerClaim> newestClaims(CustomerId customerId, int max) {
        return jdbc.sql(
                        """
                        select campaign.id as campaign_id, name,
                               least(valid_until, revoked_at) as valid_until, %s as revoked,
                               case when state = 'WAITLISTED' then (
                                   select count(*)::integer
                                   from admission ahead
                                   where ahead.pool_id = admission.pool_id and ahead.state = 'WAITLISTED'
                                     and ahead.ticket <= admission.ticket)
                               end as position,
                               (select order_id
                                from coupon
                                join redemption on redemption.coupon_code = coupon.code
                                where coupon.campaign_id = campaign.id
                                  and coupon.customer_id = :customer
                                  and coupon.state = 'ASSIGNED' and redemption.state = 'REDEEMED'
                               ) as order_id
                        from campaign
                        join admission on admission.pool_id = campaign.id
                        where person = :customer and state in ('WAITLISTED', 'ADMITTED')
                          and pool_id = any(array(
                              select campaign_id from coupon
                              where customer_id = :customer and state = 'ASSIGNED'
                              union all
                              select pool_id from pool where state <> 'SETTLED'))
                        order by arrived_at desc
                        limit :max
                        """
                                .formatted(CampaignRepository.IS_REVOKED))
                .param("max", max)
                .param("customer", customerId.value())
                .query(RecordMapper.of(CustomerClaim.class))
                .list();
    }

    /// Locks a customer's coupon until the transaction ends.
    Optional<Coupon> lock(NormalizedCode code, CustomerId owner) {
        return jdbc.sql(
                        """
                        select code, campaign_id, customer_id as owner, claim_id
                        from coupon
                        where code_hash = sha256(:code::bytea) and customer_id = :owner
                          and state = 'ASSIGNED'
                        for no key update
                        """)
                .param("code", code.value())
                .param("owner", owner.value())
                .query(RecordMapper.of(Coupon.class))
                .optional();
    }

    /// Whether an order uses the coupon. Lock the coupon first: this is a separate statement, to
    /// see what was committed while waiting for the lock.
    boolean isInUse(Coupon coupon) {
        return jdbc.sql(
                        """
                        select exists (select 1
                                       from redemption
                                       where coupon_code = :code and state = 'REDEEMED')
                        """)
                .param("code", coupon.code().value())
                .query(Boolean.class)
                .single();
    }

    /// Invalidates the coupon. Lock it first.
    void markReturned(Coupon coupon, Instant now) {
        jdbc.sql(
                        """
                        update coupon
                        set state = 'RETURNED', returned_at = :now
                        where code_hash = sha256(:code::bytea)
                        """)
                .param("now", utc(now))
                .param("code", coupon.code().value())
                .update();
    }

    /// The name and the end of a campaign.
    record Title(UUID id, String name, Instant validUntil) {}
}
