package com.winemall.order.backoffice.audit;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.audit.order.AuditTimingApi;
import com.winemall.order.shop.ShippingStop;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.RestController;

@RestController
class AuditTimingController implements AuditTimingApi {

    private final ShippingStop shippingStop;
    private final JdbcClient jdbc;
    private final Clock clock;

    AuditTimingController(ShippingStop shippingStop, JdbcClient jdbc, Clock clock) {
        this.shippingStop = shippingStop;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public AuditTiming timing() {
        return new AuditTiming(shippingStop.readyForAudit(), isReleaseStarting());
    }

    /// Whether a release, or one of its tiers, opens or has opened within five minutes of now. Its
    /// crowd arrives before that opening, and its winners pay after it.
    private boolean isReleaseStarting() {
        return jdbc.sql(
                        """
                        select exists (
                            select from sale
                            cross join lateral (
                                select opens_at
                                union all
                                select (tier ->> 'opensAt')::timestamptz
                                from jsonb_array_elements(tiers) as tier) as opening (at)
                            where kind = 'RELEASE' and status <> 'CLOSED'
                              and opening.at between :now - interval '5 minutes' and :now + interval '5 minutes')
                        """)
                .param("now", utc(clock.instant()))
                .query(Boolean.class)
                .single();
    }
}
