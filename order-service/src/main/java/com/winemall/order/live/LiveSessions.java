package com.winemall.order.live;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.core.Order;
import com.winemall.order.ordering.OrderChangeListener;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// The live sessions on this instance. A change of a customer who has none here costs no query.
///
/// A session is registered before its customer's orders are read, and versions tell which state is
/// newer, so no change is lost in between.
@Component
class LiveSessions implements OrderChangeListener, LiveSession.Listener, SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(LiveSessions.class);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    private final LiveSettings settings;
    private final LiveMetrics meters;
    private final Clock clock;
    private final OrderReader reader;
    private final Executor threads = task -> Thread.ofVirtual().name("live-session").start(task);
    private final Map<CustomerId, Set<LiveSession>> open = new ConcurrentHashMap<>();
    private final AtomicInteger count = new AtomicInteger();

    private volatile boolean closing;

    LiveSessions(JdbcClient jdbc, LiveSettings settings, LiveMetrics meters, Clock clock) {
        this.settings = settings;
        this.meters = meters;
        this.clock = clock;
        this.reader = new OrderReader(jdbc, settings, meters, clock, this);
    }

    /// Whether another session can be opened, before the WebSocket handshake.
    Capacity capacity(CustomerId customer) {
        if (closing || count.get() >= settings.sessionsMax()) {
            return Capacity.INSTANCE_LIMIT;
        }
        return open.getOrDefault(customer, Set.of()).size() < settings.sessionsPerCustomerMax()
                ? Capacity.AVAILABLE
                : Capacity.CUSTOMER_LIMIT;
    }

    /// @param until expiry of the access token
    /// @return empty if there are too many sessions
    Optional<LiveSession> open(CustomerId customer, Instant until, Connection connection) {
        var session =
                new LiveSession(
                        customer, until, connection, settings, threads, this, clock.instant());
        if (!add(session)) {
            meters.ended(CloseReason.TOO_MANY_SESSIONS);
            threads.execute(() -> connection.close(CloseReason.TOO_MANY_SESSIONS));
            return Optional.empty();
        }
        reader.requestAll(List.of(customer));
        if (closing) {
            session.close(CloseReason.SHUTDOWN);
        }
        return Optional.of(session);
    }

    private boolean add(LiveSession session) {
        if (count.incrementAndGet() > settings.sessionsMax()) {
            count.decrementAndGet();
            return false;
        }
        var sessions =
                open.compute(
                        session.customer(),
                        (_, others) -> {
                            var all = new HashSet<LiveSession>(others == null ? Set.of() : others);
                            if (all.size() < settings.sessionsPerCustomerMax()) {
                                all.add(session);
                            }
                            return Set.copyOf(all);
                        });
        boolean added = sessions.contains(session);
        if (!added) {
            count.decrementAndGet();
        }
        meters.open(count.get());
        return added;
    }

    @Override
    public void sessionClosed(LiveSession session, CloseReason why) {
        open.computeIfPresent(
                session.customer(),
                (_, sessions) -> {
                    var others = new HashSet<>(sessions);
                    if (others.remove(session)) {
                        count.decrementAndGet();
                    }
                    return others.isEmpty() ? null : Set.copyOf(others);
                });
        meters.open(count.get());
        meters.ended(why);
        if (why != CloseReason.DISCONNECTED && why != CloseReason.SHUTDOWN) {
            log.atInfo()
                    .addKeyValue("customerId", session.customer())
                    .addKeyValue("reason", why)
                    .log("live session closed");
        }
    }

    @Override
    public void sent() {
        meters.sent();
    }

    private Set<LiveSession> of(CustomerId customer) {
        return open.getOrDefault(customer, Set.of());
    }

    @Override
    public void changed(Order order) {
        if (open.containsKey(order.customerId())) {
            changed(CustomerUpdate.of(order));
        }
    }

    @Override
    public void changedElsewhere(OrderId id, CustomerId customer, long version) {
        for (var session : of(customer)) {
            if (!session.knows(id.value(), version)) {
                reader.request(id);
                return;
            }
        }
    }

    @Override
    public void resync() {
        reader.requestAll(open.keySet());
    }

    void changed(CustomerUpdate update) {
        of(update.customerId()).forEach(session -> session.offer(update));
    }

    void current(CustomerId customer, List<CustomerUpdate> orders) {
        of(customer).forEach(session -> session.sendSnapshot(orders));
    }

    @Scheduled(fixedDelayString = "${winemall.live.tick:1s}")
    void tick() {
        var now = clock.instant();
        open.values().forEach(sessions -> sessions.forEach(session -> session.tick(now)));
    }

    @Override
    public void start() {
        closing = false;
        reader.start();
    }

    /// Asks all clients to connect again, before this instance stops taking requests.
    @Override
    public void stop() {
        closing = true;
        reader.stop();
        var closers = Executors.newVirtualThreadPerTaskExecutor();
        for (var sessions : open.values()) {
            sessions.forEach(
                    session -> closers.execute(() -> session.closeNow(CloseReason.SHUTDOWN)));
        }
        closers.shutdown();
        try {
            if (!closers.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                log.info("stopped before all live sessions were closed");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean isRunning() {
        return reader.isRunning();
    }

    enum Capacity {
        AVAILABLE,
        CUSTOMER_LIMIT,
        INSTANCE_LIMIT
    }
}
