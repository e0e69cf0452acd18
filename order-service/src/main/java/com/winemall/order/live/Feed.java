package com.winemall.order.live;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.CustomerId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketSession;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/// The stream of updates to one gateway, for the customers who are connected to it. Updates are
/// queued and sent by a thread of their own; an update that is outdated before it was sent is
/// dropped.
final class Feed {

    private static final Logger log = LoggerFactory.getLogger(Feed.class);

    /// After this time without updates an empty list is sent, which signals to the gateway that the
    /// connection is alive.
    private static final Duration HEARTBEAT = Duration.ofSeconds(5);

    private static final int BATCH_MAX = 200;
    private static final int PENDING_MAX = 100_000;

    private final WebSocketSession socket;

    /// Creating these writers builds their serializers, so the first winners need not wait for it.
    private final ObjectWriter frameWriter;

    private final ObjectWriter batchWriter;

    /// Holds the subscription with each customer's newest token.
    private final Map<CustomerId, Subscription> subscribers = new ConcurrentHashMap<>();

    private final SequencedMap<Subject, CustomerUpdate> pending = new LinkedHashMap<>();
    private boolean isClosed;

    Feed(WebSocketSession socket, JsonMapper json) {
        this.socket = socket;
        this.frameWriter = json.writerFor(Frame.class);
        this.batchWriter = json.writerFor(Update[].class);
    }

    /// Uses a platform thread. Virtual threads are not time-sliced, so during a spike the feed
    /// would wait behind all runnable requests each time it wakes up.
    void start() {
        Thread.ofPlatform().name("live-feed").daemon().start(this::sendAll);
    }

    void subscribe(CustomerId customer, Subscription subscription) {
        subscribers.merge(customer, subscription, Subscription::newer);
    }

    void unsubscribe(CustomerId customer) {
        subscribers.remove(customer);
    }

    boolean has(CustomerId customer, Instant now) {
        var subscription = subscribers.get(customer);
        return subscription != null && now.isBefore(subscription.until());
    }

    Optional<Subscription> subscriptionOf(CustomerId customer) {
        return Optional.ofNullable(subscribers.get(customer));
    }

    int subscriberCount() {
        return subscribers.size();
    }

    synchronized void offer(CustomerUpdate update) {
        if (isClosed) {
            return;
        }
        pending.merge(
                new Subject(update.customerId(), update.subject()),
                update,
                (earlier, later) -> later.version() > earlier.version() ? later : earlier);
        if (pending.size() > PENDING_MAX) {
            log.warn("live feed buffer full; closing the gateway connection");
            close();
        }
        notifyAll();
    }

    /// Closes the feed without waiting for its thread. The gateway then reconnects, and gets the
    /// current state.
    synchronized void close() {
        isClosed = true;
        pending.clear();
        notifyAll();
    }

    private void sendAll() {
        try (socket) {
            for (var batch = next(); batch != null; batch = next()) {
                var updates = batch.stream().map(this::encoded).toArray(Update[]::new);
                socket.sendMessage(new TextMessage(batchWriter.writeValueAsString(updates)));
            }
            socket.close(CloseStatus.GOING_AWAY);
        } catch (IOException | IllegalStateException e) {
            log.atInfo().addKeyValue("reason", e.toString()).log("live feed connection lost");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Returns null once the feed is closed.
    @SuppressWarnings("WaitNotInLoop") // waking up early only sends a heartbeat early
    private synchronized @Nullable List<CustomerUpdate> next() throws InterruptedException {
        if (pending.isEmpty() && !isClosed) {
            wait(HEARTBEAT.toMillis());
        }
        List<CustomerUpdate> batch = new ArrayList<>();
        while (!pending.isEmpty() && batch.size() < BATCH_MAX) {
            batch.add(pending.pollFirstEntry().getValue());
        }
        return isClosed ? null : batch;
    }

    private Update encoded(CustomerUpdate update) {
        var frames = update.frames().stream().map(frameWriter::writeValueAsString).toList();
        return new Update(update.customerId(), update.subject(), update.version(), frames);
    }

    /// @param until when the customer's access token expires
    /// @param groups the customer's groups in that token
    /// @param name the customer's name in that token
    record Subscription(Instant until, Set<CustomerGroupId> groups, String name) {

        Subscription newer(Subscription other) {
            return until.isAfter(other.until) ? this : other;
        }
    }

    private record Subject(CustomerId customer, UUID id) {}

    /// @param frames the JSON frames, which the gateway forwards without parsing
    private record Update(CustomerId customerId, UUID subject, long version, List<String> frames) {}
}
