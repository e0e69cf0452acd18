package com.winemall.coupon.audit;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.audit.order.CouponRepairApi;
import com.winemall.audit.order.OrderTrace;
import com.winemall.coupon.campaign.DiscountCode;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds and restores redemptions, for repairs after a data loss.
@Repository
class CouponRepairRepository {

    private final JdbcClient jdbc;

    CouponRepairRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    OrderTrace trace(UUID orderId) {
        return jdbc.sql(
                        """
                        select coalesce(coupon.customer_id, redemption.redeemed_by) as customer_id,
                               coalesce(coupon.code, discount_code.code) as promo_code,
                               '[]'::jsonb as lines
                        from redemption
                        left join coupon on coupon.code_hash = sha256(redemption.coupon_code::bytea)
                        left join discount_code on discount_code.id = redemption.discount_code_id
                        where redemption.order_id = :id and redemption.state = 'REDEEMED'
                          and coalesce(coupon.code, discount_code.code) is not null
                        """)
                .param("id", orderId)
                .query(RecordMapper.of(OrderTrace.class))
                .optional()
                .orElse(OrderTrace.NONE);
    }

    /// @return false if no customer has this coupon
    boolean lockAssigned(String code) {
        return jdbc.sql(
                        "select true from coupon where code_hash = sha256(:code::bytea) and state = 'ASSIGNED' for update")
                .param("code", code)
                .query(Boolean.class)
                .optional()
                .isPresent();
    }

    /// Whether the order has a redemption in any state, or the coupon is in use.
    boolean hasRedemption(UUID orderId, @Nullable String code) {
        return jdbc.sql(
                        """
                        select exists (select from redemption
                                       where order_id = :id or coupon_code = :code and state = 'REDEEMED')
                        """)
                .param("id", orderId)
                .param("code", code)
                .query(Boolean.class)
                .single();
    }

    void addDiscountCodeUse(
            UUID orderId, DiscountCode code, CouponRepairApi.LostRedemption lost, Instant now) {
        jdbc.sql(
                        """
                        insert into redemption (order_id, discount_code_id, redeemed_by, mailbox_hash, state,
                                                discount, code_revision, minimum_subtotal, redeemed_at,
                                                updated_at)
                        values (:id, :code, :customer, :mailboxHash, 'REDEEMED', :discount, :revision,
                                :minimum, :now, :now)
                        """)
                .param("id", orderId)
                .param("code", code.id().value())
                .param("revision", code.revision())
                .param("minimum", code.terms().minimumSubtotal())
                .param("customer", lost.customerId().value())
                .param("mailboxHash", lost.mailboxHash())
                .param("discount", lost.discount())
                .param("now", utc(now))
                .update();
    }

    void addRedemption(UUID orderId, String code, long discount, Instant now) {
        jdbc.sql(
                        """
                        insert into redemption (order_id, coupon_code, state, discount, redeemed_at, updated_at)
                        values (:id, :code, 'REDEEMED', :discount, :now, :now)
                        """)
                .param("id", orderId)
                .param("code", code)
                .param("discount", discount)
                .param("now", utc(now))
                .update();
    }
}
