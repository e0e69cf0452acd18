package com.winemall.gateway.overload;

import com.sun.management.OperatingSystemMXBean;
import com.winemall.gateway.client.Client;
import com.winemall.gateway.client.Quota;
import com.winemall.gateway.client.QuotaFactory;
import com.winemall.gateway.routing.ServiceBulkhead;
import com.winemall.gateway.server.NettyExchange;
import com.winemall.gateway.server.RecentDelay;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.netty.http.HttpResources;
import reactor.netty.resources.LoopResources;

/// Detects overload from three signals: event loop lag, queued entries and in-flight read requests.
/// The [WaitingRoom] also reacts to CPU load, token refresh latency and upstream queueing.
/// Thread-safe.
@Component
public class LoadMonitor implements SmartLifecycle {

    private static final Duration PROBE_INTERVAL = Duration.ofMillis(100);

    /// The lag is the minimum of this many probes, so that a single pause of the JVM does not cause
    /// load shedding.
    private static final int PROBES = 3;

    /// An IP address's reads and entries above this cap are served but not counted as load.
    /// Otherwise one address could trigger load shedding for everyone.
    private static final int COUNTED_PER_ADDRESS_MAX = 25;

    private static final double SATURATED_CPU_LOAD = 0.9;
    private static final Duration SATURATED_REFRESH_LATENCY = Duration.ofSeconds(1);

    /// The event loops wait this long for a processor if the gateway may use only some of the
    /// machine's, which the CPU load does not show.
    private static final double SATURATED_LAG_MILLIS = 5;

    /// Shorter samples of the CPU load would be too coarse, because the kernel counts in ticks.
    private static final Duration CPU_SAMPLE_MIN = Duration.ofMillis(250);

    // The targets of the buyers' backlog.
    private static final double QUEUEING_TARGET_MILLIS = 150;
    private static final double ENTRIES_TARGET = 200;

    /// The weight of a probe in the moving average of the lag.
    private static final double SMOOTHING = 0.25;

    private final OperatingSystemMXBean system =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final ServiceBulkhead serviceBulkhead;
    private final RecentDelay refreshLatency = new RecentDelay();
    private final AtomicInteger refreshes = new AtomicInteger();
    private final AtomicInteger entries = new AtomicInteger();
    private final Quota countedEntries;
    private final Quota requests;
    private final long[] lagsNanos = new long[PROBES];
    private int probes;
    private double cpuLoad;
    private long cpuSampledAtNanos = System.nanoTime();
    private double meanLagMillis;
    private volatile long lagNanos;
    private volatile Disposable probing = Disposables.disposed();

    LoadMonitor(QuotaFactory quotas, ServiceBulkhead serviceBulkhead, MeterRegistry meters) {
        this.serviceBulkhead = serviceBulkhead;
        requests = quotas.create("load", Integer.MAX_VALUE, COUNTED_PER_ADDRESS_MAX);
        countedEntries =
                quotas.create("load-of-entries", Integer.MAX_VALUE, COUNTED_PER_ADDRESS_MAX);
        Gauge.builder("winemall.entries.waiting", entries::get)
                .description("Entries and claims that wait at the gateway for their response")
                .register(meters);
    }

    /// Returns false while work of this priority is being shed.
    public boolean admits(Priority priority) {
        return lagNanos <= priority.lagMax.toNanos()
                && countedEntries.used() <= priority.entriesMax
                && requests.used() <= priority.requestsMax;
    }

    /// Whether this machine, the gateway or user-service has no capacity for further visitors.
    boolean isSaturated() {
        return !admits(Priority.WATCHING)
                || meanLagMillis() > SATURATED_LAG_MILLIS
                || refreshLatency.get().compareTo(SATURATED_REFRESH_LATENCY) > 0
                || cpuLoad() >= SATURATED_CPU_LOAD;
    }

    /// Not thread-safe: only the ticks of the [AdmissionJob] call this, one after another.
    private double cpuLoad() {
        if (System.nanoTime() - cpuSampledAtNanos >= CPU_SAMPLE_MIN.toNanos()) {
            cpuSampledAtNanos = System.nanoTime();
            cpuLoad = system.getCpuLoad();
        }
        return cpuLoad;
    }

    /// Returns what waits of entries, checkouts, payments and staff, as a multiple of its target.
    double buyerBacklog() {
        return Math.max(
                countedEntries.used() / ENTRIES_TARGET,
                serviceBulkhead.queueingDelay().toMillis() / QUEUEING_TARGET_MILLIS);
    }

    /// Whether the event loops have been a second late on average. A single GC pause is not enough.
    boolean isFarBehind() {
        return meanLagMillis() > Priority.BROWSING.lagMax.toMillis();
    }

    private synchronized double meanLagMillis() {
        return meanLagMillis;
    }

    /// Records a successful refresh. Failures do not count, so an outage throttles no visitor.
    public void recordRefresh(long startNanos) {
        refreshLatency.recordSince(startNanos);
        refreshes.incrementAndGet();
    }

    /// Returns the number of refreshes since the previous call.
    int takeRefreshCount() {
        return refreshes.getAndSet(0);
    }

    /// Counts an entry until it has its outcome.
    public void countEntry(Client client, CompletableFuture<?> outcome) {
        entries.incrementAndGet();
        var counted = countedEntries.tryTake(client);
        var _ =
                outcome.whenComplete((_, _) -> {
                    entries.decrementAndGet();
                    if (counted != null) {
                        counted.close();
                    }
                });
    }

    /// Counts a request only until its response begins, so that a client that reads slowly does not
    /// count as load.
    Mono<Void> countRequest(NettyExchange exchange, Supplier<Mono<Void>> serving) {
        return Mono.defer(() -> {
            var counted = requests.tryTake(new Client(null, exchange.address()));
            if (counted == null) {
                return serving.get();
            }
            exchange.beforeResponse(_ -> counted.close());
            return Mono.defer(serving).doFinally(_ -> counted.close());
        });
    }

    /// Probes the event loops round-robin, with one probe in flight at a time.
    @Override
    public void start() {
        var loops = HttpResources.get().onServer(LoopResources.DEFAULT_NATIVE);
        probing =
                Mono.delay(PROBE_INTERVAL)
                        .then(Mono.defer(() -> probe(loops.next())))
                        .repeat()
                        .subscribe(this::recordLag);
    }

    private static Mono<Long> probe(Executor loop) {
        long sent = System.nanoTime();
        return Mono.fromFuture(CompletableFuture.supplyAsync(() -> System.nanoTime() - sent, loop));
    }

    synchronized void recordLag(long nanos) {
        probes = (probes + 1) % PROBES;
        lagsNanos[probes] = nanos;
        meanLagMillis += SMOOTHING * (nanos / 1e6 - meanLagMillis);
        lagNanos = Arrays.stream(lagsNanos).min().orElseThrow();
    }

    @Override
    public void stop() {
        probing.dispose();
    }

    @Override
    public boolean isRunning() {
        return !probing.isDisposed();
    }

    /// Stops before Spring ends the event loops in phase 0, which would reject the next probe.
    @Override
    public int getPhase() {
        return 1;
    }
}
