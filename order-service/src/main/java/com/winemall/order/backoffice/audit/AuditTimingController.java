package com.winemall.order.backoffice.audit;

import com.winemall.audit.order.AuditTimingApi;
import com.winemall.order.shop.DataLossShippingGate;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import org.springframework.web.bind.annotation.RestController;

@RestController
class AuditTimingController implements AuditTimingApi {

    private final DataLossShippingGate shippingGate;
    private final ReleaseScheduleRepository schedule;
    private final Clock clock;

    AuditTimingController(
            DataLossShippingGate shippingGate, ReleaseScheduleRepository schedule, Clock clock) {
        this.shippingGate = shippingGate;
        this.schedule = schedule;
        this.clock = clock;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public AuditTiming timing() {
        return new AuditTiming(
                shippingGate.readyForAudit(), schedule.isReleaseStarting(clock.instant()));
    }
}
