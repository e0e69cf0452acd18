package com.winemall.order.shop;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.audit.AuditRule;
import com.winemall.audit.order.NoticedDataLoss;
import com.winemall.starter.database.dataloss.DataLoss;
import com.winemall.starter.database.dataloss.DataLossService;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Suspends shipping between a data loss and the first audit after it, because any order may have
/// lost its cancellation, its refund or its shipment (ADR 68). Resolving the data loss does not end
/// this stop.
@Component
public class DataLossShippingGate {

    private static final Logger log = LoggerFactory.getLogger(DataLossShippingGate.class);

    /// An audit that began sooner after a data loss would take the last payments before it for
    /// steps that are still in progress.
    private static final Duration GRACE = AuditRule.PAYMENT_MATCHES_PROVIDER.grace();

    private static final Duration READING_LIFETIME = Duration.ofSeconds(1);

    private final DataLossService dataLossService;
    private final DataLossGate gate;
    private final JdbcClient jdbc;
    private final Clock clock;

    private volatile @Nullable Reading lastReading;

    DataLossShippingGate(
            DataLossService dataLossService, DataLossGate gate, JdbcClient jdbc, Clock clock) {
        this.dataLossService = dataLossService;
        this.gate = gate;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// This queries the database, so call it only when an order is about to be dispatched.
    public boolean isShippingStopped() {
        // The unnoticed loss is checked first. Otherwise a loss that is noticed between the two
        // checks would be missed by both.
        return gate.mayHaveUnnoticedLoss() || !unaudited().isEmpty();
    }

    /// Like [#isShippingStopped], but up to a second old. It is for responses, which only show it.
    public boolean wasShippingJustStopped() {
        var known = lastReading;
        var now = clock.instant();
        if (known == null || !now.isBefore(known.at().plus(READING_LIFETIME))) {
            known = new Reading(isShippingStopped(), now);
            lastReading = known;
        }
        return known.isStopped();
    }

    /// Returns the data losses for which an audit counts if it begins now. There are none until the
    /// latest is old enough, so that one audit serves all databases of a server.
    public Set<NoticedDataLoss> readyForAudit() {
        var dataLosses = unaudited();
        var limit = clock.instant().minus(GRACE);
        return dataLosses.stream().allMatch(it -> it.noticedAt().isBefore(limit))
                ? dataLosses
                : Set.of();
    }

    /// Returns the data losses of this service's database that no audit has followed yet.
    public List<DataLoss> unauditedLocalLosses() {
        return dataLossService.readNewestFirst().stream()
                .takeWhile(
                        it -> !isAudited(new NoticedDataLoss(DataLossGate.ORDERS, it.noticedAt())))
                .toList();
    }

    /// Call it in the transaction that puts the orders on hold which that audit has named.
    public void recordAudit(Set<NoticedDataLoss> dataLosses) {
        for (var loss : dataLosses) {
            jdbc.sql(
                            "insert into audited_data_loss (service, noticed_at) values (:service, :at) on conflict do nothing")
                    .param("service", loss.service())
                    .param("at", utc(loss.noticedAt()))
                    .update();
            log.atInfo()
                    .addKeyValue("target", loss.service())
                    .log("shop audited after a data loss");
        }
    }

    private Set<NoticedDataLoss> unaudited() {
        return gate.lastDataLosses().stream()
                .filter(it -> !isAudited(it))
                .collect(Collectors.toSet());
    }

    private boolean isAudited(NoticedDataLoss loss) {
        return jdbc.sql(
                        "select exists (select from audited_data_loss where service = :service and noticed_at = :at)")
                .param("service", loss.service())
                .param("at", utc(loss.noticedAt()))
                .query(Boolean.class)
                .single();
    }

    private record Reading(boolean isStopped, Instant at) {}
}
