package com.winemall.coupon.wallet;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CouponCode;
import com.winemall.contracts.OrderId;
import com.winemall.coupon.campaign.CouponTerms;
import com.winemall.coupon.campaign.Discount;
import com.winemall.coupon.code.NormalizedCode;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// A customer's coupons, with the orders that use them.
@RestController
class OwnCouponController {

    private final JdbcClient jdbc;

    OwnCouponController(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Newest first, including used and expired ones.
    @Operation(
            summary = "List your coupons",
            description = "To redeem a coupon, send its code as an order's `couponCode`.")
    @RolesAllowed("CUSTOMER")
    @GetMapping("/api/coupons")
    PageOf<OwnCoupon> own(Caller caller, @Valid Paging paging) {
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
                        .param("customer", caller.id().value())
                        .param("size", paging.size())
                        .param("offset", paging.offset())
                        .query(OwnCouponController::ownCoupon)
                        .list();
        long total =
                jdbc.sql(
                                """
                                select count(*)
                                from coupon
                                where customer_id = :customer and state = 'ASSIGNED'
                                """)
                        .param("customer", caller.id().value())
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

    /// A coupon owned by the current customer.
    ///
    /// @param code the code to send as an order's `couponCode`
    /// @param campaignId the campaign ID
    /// @param discount the discount that a coupon gives
    /// @param minimumSubtotal the minimum order subtotal, in minor units of the shop's currency
    /// @param used whether an order uses the coupon; an order that ends unpaid releases it
    /// @param usedByOrder the ID of the order that uses the coupon, if any
    /// @param validFrom the start of the validity period; absent if valid immediately
    /// @param validUntil the end of the validity period
    record OwnCoupon(
            CouponCode code,
            CampaignId campaignId,
            Discount discount,
            long minimumSubtotal,
            boolean used,
            @Nullable OrderId usedByOrder,
            @Nullable Instant validFrom,
            Instant validUntil) {}
}
