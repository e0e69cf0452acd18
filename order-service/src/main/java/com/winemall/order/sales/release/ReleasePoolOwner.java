package com.winemall.order.sales.release;

import com.winemall.contracts.SaleId;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.PoolOwner;
import com.winemall.firstcome.pool.WaitlistPosition;
import com.winemall.order.sales.SaleChangeService;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/// Receives the decisions of the pools of releases. [SaleChangeService] is looked up lazily,
/// because it depends on the pools, which depend on this class.
@Component
class ReleasePoolOwner implements PoolOwner {

    private static final Logger log = LoggerFactory.getLogger(ReleasePoolOwner.class);

    private final ReleaseAdmissionHandler admissionHandler;
    private final WaitlistNotifier waitlists;
    private final ObjectProvider<SaleChangeService> changes;
    private final Clock clock;

    ReleasePoolOwner(
            ReleaseAdmissionHandler admissionHandler,
            WaitlistNotifier waitlists,
            ObjectProvider<SaleChangeService> changes,
            Clock clock) {
        this.admissionHandler = admissionHandler;
        this.waitlists = waitlists;
        this.changes = changes;
        this.clock = clock;
    }

    @Override
    public Map<Admission, String> admitted(List<Admission> admissions) {
        var now = clock.instant();
        var rejected = admissionHandler.admitted(admissions, now);
        waitlists.admitted(
                admissions.stream().filter(it -> !rejected.containsKey(it)).toList(), now);
        return rejected;
    }

    @Override
    public void lost(List<Admission> admissions) {
        admissionHandler.lost(admissions);
    }

    @Override
    public void joined(List<WaitlistPosition> positions) {
        waitlists.joined(positions);
    }

    @Override
    public void unserved(List<Admission> admissions) {
        waitlists.unserved(admissions);
    }

    @Override
    public void leftWaitlist(List<Admission> admissions) {
        waitlists.leftWaitlist(admissions);
    }

    @Override
    public void waitlistMoved(List<WaitlistPosition> head, Instant at) {
        waitlists.waitlistMoved(head, at);
    }

    @Override
    public void settling(UUID poolId) {
        changes.getObject().beforeSettling(new SaleId(poolId));
    }

    @Override
    public void settled(UUID itemId, long withdrawn) {
        var id = new SaleId(itemId);
        changes.getObject().admissionsStored(id);
        log.atInfo()
                .addKeyValue("saleId", id)
                .addKeyValue("withdrawn", withdrawn)
                .log("all admissions stored");
    }
}
