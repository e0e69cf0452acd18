package com.winemall.gateway.crowd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.gateway.access.RevocationCache;
import com.winemall.gateway.server.Client;
import com.winemall.gateway.server.Quota;
import com.winemall.gateway.server.QuotaFactory;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;

/// The registry of this gateway's WebSockets. A connection has its access token's permissions, and
/// closes within a second or two of the token's expiry or revocation.
@Component
class PageConnectionRegistry implements OrderFeedClient.Listener, SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(PageConnectionRegistry.class);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /// Further visitors at the same address get no WebSocket, and poll instead.
    private static final int VISITORS_PER_ADDRESS_MAX = 100;

    private static final int PER_ADDRESS_MAX = 1_000;

    private static final byte[] RESYNC = "{\"type\":\"resync\"}".getBytes(UTF_8);

    private final Set<PageConnection> all = ConcurrentHashMap.newKeySet();
    private final Map<String, List<PageConnection>> byCustomer = new ConcurrentHashMap<>();
    private final AtomicInteger visitors = new AtomicInteger();
    private final Quota connections;
    private final Map<CloseReason, Counter> closed = new EnumMap<>(CloseReason.class);
    private final ConnectionSettings settings;
    private final OrderFeedClient feed;
    private final SubscriptionPublisher watches;
    private final RevocationCache revocations;
    private final Clock clock;
    private volatile Disposable checking = Disposables.disposed();

    PageConnectionRegistry(
            ConnectionSettings settings,
            OrderFeedClient feed,
            SubscriptionPublisher watches,
            RevocationCache revocations,
            QuotaFactory quotas,
            MeterRegistry meters,
            Clock clock) {
        this.settings = settings;
        this.connections =
                quotas.create("pages", settings.max(), PER_ADDRESS_MAX, VISITORS_PER_ADDRESS_MAX);
        this.feed = feed;
        this.watches = watches;
        this.revocations = revocations;
        this.clock = clock;
        Gauge.builder("winemall.live.connections", all, Set::size)
                .description("Open WebSockets")
                .register(meters);
        for (var reason : CloseReason.values()) {
            closed.put(
                    reason,
                    Counter.builder("winemall.live.closed")
                            .description("WebSockets that the gateway has closed")
                            .tag("reason", reason.name())
                            .register(meters));
        }
    }

    /// Whether this gateway takes another connection of a user, or of a visitor without a token.
    boolean hasRoom(@Nullable Jwt token) {
        return isRunning()
                && all.size() < settings.max()
                && (token != null || visitors.get() < settings.max() / 2);
    }

    /// The JWT decoder tolerates a few seconds of clock skew. WebSockets get no such leeway.
    boolean hasExpired(Jwt token) {
        return hasExpired(token, clock.instant());
    }

    private static boolean hasExpired(Jwt token, Instant now) {
        return !now.isBefore(Objects.requireNonNull(token.getExpiresAt()));
    }

    /// Whether this user or IP address has reached its connection limit.
    boolean hasTooMany(Client client) {
        var trial = connections.tryTake(client);
        if (trial == null) {
            return true;
        }
        trial.close();
        var customer = client.customer();
        return customer != null
                && byCustomer.getOrDefault(customer, List.of()).size() >= settings.perCustomerMax();
    }

    /// Registers a connection until its channel is closed.
    @SuppressWarnings("FutureReturnValueIgnored") // it is the future that is listened to
    PageConnection add(Channel channel, InetAddress address, @Nullable Jwt token) {
        var page = new PageConnection(channel, address, token, this::count);
        var lease = connections.tryTake(page.client());
        if (lease == null) {
            page.close(CloseReason.TOO_MANY_CONNECTIONS);
            return page;
        }
        all.add(page);
        if (token == null) {
            visitors.incrementAndGet();
        } else {
            // The subscription is made inside `compute`, so that the feed gets the subscriptions
            // and unsubscriptions of one customer in the right order.
            byCustomer.compute(
                    token.getSubject(),
                    (_, others) ->
                            with(page, token, Objects.requireNonNullElse(others, List.of())));
        }
        // The connection is removed in a separate task. A failed write can close the channel inside a
        // `compute` for the same customer, and such calls must not be nested.
        channel.closeFuture()
                .addListener(_ -> channel.eventLoop().execute(() -> remove(page, lease)));
        if (!isRunning()) {
            page.close(CloseReason.SHUTDOWN);
        }
        return page;
    }

    private List<PageConnection> with(PageConnection page, Jwt token, List<PageConnection> others) {
        if (others.size() >= settings.perCustomerMax()) {
            page.close(CloseReason.TOO_MANY_CONNECTIONS);
            return others;
        }
        feed.subscribe(token);
        return Stream.concat(others.stream(), Stream.of(page)).toList();
    }

    private void remove(PageConnection page, Quota.Lease lease) {
        lease.close();
        all.remove(page);
        watches.replace(page, List.of());
        var customer = page.customer();
        if (customer == null) {
            visitors.decrementAndGet();
            return;
        }
        byCustomer.computeIfPresent(
                customer,
                (_, pages) -> {
                    var others = pages.stream().filter(it -> !it.equals(page)).toList();
                    if (others.isEmpty()) {
                        feed.unsubscribe(customer);
                    }
                    return others.isEmpty() ? null : others;
                });
    }

    private void count(CloseReason reason) {
        Objects.requireNonNull(closed.get(reason)).increment();
    }

    @Override
    public void changed(OrderFeedClient.Update update) {
        // Unlike `get`, `computeIfPresent` waits while a connection of this customer is being added. This
        // update may contain the current orders that the new connection has subscribed to.
        byCustomer.computeIfPresent(
                update.customerId(),
                (_, pages) -> {
                    pages.forEach(page -> page.send(update));
                    return pages;
                });
    }

    @Override
    public void connected() {
        for (var page : all) {
            var token = page.token();
            if (token == null) {
                continue;
            }
            feed.subscribe(token);
            if (page.watched() == null) {
                page.close(CloseReason.CHANGES_MISSED);
            } else {
                page.send(RESYNC);
            }
        }
    }

    private void checkAll() {
        revocations.users().forEach(this::closeRevoked);
        long nanos = System.nanoTime();
        var now = clock.instant();
        for (var page : all) {
            var token = page.token();
            if (token != null && hasExpired(token, now)) {
                page.close(CloseReason.EXPIRED);
            } else {
                page.keepAlive(settings, nanos);
            }
        }
    }

    private void closeRevoked(String user) {
        for (var page : byCustomer.getOrDefault(user, List.of())) {
            if (revocations.include(Objects.requireNonNull(page.token()))) {
                page.close(CloseReason.REVOKED);
            }
        }
    }

    @Override
    public void start() {
        checking =
                Flux.interval(CHECK_INTERVAL)
                        .onBackpressureDrop()
                        .doOnNext(_ -> checkAll())
                        .doOnError(e ->
                                log.atError()
                                        .setCause(e)
                                        .log("WebSocket connection check failed; retrying"))
                        .retry()
                        .subscribe();
        feed.start(this);
    }

    /// Closes all connections, which makes the clients reconnect. Otherwise the web server's shutdown
    /// would wait for these connections, as it does for requests in progress.
    @Override
    public void stop() {
        checking.dispose();
        feed.stop();
        all.forEach(page -> page.close(CloseReason.SHUTDOWN));
    }

    @Override
    public boolean isRunning() {
        return !checking.isDisposed();
    }
}
