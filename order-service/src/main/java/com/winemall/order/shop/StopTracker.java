package com.winemall.order.shop;

import com.winemall.starter.LoadedAtStart;
import com.winemall.starter.database.lock.QueryLock;
import com.winemall.starter.settings.GatewayPresence;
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

/// Tracks the shop's stops with a heartbeat, which an instance writes only while customers can act
/// (ADR 4): a gateway serves them, the provider responds, and no data loss is open. Whatever else
/// keeps the heartbeat from being written, such as the database or overload, is a stop too. The
/// stops are kept in memory, so that checking them costs an order no query.
@Component
public class StopTracker extends LoadedAtStart {

    private static final Logger log = LoggerFactory.getLogger(StopTracker.class);

    /// A shorter gap may be a busy instance.
    private static final Duration OUTAGE_MIN = Duration.ofSeconds(10);

    private final DataLossGate sellingGate;
    private final DataLossShippingGate shippingGate;
    private final GatewayPresence gateways;
    private final PaymentAvailability payments;
    private final StopRepository stops;
    private final Clock clock;
    private final QueryLock lock = new QueryLock();

    private volatile Reading last = new Reading(List.of(), null, System.nanoTime(), false, true);
    private volatile Instant gatewaySeenAt = Instant.EPOCH;
    private volatile boolean isFailing;

    StopTracker(
            DataLossGate sellingGate,
            DataLossShippingGate shippingGate,
            GatewayPresence gateways,
            PaymentAvailability payments,
            StopRepository stops,
            Clock clock) {
        this.sellingGate = sellingGate;
        this.shippingGate = shippingGate;
        this.gateways = gateways;
        this.payments = payments;
        this.stops = stops;
        this.clock = clock;
    }

    /// A stop counts as ongoing until its end is recorded, so that no deadline is enforced between
    /// the end of an outage and the next heartbeat.
    public Stops current() {
        var reading = last;
        boolean hasDataLoss = reading.hasDataLoss() || sellingGate.isSellingStopped();
        boolean hasGap = System.nanoTime() - reading.markedAtNanos() >= OUTAGE_MIN.toNanos();
        return new Stops(
                reading.past(),
                hasDataLoss || hasGap ? reading.servedUntil() : null,
                hasDataLoss || !reading.canPay());
    }

    /// Returns the latest time at which customers are known to have reached the shop. A later
    /// deadline must not be enforced yet, because an outage may just have begun.
    public Instant reachableUntil() {
        var servedUntil = last.servedUntil();
        var seenAt = gateways.lastSeenAt();
        return servedUntil != null && servedUntil.isAfter(seenAt) ? servedUntil : seenAt;
    }

    /// Writes the heartbeat if customers can act, and reads the stops again.
    public void refresh() {
        boolean canPay = payments.check();
        lock.run(() -> {
            var now = clock.instant();
            boolean hasDataLoss =
                    sellingGate.isSellingStopped() || shippingGate.isShippingStopped();
            var seenAt = gateways.lastSeenAt();
            boolean isServing = !hasDataLoss && canPay && !seenAt.equals(gatewaySeenAt);
            gatewaySeenAt = seenAt;
            var mark =
                    isServing
                            ? stops.markServing(now, OUTAGE_MIN, last.hasDataLoss())
                            : stops.lastMark();
            long markedAtNanos = System.nanoTime() - Duration.ofMillis(mark.ageMillis()).toNanos();
            var past = stops.endedAfter(now.minus(HolidayCache.LOOKBACK));
            last = new Reading(past, mark.servedUntil(), markedAtNanos, hasDataLoss, canPay);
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
    /// @param goesOn whether that stop is known to go on. Otherwise only its end may be unrecorded
    public record Stops(List<PastStop> past, @Nullable Instant ongoingSince, boolean goesOn) {}

    private record Reading(
            List<PastStop> past,
            @Nullable Instant servedUntil,
            long markedAtNanos,
            boolean hasDataLoss,
            boolean canPay) {}
}
