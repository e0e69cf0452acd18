package com.winemall.gateway.overload;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/// The control loop of the [WaitingRoom]. It adapts the [AdmissionRate] to the load, and advances
/// the [AdmissionQueue].
@Component
public class AdmissionJob implements SmartLifecycle {

    private static final Duration INTERVAL = Duration.ofMillis(100);

    /// The room stays in use for this long, so that a shared cache is not refilled in a short lull.
    private static final Duration COOL_DOWN = Duration.ofSeconds(5);

    /// The buyers' backlog is remembered with this half-life. A spike of entries is followed by the
    /// winners' sagas, which the gateway cannot see.
    private static final double BUYER_BACKLOG_HALF_LIFE_SECONDS = 1;

    private final AdmissionQueue queue;
    private final LoadMonitor load;
    private final PageLoadTracker pageLoads;
    private volatile double rate = AdmissionRate.MAX;
    private volatile Duration coolDown = Duration.ZERO;
    private volatile Disposable ticking = Disposables.disposed();
    private long tickedAtNanos;
    private double buyerBacklog;

    /// Refreshes beyond the admission rate, as a leaky bucket. If a cache in front serves the
    /// documents, they are the gateway's first sign of a spike.
    private double excessRefreshes;

    AdmissionJob(
            AdmissionQueue queue,
            LoadMonitor load,
            PageLoadTracker pageLoads,
            MeterRegistry meters) {
        this.pageLoads = pageLoads;
        this.queue = queue;
        this.load = load;
        Gauge.builder("winemall.waiting.room.rate", () -> rate)
                .description("New visitors per second that this gateway can admit")
                .register(meters);
    }

    /// Whether visitors arrive faster than they are admitted.
    boolean isRoomInUse() {
        return queue.size() > 0 || coolDown.isPositive();
    }

    void tick(Duration elapsed) {
        pageLoads.advance(elapsed);
        double next = AdmissionRate.next(rate, targetRate(elapsed), elapsed);
        rate = next;
        double excess =
                excessRefreshes + load.takeRefreshCount() - next * elapsed.toMillis() / 1000;
        excessRefreshes = Math.clamp(excess, 0, AdmissionQueue.BURST);
        boolean isCongested = queue.size() > 0 || excess > AdmissionQueue.BURST;
        coolDown = isCongested ? COOL_DOWN : coolDown.minus(elapsed);
        queue.setBackpressure(load.isFarBehind());
        queue.advance(elapsed, next);
    }

    private synchronized void tick() {
        long previous = tickedAtNanos;
        tickedAtNanos = System.nanoTime();
        if (isRunning()) {
            tick(Duration.ofNanos(tickedAtNanos - previous));
        }
    }

    /// A backlog counts only while the shop is saturated. Otherwise it waits for the visitors'
    /// networks or for the payment provider, and fewer visitors would not shorten it.
    private double targetRate(Duration elapsed) {
        double halfLives = elapsed.toMillis() / 1000.0 / BUYER_BACKLOG_HALF_LIFE_SECONDS;
        buyerBacklog = Math.max(load.buyerBacklog(), buyerBacklog / Math.pow(2, halfLives));
        double backlog = Math.max(buyerBacklog, pageLoads.backlog());
        return backlog >= 1 && load.isSaturated()
                ? AdmissionRate.whileSaturated(pageLoads.throughput(), backlog)
                : AdmissionRate.MAX;
    }

    @Override
    public synchronized void start() {
        tickedAtNanos = System.nanoTime();
        coolDown = Duration.ZERO;
        ticking = Mono.delay(INTERVAL).repeat().subscribe(_ -> tick());
    }

    @Override
    public synchronized void stop() {
        ticking.dispose();
    }

    @Override
    public boolean isRunning() {
        return !ticking.isDisposed();
    }

    /// Stops after the web server, whose graceful shutdown waits for the held requests.
    @Override
    public int getPhase() {
        return 1;
    }
}
