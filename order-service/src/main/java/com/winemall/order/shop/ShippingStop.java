package com.winemall.order.shop;

import static com.winemall.starter.jdbc.Rows.utc;

import com.winemall.audit.AuditRule;
import com.winemall.audit.order.NoticedRewind;
import com.winemall.starter.rewind.Rewind;
import com.winemall.starter.rewind.Rewinds;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// No order leaves the shop between a rewind and the first audit after it, because any order may
/// have lost its cancellation, its refund or its shipment (ADR 68). Resolving the rewind does not
/// end this stop.
@Component
public class ShippingStop {

    private static final Logger log = LoggerFactory.getLogger(ShippingStop.class);

    /// An audit that began sooner after a rewind would take the last payments before it for steps
    /// that are still under way.
    private static final Duration GRACE = AuditRule.PAYMENT_MATCHES_PROVIDER.grace();

    private final Rewinds own;
    private final RewindGate gate;
    private final JdbcClient jdbc;
    private final Clock clock;

    ShippingStop(Rewinds own, RewindGate gate, JdbcClient jdbc, Clock clock) {
        this.own = own;
        this.gate = gate;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// It asks the database, so call it only when an order is about to leave.
    public boolean isInForce() {
        // The unnoticed loss is checked first. Otherwise a loss that is noticed between the two
        // checks would be missed by both.
        return gate.mayHaveUnnoticedLoss() || !unaudited().isEmpty();
    }

    /// Returns the rewinds for which an audit counts if it begins now. There are none until the
    /// latest is old enough, so that one audit serves all databases of a server.
    public Set<NoticedRewind> readyForAudit() {
        var rewinds = unaudited();
        var limit = clock.instant().minus(GRACE);
        return rewinds.stream().allMatch(it -> it.noticedAt().isBefore(limit)) ? rewinds : Set.of();
    }

    /// Returns the rewinds of this service's database that no audit has followed yet.
    public List<Rewind> ownUnaudited() {
        return own.readNewestFirst().stream()
                .takeWhile(it -> !isAudited(new NoticedRewind(RewindGate.ORDERS, it.noticedAt())))
                .toList();
    }

    /// Call it in the transaction that puts the orders on hold which that audit has named.
    public void recordAudit(Set<NoticedRewind> rewinds) {
        for (var rewind : rewinds) {
            jdbc.sql(
                            "insert into audited_rewind (service, noticed_at) values (:service, :at) on conflict do nothing")
                    .param("service", rewind.service())
                    .param("at", utc(rewind.noticedAt()))
                    .update();
            log.atInfo().addKeyValue("target", rewind.service()).log("shop audited after a rewind");
        }
    }

    private Set<NoticedRewind> unaudited() {
        return gate.lastRewinds().stream().filter(it -> !isAudited(it)).collect(Collectors.toSet());
    }

    private boolean isAudited(NoticedRewind rewind) {
        return jdbc.sql(
                        "select exists (select from audited_rewind where service = :service and noticed_at = :at)")
                .param("service", rewind.service())
                .param("at", utc(rewind.noticedAt()))
                .query(Boolean.class)
                .single();
    }
}
