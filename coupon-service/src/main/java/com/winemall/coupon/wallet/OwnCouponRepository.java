package com.winemall.coupon.wallet;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.coupon.campaign.CouponTerms;
import com.winemall.coupon.code.NormalizedCode;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads a customer's coupons, with the orders that use them.
@Repository
class OwnCouponRepository {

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
                                       campaign.valid_from, campaign.valid_until
                                from coupon
                                join campaign on campaign.id = coupon.campaign_id
                                left join redemption
                                    on redemption.coupon_code = coupon.code
                                    and redemption.state = 'REDEEMED'
                                where coupon.customer_id = :customer and coupon.state = 'ASSIGNED'
                                order by coupon.assigned_at desc, coupon.code desc
                                limit :size offset :offset
                                """)
                        .param("customer", owner.value())
                        .param("size", paging.size())
                        .param("offset", paging.offset())
                        .query(OwnCouponRepository::ownCoupon)
                        .list();
        long total =
                jdbc.sql(
                                """
                                select count(*)
                                from coupon
                                where customer_id = :customer and state = 'ASSIGNED'
                                """)
                        .param("customer", owner.value())
                        .query(Long.class)
                        .single();
        return PageOf.of(content, paging, total);
    }

    private static OwnCoupon ownCoupon(ResultSet row, int number) throws SQLException {
        var terms = CouponTerms.read(row);
        var order = row.getObject("order_id", UUID.class);
        return new OwnCoupon(
                new NormalizedCode(row.getString("code")).readable(),
                new CampaignId(row.getObject("id", UUID.class)),
                terms.discount(),
                terms.minimumSubtotal(),
                order != null,
                order == null ? null : new OrderId(order),
                terms.validity().from(),
                terms.validity().until());
    }
}
