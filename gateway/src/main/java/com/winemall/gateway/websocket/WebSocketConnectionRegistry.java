package com.winemall.gateway.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.gateway.access.RevocationCache;
import com.winemall.gateway.client.Client;
import com.winemall.gateway.client.Quota;
import com.winemall.gateway.client.QuotaFactory;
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
class WebSocketConnectionRegistry implements OrderFeedClient.Listener, SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(WebSocketConnectionRegistry.class);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /// Further visitors at the same address get no WebSocket, and poll instead.
    private static final int VISITORS_PER_ADDRESS_MAX = 100;

    private static final int PER_ADDRESS_MAX = 1_000;

    private static final byte[] RESYNC = "{\"type\":\"resync\"}".getBytes(UTF_8);

    private final Set<WebSocketConnection> all = ConcurrentHashMap.newKeySet();
    private final Map<String, List<WebSocketConnection>> byCustomer = new ConcurrentHashMap<>();
    private final AtomicInteger visitors = new AtomicInteger();
    private final Quota quota;
    private final Map<CloseReason, Counter> closed = new EnumMap<>(CloseReason.class);
    private final ConnectionSettings settings;
    private final OrderFeedClient feed;
    private final SubscriptionPublisher subscriptionPublisher;
    private final RevocationCache revocations;
    private final Clock clock;
    private volatile Disposable checking = Disposables.disposed();

    WebSocketConnectionRegistry(
            ConnectionSettings settings,
            OrderFeedClient feed,
            SubscriptionPublisher subscriptionPublisher,
            RevocationCache revocations,
            QuotaFactory quotas,
            MeterRegistry meters,
            Clock clock) {
        this.settings = settings;
        this.quota =
                quotas.create(
                        "websockets", settings.max(), PER_ADDRESS_MAX, VISITORS_PER_ADDRESS_MAX);
        this.feed = feed;
        this.subscriptionPublisher = subscriptionPublisher;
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
    boolean hasCapacity(@Nullable Jwt token) {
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
        var trial = quota.tryTake(client);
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
    WebSocketConnection add(Channel channel, InetAddress address, @Nullable Jwt token) {
        var connection = new WebSocketConnection(channel, address, token, this::count);
        var lease = quota.tryTake(connection.client());
        if (lease == null) {
            connection.close(CloseReason.TOO_MANY_CONNECTIONS);
            return connection;
        }
        all.add(connection);
        if (token == null) {
            visitors.incrementAndGet();
        } else {
            // The subscription is made inside `compute`, so that the feed gets the subscriptions
            // and unsubscriptions of one customer in the right order.
            byCustomer.compute(
                    token.getSubject(),
                    (_, others) ->
                            with(connection, token, Objects.requireNonNullElse(others, List.of())));
        }
        // The connection is removed in a separate task. A failed write can close the channel inside
        // a
        // `compute` for the same customer, and such calls must not be nested.
        channel.closeFuture()
                .addListener(_ -> channel.eventLoop().execute(() -> remove(connection, lease)));
        if (!isRunning()) {
            connection.close(CloseReason.SHUTDOWN);
        }
        return connection;
    }

    private List<WebSocketConnection> with(
            WebSocketConnection connection, Jwt token, List<WebSocketConnection> others) {
        if (others.size() >= settings.perCustomerMax()) {
            connection.close(CloseReason.TOO_MANY_CONNECTIONS);
            return others;
        }
        feed.subscribe(token);
        return Stream.concat(others.stream(), Stream.of(connection)).toList();
    }

    private void remove(WebSocketConnection connection, Quota.Lease lease) {
        lease.close();
        all.remove(connection);
        subscriptionPublisher.replace(connection, List.of());
        var customer = connection.customer();
        if (customer == null) {
            visitors.decrementAndGet();
            return;
        }
        byCustomer.computeIfPresent(
                customer,
                (_, connections) -> {
                    var others = connections.stream().filter(it -> !it.equals(connection)).toList();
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
        // Unlike `get`, `computeIfPresent` waits while a connection of this customer is being
        // added. This
        // update may contain the current orders that the new connection has subscribed to.
        byCustomer.computeIfPresent(
                update.customerId(),
                (_, connections) -> {
                    connections.forEach(connection -> connection.send(update));
                    return connections;
                });
    }

    @Override
    public void connected() {
        for (var connection : all) {
            var token = connection.token();
            if (token == null) {
                continue;
            }
            feed.subscribe(token);
            if (connection.watched() == null) {
                connection.close(CloseReason.CHANGES_MISSED);
            } else {
                connection.send(RESYNC);
            }
        }
    }

    private void checkAll() {
        revocations.users().forEach(this::closeRevoked);
        long nanos = System.nanoTime();
        var now = clock.instant();
        for (var connection : all) {
            var token = connection.token();
            if (token != null && hasExpired(token, now)) {
                connection.close(CloseReason.EXPIRED);
            } else {
                connection.keepAlive(settings, nanos);
            }
        }
    }

    private void closeRevoked(String user) {
        for (var connection : byCustomer.getOrDefault(user, List.of())) {
            if (revocations.isRevoked(Objects.requireNonNull(connection.token()))) {
                connection.close(CloseReason.REVOKED);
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

    /// Closes all connections, which makes the clients reconnect. Otherwise the web server's
    /// shutdown would wait for these connections, as it does for requests in progress.
    @Override
    public void stop() {
        checking.dispose();
        feed.stop();
        all.forEach(connection -> connection.close(CloseReason.SHUTDOWN));
    }

    @Override
    public boolean isRunning() {
        return !checking.isDisposed();
    }
}
