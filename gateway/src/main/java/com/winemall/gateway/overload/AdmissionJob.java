package com.winemall.gateway.overload;

import com.sun.management.OperatingSystemMXBean;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.management.ManagementFactory;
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

    /// For this long after buyers had to wait, arrivals get only idle processor time. A spike of
    /// entries is followed by the winners' sagas and checkouts, whose delay the gateway would see
    /// too late.
    private static final Duration BUYERS_FIRST = Duration.ofSeconds(15);

    private static final double BUYERS_FIRST_CONGESTION = 4;

    private static final double SATURATED_CPU_LOAD = 0.9;
    private static final int TICKS_PER_CPU_SAMPLE = 5;

    private final OperatingSystemMXBean system =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final AdmissionQueue queue;
    private final LoadMonitor load;
    private final PageLoadTracker pageLoads;
    private volatile double rate = AdmissionRate.MAX;
    private volatile Duration coolDown = Duration.ZERO;
    private volatile Disposable ticking = Disposables.disposed();
    private long tickedAtNanos;
    private int ticksUntilCpuSample;
    private double cpuLoad;
    private Duration buyersFirst = Duration.ZERO;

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
        buyersFirst =
                load.buyerCongestion() >= BUYERS_FIRST_CONGESTION
                        ? BUYERS_FIRST
                        : buyersFirst.minus(elapsed);
        double next =
                AdmissionRate.next(
                        rate, Math.max(load.congestion(), pageLoadCongestion()), elapsed);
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

    /// Page loads count only while the processors are saturated. Otherwise they are slow because of
    /// the visitors' networks, and throttling would waste capacity.
    private double pageLoadCongestion() {
        double congestion =
                buyersFirst.isPositive() ? Double.POSITIVE_INFINITY : pageLoads.congestion();
        if (congestion < 1) {
            return 0;
        }
        if (--ticksUntilCpuSample <= 0) {
            ticksUntilCpuSample = TICKS_PER_CPU_SAMPLE;
            cpuLoad = system.getCpuLoad();
        }
        return cpuLoad >= SATURATED_CPU_LOAD || !load.admits(Priority.WATCHING) ? congestion : 0;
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
