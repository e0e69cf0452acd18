package com.winemall.starter.database.pubsub;

import com.winemall.starter.Worker;
import com.winemall.starter.database.commit.AfterCommit;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;

/// Publishes with PostgreSQL `NOTIFY`, and receives the notifications of all instances on a
/// dedicated `LISTEN` connection. A service that has a [ChannelListener] imports this class.
@Import(ChannelPublisher.class)
public class PostgresPubSub extends Worker {

    private static final Logger log = LoggerFactory.getLogger(PostgresPubSub.class);

    private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);

    /// The connection is checked after this time without a notification, because a broken
    /// connection looks the same as a quiet one.
    private static final Duration QUIET_MAX = Duration.ofSeconds(10);

    private static final Duration RECONNECT_DELAY = Duration.ofSeconds(1);

    private final ChannelPublisher channelPublisher;
    private final DataSource database;
    private final ObjectProvider<ChannelListener> listeners;
    private final LongSupplier nanoTime;
    private volatile boolean isAlone;

    @Autowired
    PostgresPubSub(
            ChannelPublisher channelPublisher,
            DataSource database,
            ObjectProvider<ChannelListener> listeners) {
        this(channelPublisher, database, listeners, System::nanoTime);
    }

    /// @param nanoTime the monotonic clock that measures how long other instances have been silent
    PostgresPubSub(
            ChannelPublisher channelPublisher,
            DataSource database,
            ObjectProvider<ChannelListener> listeners,
            LongSupplier nanoTime) {
        super("notices");
        this.channelPublisher = channelPublisher;
        this.database = database;
        this.listeners = listeners;
        this.nanoTime = nanoTime;
    }

    /// Sends the notifications as part of the current transaction, so that a crash cannot lose
    /// them. Use it only for rare changes: PostgreSQL serialises such commits, and each waits for
    /// the synchronous replica.
    ///
    /// @param notifications the payloads, without line breaks
    public void sendWithCommit(String channel, Collection<String> notifications) {
        channelPublisher.sendNow(Map.of(channel, notifications));
    }

    /// Sends the notifications shortly after the current transaction has committed. They may arrive
    /// twice, or out of commit order. If they are lost, all instances call
    /// [ChannelListener#resync].
    ///
    /// @param notifications the payloads, without line breaks
    public void sendAfterCommit(String channel, Collection<String> notifications) {
        if (!notifications.isEmpty()) {
            AfterCommit.run(() -> channelPublisher.enqueue(channel, notifications));
        }
    }

    /// Like [#sendAfterCommit], for notifications that this instance does not need itself. While it
    /// knows of no other instance, they wait for its next heartbeat, so they cost no statement and
    /// still reach an instance that has just started.
    public void sendToPeersAfterCommit(String channel, Collection<String> notifications) {
        if (isAlone && !notifications.isEmpty()) {
            AfterCommit.run(() -> channelPublisher.defer(channel, notifications));
        } else {
            sendAfterCommit(channel, notifications);
        }
    }

    @Override
    protected void work() {
        var heartbeats = new PeerHeartbeatMonitor(channelPublisher.instance(), nanoTime);
        var byChannel =
                Stream.concat(listeners.stream(), Stream.of(heartbeats))
                        .collect(Collectors.toMap(ChannelListener::channel, Function.identity()));
        while (isRunning()) {
            try {
                listen(byChannel, heartbeats);
            } catch (SQLException | RuntimeException e) {
                isAlone = false;
                log.atWarn().setCause(e).log("LISTEN connection lost; reconnecting");
                LockSupport.parkNanos(RECONNECT_DELAY.toNanos());
            }
        }
    }

    private void listen(Map<String, ChannelListener> byChannel, PeerHeartbeatMonitor heartbeats)
            throws SQLException {
        var listen = "listen " + String.join(";listen ", byChannel.keySet());
        try (var connection = database.getConnection();
                var statement = connection.createStatement();
                Subscription _ = () -> statement.execute("unlisten *")) {
            var notifications = connection.unwrap(PGConnection.class);
            statement.execute(listen);
            // Notifications sent before this moment were not received.
            byChannel.values().forEach(ChannelListener::resync);
            long quietSince = System.nanoTime();
            while (isRunning()) {
                var received = notifications.getNotifications((int) POLL_TIMEOUT.toMillis());
                for (var notification : received) {
                    var listener = Objects.requireNonNull(byChannel.get(notification.getName()));
                    notification.getParameter().lines().forEach(listener::received);
                }
                if (heartbeats.takeLoss()) {
                    log.info("notifications may have been lost; reading the current state");
                    byChannel.values().forEach(ChannelListener::resync);
                }
                isAlone = heartbeats.isAlone();
                if (received.length > 0) {
                    quietSince = System.nanoTime();
                } else if (System.nanoTime() - quietSince > QUIET_MAX.toNanos()) {
                    // Repeating `listen` changes nothing, but it fails if the connection is broken.
                    statement.execute(listen);
                    quietSince = System.nanoTime();
                }
            }
        }
    }

    /// Uses a timeout, so that an unresponsive database cannot block shutdown.
    @Override
    public void stop() {
        stopWithin(POLL_TIMEOUT.multipliedBy(4));
    }

    /// Runs before the web server accepts requests and until it has served the last one: a request
    /// may wait for a change made by another instance.
    @Override
    public int getPhase() {
        return 1;
    }

    /// Ends also after a listener's failure. Otherwise the connection would go on collecting
    /// notifications in the pool.
    private interface Subscription extends AutoCloseable {

        @Override
        void close() throws SQLException;
    }
}
