package com.winemall.order.sales;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.winemall.contracts.EventId;
import com.winemall.starter.notifications.NotificationListener;
import com.winemall.starter.notifications.PostgresNotifications;
import com.winemall.starter.commit.AfterCommit;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;

/// Sale events cached on this instance. All instances are notified of a change; if a notification
/// is lost, the cache is outdated for at most two seconds.
@Component
public class EventCache implements NotificationListener {

    private static final String CHANNEL = "event_changed";
    private static final int EVENTS_MAX = 10_000;
    private static final Duration REMEMBERED = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final SaleEvents events;
    private final PostgresNotifications notifications;
    private final Cache<EventId, Optional<SaleEvent>> known =
            Caffeine.newBuilder().maximumSize(EVENTS_MAX).expireAfterWrite(REMEMBERED).build();

    EventCache(SaleEvents events, PostgresNotifications notifications) {
        this.events = events;
        this.notifications = notifications;
    }

    /// Empty for a deleted event, too.
    public Optional<SaleEvent> find(EventId id) {
        return known.get(id, events::findUndeleted);
    }

    /// Tells all instances which events have changed, with the commit of the transaction under way.
    void announce(Collection<SaleEvent> changed) {
        var ids = changed.stream().map(SaleEvent::id).toList();
        notifications.send(CHANNEL, ids.stream().map(EventId::toString).toList());
        AfterCommit.run(() -> known.invalidateAll(ids));
    }

    @Override
    public String channel() {
        return CHANNEL;
    }

    @Override
    public void received(String notice) {
        known.invalidate(new EventId(UUID.fromString(notice)));
    }

    @Override
    public void resync() {
        known.invalidateAll();
    }

    /// Waits for an event to match.
    ///
    /// @return the event as it is then, or when the time is over
    SaleEvent await(EventId id, Predicate<SaleEvent> wanted, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        var event = events.find(id).orElseThrow();
        while (!wanted.test(event)
                && System.nanoTime() < deadline
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            event = events.find(id).orElseThrow();
        }
        return event;
    }
}
