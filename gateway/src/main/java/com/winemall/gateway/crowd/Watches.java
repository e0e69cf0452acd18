package com.winemall.gateway.crowd;

import com.winemall.gateway.routing.ServiceCalls;
import com.winemall.gateway.server.Quota;
import com.winemall.gateway.server.Quotas;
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

/// Pushes answers of the [MicroCache], such as the state of a release, to the pages that watch
/// them. Each is read once a second and encoded once, however many pages there are. A [Broadcast]
/// sets the pace, and pushing is the first work to stop under load.
///
/// The right to read is checked again before each push, because the merchant can change the adult
/// check while pages are open. [PageConnections] closes a page whose token has expired or was
/// revoked.
@Component
class Watches {

    private static final Logger log = LoggerFactory.getLogger(Watches.class);

    /// How many paths one page may watch.
    static final int PATHS_MAX = 5;

    private static final Duration TICK = Duration.ofMillis(250);

    /// After an overload, pushing stays slow for this many ticks. The pages of a rush have just had
    /// their answers then, and the winners' orders need the processors.
    private static final int RECOVERY_TICKS = 12;

    /// All pages together can watch at most this many paths, because each path costs a service one
    /// request a second.
    private static final int WATCHES_MAX = 200;

    /// A watch is taken from the share of one of its pages. It costs the other pages nothing, so a
    /// page can always watch the release that a crowd watches.
    private static final int PER_ADDRESS_MAX = 20;

    private static final int PER_CALLER_MAX = 10;

    private final Map<String, Watch> watches = new ConcurrentHashMap<>();
    private final MicroCache cache;
    private final Quota quota;
    private final LoadMonitor load;
    private Disposable ticking = Disposables.disposed();
    private int recoveryTicksLeft;

    Watches(MicroCache cache, LoadMonitor load, Quotas quotas) {
        this.quota = quotas.create("watches", WATCHES_MAX, PER_ADDRESS_MAX, PER_CALLER_MAX);
        this.cache = cache;
        this.load = load;
    }

    /// Replaces the paths that a page watches. Paths whose answers are not cached, that its
    /// customer may not read, or that exceed its share are left out; the page keeps polling those.
    void replace(PageConnection page, List<String> wanted) {
        var paths =
                wanted.stream()
                        .distinct()
                        .limit(PATHS_MAX)
                        .filter(it -> cache.has(it, page.token()))
                        .toList();
        var before = Objects.requireNonNullElse(page.watched(), List.<String>of());
        // Only a page's first request skips the pace, so a client cannot ask for states at will.
        boolean isAtOnce = page.watched() == null && load.admits(Priority.WATCHING);
        page.watch(paths);
        for (var path : before) {
            if (!paths.contains(path)) {
                watches.computeIfPresent(path, (_, watch) -> watch.without(List.of(page)));
            }
        }
        for (var path : paths) {
            watches.compute(
                    path,
                    (_, watch) -> watch == null ? begin(path, page) : watch.with(page, isAtOnce));
        }
    }

    private @Nullable Watch begin(String path, PageConnection page) {
        var lease = quota.tryTake(page.client());
        return lease == null ? null : new Watch(path, page, lease).with(page, false);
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
                                        .log("pushing to pages failed; will be retried"))
                        .retry()
                        .subscribe();
    }

    @PreDestroy
    void stop() {
        ticking.dispose();
    }

    /// The pages that watch one path.
    private final class Watch {

        private final String path;
        private final Broadcast broadcast = new Broadcast();
        private final AtomicBoolean isReading = new AtomicBoolean();
        private volatile boolean isUnknown;

        /// The page whose share the lease is from. Both change only while the map computes this
        /// path.
        private PageConnection holder;

        private Quota.Lease lease;

        Watch(String path, PageConnection holder, Quota.Lease lease) {
            this.holder = holder;
            this.lease = lease;
            this.path = path;
        }

        Watch with(PageConnection page, boolean isAtOnce) {
            broadcast.add(page, isAtOnce);
            return this;
        }

        /// Removes the pages. If one was the holder, another page takes over. Returns null if no
        /// page can, which ends this watch; a frame without a body then makes the remaining pages
        /// poll.
        @Nullable Watch without(List<PageConnection> leaving) {
            leaving.forEach(broadcast::remove);
            if (!leaving.contains(holder)) {
                return this;
            }
            lease.close();
            for (var other : broadcast.pages()) {
                var taken = quota.tryTake(other.client());
                if (taken != null) {
                    holder = other;
                    lease = taken;
                    return this;
                }
            }
            broadcast.endWith(frame(""));
            return null;
        }

        /// Removes the pages that may no longer read this path. The frame without a body makes them
        /// poll, and the gateway's refusal then tells them what to do.
        private void dismissBarred() {
            var readers = cache.readersOf(path);
            if (readers.size() == AccessLevel.values().length) {
                return;
            }
            var barred =
                    broadcast.pages().stream()
                            .filter(it -> !readers.contains(it.accessLevel()))
                            .toList();
            if (!barred.isEmpty()) {
                watches.computeIfPresent(path, (_, watch) -> watch.without(barred));
                barred.forEach(page -> page.send(frame("")));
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

        void tick(boolean mayHurry) {
            dismissBarred();
            read();
            broadcast.tick(mayHurry);
            // A path that is not found is no longer read once all its pages have been told so.
            if (isUnknown && broadcast.isDelivered()) {
                end();
            }
        }

        /// While the service does not respond, the pages keep the last state, and the next tick
        /// asks again.
        private void read() {
            var reader = broadcast.pages().stream().findAny();
            if (reader.isPresent() && isReading.compareAndSet(false, true)) {
                cache.get(path, reader.get().token())
                        .doFinally(_ -> isReading.set(false))
                        .subscribe(
                                this::take,
                                e -> log.atDebug().setCause(e).log("watched answer not read"));
            }
        }

        /// Stores the answer as the latest state. A 404 becomes a frame without a body, which makes
        /// the page send its own request and get the error. Other errors are ignored.
        private void take(ServiceCalls.Response answer) {
            if (answer.isOk()) {
                isUnknown = false;
                broadcast.publish(frame(",\"body\":" + answer.body()));
            } else if (answer.isUnknown()) {
                broadcast.publish(frame(""));
                isUnknown = true;
            }
        }
    }
}
