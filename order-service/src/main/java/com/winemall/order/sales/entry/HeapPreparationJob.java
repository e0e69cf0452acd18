package com.winemall.order.sales.entry;

import com.winemall.order.sales.SaleRepository;
import com.winemall.order.sales.core.sale.Sale;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Runs garbage collection on a nearly full heap shortly before a release opens. Arriving visitors
/// fill the old generation, and the entries would otherwise trigger its collection, which stops the
/// process for up to a second.
@Component
class HeapPreparationJob {

    private static final Logger log = LoggerFactory.getLogger(HeapPreparationJob.class);

    private static final int INTERVAL_SECONDS = 5;

    /// Leaves time for the collection to finish before the opening, even on a slow machine.
    private static final Duration LEAD_MIN = Duration.ofSeconds(5);

    /// The window is two intervals wide, so that a delayed run cannot skip it.
    private static final Duration LEAD_MAX = LEAD_MIN.plusSeconds(2L * INTERVAL_SECONDS);

    private static final double NEARLY_FULL = 0.6;

    private final SaleRepository sales;
    private final Clock clock;

    HeapPreparationJob(SaleRepository sales, Clock clock) {
        this.sales = sales;
        this.clock = clock;
    }

    @Scheduled(fixedDelay = INTERVAL_SECONDS, timeUnit = TimeUnit.SECONDS)
    void run() {
        var jvm = Runtime.getRuntime();
        long used = jvm.totalMemory() - jvm.freeMemory();
        if (used > NEARLY_FULL * jvm.maxMemory()
                && isDue(
                        sales.currentReleases().stream().map(Sale::opensAt).toList(),
                        clock.instant())) {
            System.gc();
            log.atInfo()
                    .addKeyValue("freedBytes", used - (jvm.totalMemory() - jvm.freeMemory()))
                    .log("heap collected before a release");
        }
    }

    /// Returns whether the next opening is between [#LEAD_MIN] and [#LEAD_MAX] away. An opening
    /// that is closer, or has just passed, must not be disturbed for a later one.
    static boolean isDue(List<Instant> openings, Instant now) {
        return openings.stream()
                .filter(it -> it.isAfter(now.minus(LEAD_MIN)))
                .min(Instant::compareTo)
                .filter(it -> it.isAfter(now.plus(LEAD_MIN)) && !it.isAfter(now.plus(LEAD_MAX)))
                .isPresent();
    }
}
