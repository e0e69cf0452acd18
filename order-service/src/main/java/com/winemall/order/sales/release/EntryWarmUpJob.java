package com.winemall.order.sales.release;

import com.winemall.firstcome.admission.AdmissionService;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.PoolTerms;
import com.winemall.order.sales.SaleRepository;
import com.winemall.order.sales.core.sale.Eligibility;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.web.NewEntry;
import com.winemall.starter.IdGenerator;
import com.winemall.tokens.Grade;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Runs the code of an admission once before the first release of this instance, and stores
/// nothing. All customers would otherwise wait while the first batch loads classes, links lambdas
/// and builds serializers.
@Component
public class EntryWarmUpJob {

    private static final Logger log = LoggerFactory.getLogger(EntryWarmUpJob.class);

    private static final Duration AHEAD = Duration.ofHours(1);

    /// The rows that are rolled back stay below the 50 that start a vacuum. It would tell the
    /// planner of a new shop that the tables are empty, just before they fill.
    private static final int ADMISSIONS = 10;

    private final SaleRepository sales;
    private final AdmissionService admissions;
    private final EntryResponseMapper responseMapper;
    private final JsonMapper json;
    private final IdGenerator ids;
    private final Clock clock;
    private volatile boolean hasRun;

    EntryWarmUpJob(
            SaleRepository sales,
            AdmissionService admissions,
            EntryResponseMapper responseMapper,
            JsonMapper json,
            IdGenerator ids,
            Clock clock) {
        this.sales = sales;
        this.admissions = admissions;
        this.responseMapper = responseMapper;
        this.json = json;
        this.ids = ids;
        this.clock = clock;
    }

    @Scheduled(initialDelay = 10, fixedDelay = 10, timeUnit = TimeUnit.SECONDS)
    void runIfReleaseIsNear() {
        if (!hasRun) {
            var horizon = clock.instant().plus(AHEAD);
            Offer.of(sales.currentReleases()).stream()
                    .filter(offer ->
                            offer.items().stream()
                                    .allMatch(it -> it.status() == SaleStatus.SCHEDULED))
                    .map(Offer::first)
                    .filter(it -> it.isRelease() && it.item().position() == 0)
                    .filter(it -> it.opensAt().isBefore(horizon))
                    .findAny()
                    .ifPresent(this::run);
        }
    }

    /// @param release a release that has no pool yet
    public void run(Sale release) {
        hasRun = true;
        var poolId = release.id().value();
        var now = clock.instant();
        admissions.dryRun(
                new PoolTerms(poolId, ADMISSIONS, 1, false, 0, now, null),
                LongStream.rangeClosed(1, ADMISSIONS)
                        .mapToObj(number -> admission(poolId, number, now))
                        .toList());

        json.readValue("{\"quantity\":1}", NewEntry.class);
        // The receipt names no real pool, so it could prove nothing.
        var admitted = new AdmissionResult.Admitted(admission(ids.next(), 1, now), false);
        json.writeValueAsString(
                responseMapper
                        .of(
                                new Offer(List.of(release)),
                                admitted,
                                new Eligibility(Grade.STANDARD, Set.of()))
                        .getBody());
        json.writeValueAsString(EntryResponseMapper.sampleProblem());
        log.atInfo()
                .addKeyValue("saleId", release.id())
                .addKeyValue("millis", Duration.between(now, clock.instant()).toMillis())
                .log("entries warmed up");
    }

    private Admission admission(UUID poolId, long number, Instant now) {
        return new Admission(
                poolId, 0, number, ids.next(), ids.next(), null, 1, 0, number, now, now);
    }
}
