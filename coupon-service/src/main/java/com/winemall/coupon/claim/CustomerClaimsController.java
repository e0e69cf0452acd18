package com.winemall.coupon.claim;

import static com.winemall.starter.database.jdbc.SqlTimes.instant;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/// For staff: the coupons that a customer has or waits for, without their codes.
@RestController
class CustomerClaimsController {

    private final JdbcClient jdbc;

    CustomerClaimsController(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Lists the customer's 20 newest claims.
    ///
    /// @param id the customer ID
    @Operation(
            summary = "List a customer's coupon claims",
            description =
                    """
                    Returns the 20 most recent coupons and waitlist entries, without coupon codes.
                    """)
    @RolesAllowed("SUPPORT")
    @GetMapping("/api/customers/{id}/claims")
    List<CustomerClaim> list(@PathVariable UUID id) {
        return jdbc.sql(
                        """
                        select campaign.id, name, least(valid_until, revoked_at) as valid_until,
                               case when state = 'WAITING' then (
                                   select count(*)::integer
                                   from place ahead
                                   where ahead.pool_id = place.pool_id and ahead.state = 'WAITING'
                                     and ahead.ticket <= place.ticket)
                               end as position,
                               (select order_id
                                from coupon
                                join redemption on redemption.coupon_code = coupon.code
                                where coupon.campaign_id = campaign.id and customer_id = :customer
                                  and coupon.state = 'ASSIGNED' and redemption.state = 'REDEEMED'
                               ) as order_id
                        from campaign
                        join place on place.pool_id = campaign.id
                        where person = :customer and state in ('WAITING', 'ADMITTED')
                        order by arrived_at desc
                        limit 20
                        """)
                .param("customer", id)
                .query((row, _) ->
                        new CustomerClaim(
                                row.getObject("id", UUID.class),
                                row.getString("name"),
                                instant(row, "valid_until"),
                                row.getObject("position", Integer.class),
                                row.getObject("order_id", UUID.class)))
                .list();
    }

    /// A customer's coupon or waitlist entry, as shown to staff.
    ///
    /// @param campaignId the campaign ID
    /// @param name the campaign name
    /// @param validUntil the end of the validity period
    /// @param position the waitlist position; absent if the customer has the coupon
    /// @param orderId the ID of the order that uses the coupon, if any
    record CustomerClaim(
            UUID campaignId,
            String name,
            Instant validUntil,
            @Nullable Integer position,
            @Nullable UUID orderId) {}
}
