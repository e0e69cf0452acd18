package com.winemall.coupon.audit;

import com.winemall.audit.AuditChanges;
import com.winemall.audit.AuditFacts;
import com.winemall.audit.AuditRule;
import com.winemall.audit.Invariant;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Invariants of coupons, checked on the rows. They hold in each committed state, so there is no
/// grace period.
@Configuration(proxyBeanMethods = false)
class CouponAudit {

    /// The orders whose coupons have changed, and the campaigns that are running or whose coupons
    /// have changed.
    @Bean
    AuditChanges changes() {
        return new AuditChanges(
                """
                select order_id from redemption where updated_at >= :since
                union all
                select order_id
                from coupon
                join redemption on coupon_code = code and redemption.state = 'REDEEMED'
                where returned_at >= :since
                union all
                select campaign_id from coupon where assigned_at >= :since or returned_at >= :since
                union all
                select discount_code_id
                from redemption
                where updated_at >= :since and discount_code_id is not null
                union all
                select pool_id from pool where state <> 'SETTLED'
                """);
    }

    @Bean
    Invariant usedCouponIsAssigned() {
        return new Invariant(
                AuditRule.USED_COUPON_IS_ASSIGNED,
                """
                select redemption.order_id,
                       redemption.order_id || ' uses ' || redemption.coupon_code
                from redemption
                left join coupon on coupon.code_hash = sha256(redemption.coupon_code::bytea)
                where redemption.state = 'REDEEMED' and coupon.state is distinct from 'ASSIGNED'
                  and redemption.discount_code_id is null
                  and (:all or redemption.order_id = any(:ids::uuid[]))
                """);
    }

    @Bean
    Invariant couponsWithinIssued() {
        return new Invariant(
                AuditRule.COUPONS_WITHIN_ISSUED,
                """
                select campaign.id,
                       campaign.id || ' gave ' || assigned.coupons || ' of ' || campaign.issued
                from campaign
                join (select campaign_id, count(*) as coupons
                      from coupon
                      where state = 'ASSIGNED' and (:all or campaign_id = any(:ids::uuid[]))
                      group by campaign_id) assigned on assigned.campaign_id = campaign.id
                where assigned.coupons > campaign.issued
                """);
    }

    /// An edit may set a limit below the existing uses. So a limit is broken only if a use that it
    /// counts was accepted under the current revision.
    @Bean
    Invariant discountCodeWithinLimits() {
        return new Invariant(
                AuditRule.DISCOUNT_CODE_WITHIN_LIMITS,
                """
                select id, id || ' has ' || sum(uses) || ' uses, up to ' || max(uses)
                           || ' per customer'
                from discount_code
                join (select discount_code_id as id, mailbox_hash, count(*) as uses,
                             max(code_revision) as last_revision
                      from redemption
                      where state = 'REDEEMED' and discount_code_id is not null
                        and (:all or discount_code_id = any(:ids::uuid[]))
                      group by discount_code_id, mailbox_hash) used using (id)
                group by id, uses_max, uses_per_customer, revision
                having (sum(uses) > uses_max and max(last_revision) = revision)
                    or bool_or(uses > uses_per_customer and last_revision = revision
                               and mailbox_hash is not null)
                """);
    }

    @Bean
    Invariant campaignMatchesPool() {
        return new Invariant(
                AuditRule.CAMPAIGN_MATCHES_POOL,
                """
                select campaign.id,
                       campaign.id || ' issued ' || campaign.issued || ', its pool has '
                       || coalesce(pool.quantity, 0)
                from campaign
                left join pool_item pool on pool.pool_id = campaign.id
                where pool.quantity is distinct from campaign.issued
                """);
    }

    @Bean
    Invariant couponsAreCounted() {
        return new Invariant(
                AuditRule.COUPONS_ARE_COUNTED,
                """
                select campaign.id, campaign.id || ' counts ' || pool.taken || ', has '
                       || coalesce(assigned.coupons, 0)
                from campaign
                join pool_item pool on pool.pool_id = campaign.id
                left join (select campaign_id, count(*) as coupons
                           from coupon
                           where state = 'ASSIGNED'
                             and (:all or campaign_id = any(:ids::uuid[]))
                           group by campaign_id) assigned on assigned.campaign_id = campaign.id
                where pool.taken <> coalesce(assigned.coupons, 0)
                  and (:all or campaign.id = any(:ids::uuid[]))
                """);
    }

    /// The pool is paused by itself when the difference has lasted for a while.
    @Bean
    Invariant campaignMatchesRedis() {
        return new Invariant(
                AuditRule.CAMPAIGN_MATCHES_REDIS,
                "select pool_id, pool_id || ' is paused' from pool where state = 'PAUSED' and pause_reason = 'DRIFT'");
    }

    @Bean
    Invariant claimHasCoupon() {
        return new Invariant(
                AuditRule.CLAIM_HAS_COUPON,
                """
                select campaign_id, customer_id || ' and ' || campaign_id || ': ' || claim_id
                from (select claim_id, campaign_id, customer_id
                      from coupon
                      where state = 'ASSIGNED'
                        and (:all or campaign_id = any(:ids::uuid[]))) assigned
                full join (select reference as claim_id, pool_id as campaign_id,
                                  person as customer_id
                           from admission
                           where state = 'ADMITTED'
                             and (:all or pool_id = any(:ids::uuid[]))) admitted
                     using (claim_id, campaign_id, customer_id)
                where assigned.claim_id is null or admitted.claim_id is null
                """);
    }

    /// Orders that have a coupon. The audit of the whole shop compares them with its orders.
    @Bean
    AuditFacts liveRedemptions() {
        return new AuditFacts(
                "live-redemptions",
                """
                select order_id, redeemed_at as since
                from redemption
                where state = 'REDEEMED' and order_id > :after
                  and (:all or order_id = any(:ids::uuid[]))
                order by order_id
                limit :limit
                """);
    }
}
