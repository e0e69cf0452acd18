package com.winemall.coupon.audit;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.audit.order.CouponRepairApi;
import com.winemall.audit.order.OrderTrace;
import com.winemall.contracts.CustomerId;
import com.winemall.coupon.code.NormalizedCode;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CouponRepairController implements CouponRepairApi {

    private final JdbcClient jdbc;
    private final TransactionOperations transaction;
    private final Clock clock;

    CouponRepairController(JdbcClient jdbc, TransactionOperations transaction, Clock clock) {
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.clock = clock;
    }

    @RolesAllowed("ADMIN")
    @Override
    public OrderTrace trace(UUID id) {
        return jdbc.sql(
                        """
                        select coupon.customer_id, redemption.coupon_code
                        from redemption join coupon on coupon.code = redemption.coupon_code
                        where redemption.order_id = :id and redemption.state = 'REDEEMED'
                        """)
                .param("id", id)
                .query((row, _) ->
                        new OrderTrace(
                                new CustomerId(row.getObject("customer_id", UUID.class)),
                                List.of(),
                                row.getString("coupon_code")))
                .optional()
                .orElse(OrderTrace.NONE);
    }

    @RolesAllowed("ADMIN")
    @Override
    public boolean redeem(UUID id, LostRedemption body, boolean preview) {
        return transaction.execute(_ -> redeemLocked(id, body, preview));
    }

    private boolean redeemLocked(UUID id, LostRedemption body, boolean preview) {
        var code = NormalizedCode.of(body.couponCode()).map(NormalizedCode::symbols).orElse("");
        // Commands lock the coupon, too, before they read its redemptions.
        boolean isAssigned =
                jdbc.sql(
                                "select true from coupon where code = :code and state = 'ASSIGNED' for update")
                        .param("code", code)
                        .query(Boolean.class)
                        .optional()
                        .isPresent();
        boolean isTaken =
                jdbc.sql(
                                """
                                select exists (select from redemption
                                               where order_id = :id or coupon_code = :code and state = 'REDEEMED')
                                """)
                        .param("id", id)
                        .param("code", code)
                        .query(Boolean.class)
                        .single();
        if (isAssigned && !isTaken && !preview) {
            jdbc.sql(
                            """
                            insert into redemption (order_id, coupon_code, state, discount, redeemed_at, updated_at)
                            values (:id, :code, 'REDEEMED', :discount, :now, :now)
                            """)
                    .param("id", id)
                    .param("code", code)
                    .param("discount", body.discount())
                    .param("now", utc(clock.instant()))
                    .update();
        }
        return isAssigned && !isTaken;
    }
}
