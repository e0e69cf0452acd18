package com.winemall.order.shop;

import com.winemall.starter.LoadedAtStart;
import com.winemall.starter.database.lock.QueryLock;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Tracks the shop's stops with a heartbeat, which an instance writes only while customers can pay
/// and collect (ADR 68). A data loss, a restore and an outage all leave a gap in it. The stops are
/// kept in memory, so that checking them costs an order no query.
@Component
public class StopTracker extends LoadedAtStart {

    private static final Logger log = LoggerFactory.getLogger(StopTracker.class);

    /// A shorter gap may be a busy instance.
    private static final Duration OUTAGE_MIN = Duration.ofSeconds(15);

    private final DataLossGate sellingGate;
    private final DataLossShippingGate shippingGate;
    private final StopRepository stops;
    private final Clock clock;
    private final QueryLock lock = new QueryLock();

    private volatile Reading last = new Reading(List.of(), null, false, System.nanoTime());
    private volatile boolean isFailing;

    StopTracker(
            DataLossGate sellingGate,
            DataLossShippingGate shippingGate,
            StopRepository stops,
            Clock clock) {
        this.sellingGate = sellingGate;
        this.shippingGate = shippingGate;
        this.stops = stops;
        this.clock = clock;
    }

    /// A stop counts as ongoing until its end is recorded, so that no deadline is enforced between
    /// the end of an outage and the next heartbeat.
    public Stops current() {
        var reading = last;
        boolean isStopped =
                reading.isStopped()
                        || sellingGate.isSellingStopped()
                        || System.nanoTime() - reading.nanoTime() >= OUTAGE_MIN.toNanos();
        return new Stops(reading.past(), isStopped ? reading.servedUntil() : null);
    }

    /// Writes the heartbeat unless the shop is stopped, and reads the stops again.
    public void refresh() {
        lock.run(() -> {
            var now = clock.instant();
            boolean isStopped = sellingGate.isSellingStopped() || shippingGate.isShippingStopped();
            if (!isStopped) {
                stops.markServing(now, OUTAGE_MIN, last.isStopped());
            }
            last =
                    new Reading(
                            stops.endedAfter(now.minus(HolidayCache.LOOKBACK)),
                            isStopped ? stops.servedUntil().orElse(null) : now,
                            isStopped,
                            System.nanoTime());
        });
    }

    @Scheduled(initialDelay = 2, fixedDelay = 2, timeUnit = TimeUnit.SECONDS)
    void refreshOnSchedule() {
        try {
            refresh();
            isFailing = false;
        } catch (DataAccessException e) {
            if (!isFailing) {
                log.atWarn().setCause(e).log("uptime not recorded; deadlines pause until it is");
            }
            isFailing = true;
        }
    }

    @Override
    protected void load() {
        refresh();
    }

    /// @param past the stops that ended in the last year, the earliest first
    /// @param ongoingSince when the present stop began; null if there is none
    public record Stops(List<PastStop> past, @Nullable Instant ongoingSince) {}

    private record Reading(
            List<PastStop> past, @Nullable Instant servedUntil, boolean isStopped, long nanoTime) {}
}
