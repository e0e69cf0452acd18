package com.winemall.gateway.crowd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.gateway.routing.ServiceCalls;
import com.winemall.gateway.server.Quota;
import com.winemall.gateway.server.Quotas;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;

/// Pushes answers of the [MicroCache], such as the state of a release, to the pages that watch
/// them. Each is read once a second and encoded once, however many pages there are. Pushing has a
/// fixed pace and is the first work to stop under load, so a page may skip states, but always gets
/// the latest.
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

    /// With 10,000 pages and an answer that changes all the time, each page gets one every five
    /// seconds.
    private static final int FRAMES_PER_TICK = 500;

    /// All pages together can watch at most this many paths, because each path costs a service one
    /// request a second.
    private static final int WATCHES_MAX = 200;

    /// A watch is taken from the share of one of its pages. It costs the other pages nothing, so a
    /// page can always watch the release that a crowd watches.
    private static final int PER_ADDRESS_MAX = 20;

    private static final int PER_CALLER_MAX = 10;

    /// Matches the service's current time in an answer about a sale. It differs in each answer, so
    /// it is ignored when answers are compared.
    private static final Pattern NOW = Pattern.compile("\"now\":\"[^\"]*\"");

    private final Map<String, Watch> watches = new ConcurrentHashMap<>();
    private final MicroCache cache;
    private final Quota quota;
    private final LoadMonitor load;
    private Disposable ticking = Disposables.disposed();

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
            watches.values().forEach(Watch::tick);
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

    /// One state of an answer.
    ///
    /// @param content the answer without the service's time, by which states are compared
    @SuppressWarnings("ArrayRecordComponent") // compared by content only
    private record State(String content, byte[] frame) {}

    /// The pages that watch one path.
    private final class Watch {

        private static final String NOTHING = "nothing yet";

        private final String path;

        /// Maps each page to the content that it was sent last.
        private final Map<PageConnection, String> pages = new ConcurrentHashMap<>();

        private final AtomicBoolean isReading = new AtomicBoolean();
        private final AtomicBoolean hasNews = new AtomicBoolean();
        private volatile @Nullable State latest;

        /// The pages that the present round of pushing has not reached yet.
        private Iterator<PageConnection> round = Collections.emptyIterator();

        /// The page whose share the lease is from. Both change only while the map computes this
        /// path.
        private PageConnection holder;

        private Quota.Lease lease;

        Watch(String path, PageConnection holder, Quota.Lease lease) {
            this.holder = holder;
            this.lease = lease;
            this.path = path;
        }

        /// The page is sent the present state, even if it has had it before.
        ///
        /// @param isAtOnce false to leave that to the next tick, which has to look at all pages
        Watch with(PageConnection page, boolean isAtOnce) {
            var sent = isAtOnce ? latest : null;
            if (sent != null) {
                page.send(sent.frame());
            }
            pages.put(page, sent == null ? NOTHING : sent.content());
            // A round with a newer state may have begun without this page.
            if (sent == null || !sent.equals(latest)) {
                hasNews.set(true);
            }
            return this;
        }

        /// Removes the pages. If one was the holder, another page takes over. Returns null if no
        /// page can, which ends this watch; a frame without a body then makes the remaining pages
        /// poll.
        @Nullable Watch without(List<PageConnection> leaving) {
            leaving.forEach(pages::remove);
            if (!leaving.contains(holder)) {
                return this;
            }
            lease.close();
            for (var other : pages.keySet()) {
                var taken = quota.tryTake(other.client());
                if (taken != null) {
                    holder = other;
                    lease = taken;
                    return this;
                }
            }
            dismissAll();
            return null;
        }

        /// This and [#push] are synchronized, so that no state follows the last frame.
        private synchronized void dismissAll() {
            pages.keySet().forEach(page -> page.send(frame("")));
            pages.clear();
        }

        /// Removes the pages that may no longer read this path. The frame without a body makes them
        /// poll, and the gateway's refusal then tells them what to do.
        private void dismissBarred() {
            var readers = cache.readersOf(path);
            var barred =
                    pages.keySet().stream()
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

        void tick() {
            dismissBarred();
            read();
            var state = latest;
            if (state == null) {
                return;
            }
            push();
            // An empty content means 404. The path is no longer read once all its pages have been
            // told so.
            if (state.content().isEmpty() && !round.hasNext()) {
                end();
            }
        }

        private synchronized void push() {
            if (!round.hasNext() && hasNews.getAndSet(false)) {
                round = pages.keySet().iterator();
            }
            for (int sent = 0; sent < FRAMES_PER_TICK && round.hasNext(); ) {
                var page = round.next();
                var before = pages.get(page);
                // The state is read last, so it is never older than what the page has.
                var state = Objects.requireNonNull(latest);
                if (before != null
                        && !before.equals(state.content())
                        && pages.replace(page, before, state.content())) {
                    page.send(state.frame());
                    sent++;
                }
            }
        }

        /// While the service does not respond, the pages keep the last state, and the next tick
        /// asks again.
        private void read() {
            var reader = pages.keySet().stream().findAny();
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
            var body = answer.isOk() ? ",\"body\":" + answer.body() : "";
            var content = NOW.matcher(body).replaceAll("");
            if (!answer.isOk() && !answer.isUnknown()) {
                return;
            }
            var before = latest;
            boolean isNews = before == null || !before.content().equals(content);
            // If the content is unchanged, the same string instance is kept, so that comparing it
            // for each page is cheap.
            latest =
                    new State(
                            before == null || isNews ? content : before.content(),
                            frame(body).getBytes(UTF_8));
            if (isNews) {
                hasNews.set(true);
            }
        }
    }
}
