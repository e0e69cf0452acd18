package com.winemall.gateway.websocket;

import com.winemall.gateway.cache.AccessLevel;
import com.winemall.gateway.cache.MicroCache;
import com.winemall.gateway.client.Quota;
import com.winemall.gateway.client.QuotaFactory;
import com.winemall.gateway.overload.LoadMonitor;
import com.winemall.gateway.overload.Priority;
import com.winemall.gateway.routing.ServiceClient;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;

/// Pushes [MicroCache] responses, such as a release's state, to subscribed clients. Each is fetched
/// once a second and encoded once, regardless of the number of clients. A [Broadcast] throttles the
/// fan-out, which is the first work to be shed under load.
///
/// Access is rechecked before each push, because the merchant can change the age check while pages
/// are open. [WebSocketConnectionRegistry] closes connections with an expired or revoked token.
@Component
class SubscriptionPublisher {

    private static final Logger log = LoggerFactory.getLogger(SubscriptionPublisher.class);

    /// How many paths one client may watch.
    static final int PATHS_MAX = 5;

    private static final Duration TICK = Duration.ofMillis(250);

    /// The cool-down after an overload, in ticks. Clients have just received their responses, and
    /// the winners' orders need the CPU.
    private static final int RECOVERY_TICKS = 12;

    /// All clients together can watch at most this many paths, because each path costs a service
    /// one request a second.
    private static final int WATCHES_MAX = 200;

    /// A watch is charged to one client's quota and is free for the others, so a popular release
    /// can always be watched.
    private static final int PER_ADDRESS_MAX = 20;

    private static final int PER_CALLER_MAX = 10;

    private final Map<String, Watch> watches = new ConcurrentHashMap<>();
    private final MicroCache cache;
    private final Quota quota;
    private final LoadMonitor load;
    private Disposable ticking = Disposables.disposed();
    private int recoveryTicksLeft;

    SubscriptionPublisher(MicroCache cache, LoadMonitor load, QuotaFactory quotas) {
        this.quota = quotas.create("watches", WATCHES_MAX, PER_ADDRESS_MAX, PER_CALLER_MAX);
        this.cache = cache;
        this.load = load;
    }

    /// Replaces a client's subscriptions. Paths that are uncacheable, forbidden or over quota are
    /// skipped, and the client keeps polling them.
    void replace(WebSocketConnection connection, List<String> requested) {
        var paths =
                requested.stream()
                        .distinct()
                        .limit(PATHS_MAX)
                        .filter(it -> cache.has(it, connection.token()))
                        .toList();
        var before = Objects.requireNonNullElse(connection.watched(), List.<String>of());
        // Only a client's first request bypasses the throttle, so that clients cannot abuse it.
        boolean isImmediate = connection.watched() == null && load.admits(Priority.WATCHING);
        connection.watch(paths);
        for (var path : before) {
            if (!paths.contains(path)) {
                watches.computeIfPresent(path, (_, watch) -> watch.without(List.of(connection)));
            }
        }
        for (var path : paths) {
            watches.compute(
                    path,
                    (_, watch) ->
                            watch == null
                                    ? begin(path, connection)
                                    : watch.with(connection, isImmediate));
        }
    }

    private @Nullable Watch begin(String path, WebSocketConnection connection) {
        var lease = quota.tryTake(connection.client());
        return lease == null ? null : new Watch(path, connection, lease).with(connection, false);
    }

    private void tick() {
        if (load.admits(Priority.WATCHING)) {
            watches.values().forEach(watch -> watch.tick(recoveryTicksLeft == 0));
            recoveryTicksLeft = Math.max(0, recoveryTicksLeft - 1);
        } else {
            recoveryTicksLeft = RECOVERY_TICKS;
        }
    }

    @PostConstruct
    void start() {
        ticking =
                Flux.interval(TICK)
                        .onBackpressureDrop()
                        .doOnNext(_ -> tick())
                        .doOnError(e ->
                                log.atError()
                                        .setCause(e)
                                        .log("WebSocket broadcast failed; retrying"))
                        .retry()
                        .subscribe();
    }

    @PreDestroy
    void stop() {
        ticking.dispose();
    }

    /// The clients that watch one path.
    private final class Watch {

        private final String path;
        private final Broadcast broadcast = new Broadcast();
        private final AtomicBoolean isReading = new AtomicBoolean();
        private volatile boolean isNotFound;

        /// The client whose quota the lease is charged to. Both are guarded by the map's `compute`
        /// for this path.
        private WebSocketConnection holder;

        private Quota.Lease lease;

        Watch(String path, WebSocketConnection holder, Quota.Lease lease) {
            this.holder = holder;
            this.lease = lease;
            this.path = path;
        }

        Watch with(WebSocketConnection connection, boolean isImmediate) {
            broadcast.add(connection, isImmediate);
            return this;
        }

        /// Removes the clients. If one was the holder, another client takes over. Returns null if
        /// no client can, which ends this watch; a frame without a body then makes the remaining
        /// clients poll.
        @Nullable Watch without(List<WebSocketConnection> removed) {
            removed.forEach(broadcast::remove);
            if (!removed.contains(holder)) {
                return this;
            }
            lease.close();
            for (var other : broadcast.connections()) {
                var otherLease = quota.tryTake(other.client());
                if (otherLease != null) {
                    holder = other;
                    lease = otherLease;
                    return this;
                }
            }
            broadcast.endWith(frame(""));
            return null;
        }

        /// Removes the clients that may no longer read this path. The frame without a body makes
        /// them poll, and they then receive the gateway's error response.
        private void removeUnauthorized() {
            var readers = cache.readersOf(path);
            if (readers.size() == AccessLevel.values().length) {
                return;
            }
            var unauthorized =
                    broadcast.connections().stream()
                            .filter(it -> !readers.contains(it.accessLevel()))
                            .toList();
            if (!unauthorized.isEmpty()) {
                watches.computeIfPresent(path, (_, watch) -> watch.without(unauthorized));
                unauthorized.forEach(connection -> connection.send(frame("")));
            }
        }

        private void end() {
            watches.compute(
                    path,
                    (_, watch) -> {
                        lease.close();
                        return equals(watch) ? null : watch;
                    });
        }

        private String frame(String body) {
            return "{\"type\":\"resource\",\"path\":\"" + path + "\"" + body + "}";
        }

        void tick(boolean allowsUrgentRate) {
            removeUnauthorized();
            read();
            broadcast.tick(allowsUrgentRate);
            // A path that is not found is no longer read once all its clients have been notified.
            if (isNotFound && broadcast.isDelivered()) {
                end();
            }
        }

        /// If the service does not respond, clients keep the last state and the next tick retries.
        private void read() {
            var reader = broadcast.connections().stream().findAny();
            if (reader.isPresent() && isReading.compareAndSet(false, true)) {
                cache.get(path, reader.get().token())
                        .doFinally(_ -> isReading.set(false))
                        .subscribe(
                                this::publish,
                                e ->
                                        log.atDebug()
                                                .setCause(e)
                                                .log("failed to fetch watched resource"));
            }
        }

        /// Publishes the response as the latest state. A 404 becomes a frame without a body, which
        /// makes the client fetch the error itself. Other errors are ignored.
        private void publish(ServiceClient.Response response) {
            if (response.isOk()) {
                isNotFound = false;
                broadcast.publish(frame(",\"body\":" + response.body()));
            } else if (response.isNotFound()) {
                broadcast.publish(frame(""));
                isNotFound = true;
            }
        }
    }
}
