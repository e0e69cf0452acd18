package com.winemall.coupon.wallet;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.coupon.campaign.CampaignRepository;
import com.winemall.coupon.campaign.CouponTerms;
import com.winemall.coupon.campaign.EligibleLines;
import com.winemall.coupon.code.NormalizedCode;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads a customer's coupons, with the orders that use them.
@Repository
class OwnCouponRepository {

    private static final RecordMapper<Row> ROW = CouponTerms.mapperOf(Row.class);

    private final JdbcClient jdbc;

    OwnCouponRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Newest first.
    PageOf<OwnCoupon> page(CustomerId owner, Paging paging) {
        var content =
                jdbc.sql(
                                """
                                select coupon.code, campaign.id, redemption.order_id,
                                       campaign.discount_type, campaign.discount_value,
                                       campaign.discount_max, campaign.minimum_subtotal,
                                       campaign.valid_from, campaign.valid_until, %s as revoked
                                from coupon
                                join campaign on campaign.id = coupon.campaign_id
                                left join redemption
                                    on redemption.coupon_code = coupon.code
                                    and redemption.state = 'REDEEMED'
                                where coupon.customer_id = :customer and coupon.state = 'ASSIGNED'
                                order by coupon.assigned_at desc, coupon.code desc
                                limit :size offset :offset
                                """
                                        .formatted(CampaignRepository.IS_REVOKED))
                        .param("customer", owner.value())
                        .param("size", paging.size())
                        .param("offset", paging.offset())
                        .query((row, number) -> ROW.mapRow(row, number).toOwnCoupon())
                        .list();
        return PageOf.of(content, paging, () -> count(owner));
    }

    private long count(CustomerId owner) {
        return jdbc.sql(
                        """
                        select count(*)
                        from coupon
                        where customer_id = :customer and state = 'ASSIGNED'
                        """)
                .param("customer", owner.value())
                .query(Long.class)
                .single();
    }

    /// The query names the running pools, because `admission` is indexed by pool first.
    List<Wallet.CouponWaitlistPlace> waitlistsOf(CustomerId customer) {
        return jdbc.sql(
                        """
                        select campaign.id as campaign_id, name,
                               (select count(*) from admission ahead
                                where ahead.pool_id = own.pool_id and ahead.state = 'WAITLISTED'
                                  and ahead.ticket <= own.ticket) as position
                        from admission own
                        join campaign on campaign.id = pool_id
                        where pool_id = any(array(select pool_id from pool where state <> 'SETTLED'))
                          and person = :customer and own.state = 'WAITLISTED'
                        order by arrived_at desc
                        """)
                .param("customer", customer.value())
                .query(RecordMapper.of(Wallet.CouponWaitlistPlace.class))
                .list();
    }

    private record Row(
            NormalizedCode code,
            CampaignId id,
            CouponTerms terms,
            @Nullable OrderId orderId,
            boolean revoked) {

        OwnCoupon toOwnCoupon() {
            return new OwnCoupon(
                    code.readable(),
                    id,
                    terms.discount(),
                    terms.minimumSubtotal(),
                    orderId != null,
                    orderId,
                    terms.validity().from(),
                    terms.validity().until(),
                    terms.discount().on(EligibleLines.ALL),
                    revoked);
        }
    }
}
