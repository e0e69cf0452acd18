package com.winemall.gateway.routing;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.pool.Pool;
import reactor.pool.PoolBuilder;
import reactor.pool.PooledRef;

/// Limits how many requests a service gets at a time. The others wait here in the order of their
/// arrival, which costs next to nothing (ADR 72).
///
/// A service that got all requests of a crowd at once would start them all and finish few in time.
/// The clients would then repeat the others, and keep it overloaded.
@Component
class RequestQueues {

    /// Each waiting request keeps its body in memory.
    private static final int WAITING_MAX = 5_000;

    /// Together with the longest timeout of a queued request, this is less than the time after
    /// which proxies usually give up.
    private static final Duration WAIT_MAX = Duration.ofSeconds(20);

    private final Map<Upstream, Pool<Object>> permits = new ConcurrentHashMap<>();
    private final Map<TimeoutProfile, Integer> limits;
    private final MeterRegistry meters;

    RequestQueues(RoutingSettings settings, MeterRegistry meters) {
        this.limits = settings.requestsAtOnceMax();
        this.meters = meters;
    }

    /// Makes the call when its turn has come, or at once if its profile has no limit. A caller who
    /// cancels leaves the queue.
    ///
    /// @return an error, without the call having been made, if the queue is full or the turn does
    ///   not come in time
    <T> Mono<T> inTurn(Upstream upstream, Supplier<Mono<T>> call) {
        var limit = limits.get(upstream.profile());
        if (limit == null) {
            return call.get();
        }
        var pool = permits.computeIfAbsent(upstream, _ -> newPermits(upstream, limit));
        return Mono.usingWhen(pool.acquire(WAIT_MAX), _ -> call.get(), PooledRef::release);
    }

    private Pool<Object> newPermits(Upstream upstream, int limit) {
        var pool =
                PoolBuilder.from(Mono.fromSupplier(Object::new))
                        .sizeBetween(0, limit)
                        .maxPendingAcquire(WAITING_MAX)
                        .buildPool();
        Gauge.builder("winemall.requests.waiting", pool.metrics()::pendingAcquireSize)
                .description("Requests that wait at the gateway until a service can take them")
                .tag("upstream", upstream.toString())
                .register(meters);
        return pool;
    }
}
