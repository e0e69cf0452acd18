package com.winemall.gateway.routing;

import com.winemall.gateway.client.Client;
import com.winemall.gateway.client.QuotaFactory;
import com.winemall.gateway.server.RecentDelay;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.pool.InstrumentedPool;
import reactor.pool.Pool;
import reactor.pool.PoolAcquirePendingLimitException;
import reactor.pool.PoolAcquireTimeoutException;
import reactor.pool.PoolBuilder;
import reactor.pool.PooledRef;

/// A bulkhead that limits concurrent requests per service. Excess requests wait in a cheap FIFO
/// queue (ADR 12). Thread-safe.
///
/// Without this backpressure, a spike would make most requests time out, and the resulting retry
/// storm would keep the service overloaded.
///
/// For fair queueing, each IP address has only a few requests queued for or running at a service.
/// The rest wait in its own queue, so they delay no other address and need not be rejected.
@Component
public class ServiceBulkhead {

    /// One address gets a quarter of a service's permits.
    private static final int SHARES = 4;

    private static final int WAITING_MAX = 5_000;

    /// Together with the longest timeout of a queued request, this is less than the time after
    /// which proxies usually time out.
    private static final Duration WAIT_MAX = Duration.ofSeconds(20);

    /// Queueing of these requests slows the admission of new visitors. Logins and downloads are
    /// left out, because their queues also fill while the shop has capacity.
    private static final Set<TimeoutProfile> BACKPRESSURE =
            Set.of(
                    TimeoutProfile.ORDINARY,
                    TimeoutProfile.CHECKOUT,
                    TimeoutProfile.PAYMENT,
                    TimeoutProfile.WEBHOOK);

    private final Map<Upstream, RecentDelay> delays = new ConcurrentHashMap<>();
    private final Map<Upstream, Pool<Object>> permits = new ConcurrentHashMap<>();
    private final Map<TimeoutProfile, Integer> limits;
    private final Map<Group, GroupQueue> groupQueues = new ConcurrentHashMap<>();
    private final boolean hasShares;
    private final MeterRegistry meters;

    ServiceBulkhead(RoutingSettings settings, QuotaFactory quotas, MeterRegistry meters) {
        this.hasShares = quotas.hasShares();
        this.limits = settings.requestsAtOnceMax();
        this.meters = meters;
    }

    /// Sends the request once it has a permit, or immediately if its profile has no limit.
    /// Cancellation removes it from the queue.
    ///
    /// @return the result, or an error with nothing sent if the queue is full or the wait times out
    <T> Mono<T> execute(Upstream upstream, Client client, Supplier<Mono<T>> call) {
        var limit = limits.get(upstream.profile());
        if (limit == null) {
            return call.get();
        }
        var pool = permits.computeIfAbsent(upstream, _ -> newPermits(upstream, limit));
        // All webhooks come from the few addresses of the payment provider.
        if (!hasShares || upstream.profile() == TimeoutProfile.WEBHOOK) {
            return withPermit(pool, WAIT_MAX, timed(upstream, call));
        }
        var group = new Group(upstream, client.group());
        long deadline = System.nanoTime() + WAIT_MAX.toNanos();
        return Mono.using(
                () -> join(group, Math.ceilDiv(limit, SHARES)),
                queue ->
                        withPermit(
                                queue,
                                WAIT_MAX,
                                () -> withPermit(pool, until(deadline), timed(upstream, call))),
                _ -> leaveGroupQueue(group));
    }

    /// Whether a request failed because its queue was full or its wait timed out.
    public static boolean isRejection(Throwable failure) {
        return failure instanceof PoolAcquirePendingLimitException
                || failure instanceof PoolAcquireTimeoutException;
    }

    /// The current wait in the slowest queue. It excludes the wait behind requests of the same
    /// address, which a single client could cause.
    public Duration queueingDelay() {
        return delays.values().stream()
                .map(RecentDelay::get)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    private <T> Supplier<Mono<T>> timed(Upstream upstream, Supplier<Mono<T>> call) {
        if (!BACKPRESSURE.contains(upstream.profile())) {
            return call;
        }
        var delay = delays.computeIfAbsent(upstream, _ -> new RecentDelay());
        long start = System.nanoTime();
        return () -> {
            delay.recordSince(start);
            return call.get();
        };
    }

    private static <T> Mono<T> withPermit(
            Pool<Object> pool, Duration wait, Supplier<Mono<T>> call) {
        return Mono.usingWhen(pool.acquire(wait), _ -> call.get(), PooledRef::release);
    }

    /// The result is never zero, with which a pool would wait for ever.
    private static Duration until(long deadlineNanos) {
        return Duration.ofNanos(Math.max(1, deadlineNanos - System.nanoTime()));
    }

    private Pool<Object> join(Group group, int share) {
        return groupQueues
                .compute(
                        group,
                        (_, queue) ->
                                queue == null ? new GroupQueue(pool(share), 1) : queue.plus(1))
                .permits();
    }

    private void leaveGroupQueue(Group group) {
        groupQueues.computeIfPresent(
                group, (_, queue) -> queue.requests() == 1 ? null : queue.plus(-1));
    }

    private static InstrumentedPool<Object> pool(int size) {
        return PoolBuilder.from(Mono.fromSupplier(Object::new))
                .sizeBetween(0, size)
                .maxPendingAcquire(WAITING_MAX)
                .buildPool();
    }

    private Pool<Object> newPermits(Upstream upstream, int limit) {
        var pool = pool(limit);
        Gauge.builder("winemall.requests.waiting", pool.metrics()::pendingAcquireSize)
                .description("Requests that wait at the gateway until a service can take them")
                .tag("upstream", upstream.toString())
                .register(meters);
        return pool;
    }

    /// @param name the value of [Client#group]
    private record Group(Upstream upstream, String name) {}

    /// @param requests the number of requests that hold or await a permit
    private record GroupQueue(Pool<Object> permits, int requests) {

        GroupQueue plus(int more) {
            return new GroupQueue(permits, requests + more);
        }
    }
}
