package com.winemall.starter.notifications;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.starter.worker.Worker;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Sends notifications, and receives those of all instances on a connection of its own. A service
/// that has a [NotificationListener] imports this class.
public class PostgresNotifications extends Worker {

    private static final Logger log = LoggerFactory.getLogger(PostgresNotifications.class);

    /// PostgreSQL limits the payload of a notification to 8,000 bytes.
    private static final int PAYLOAD_BYTES_MAX = 7_900;

    private static final String SEPARATOR = "\n";
    private static final Duration LISTENING = Duration.ofMillis(500);

    /// The connection is checked after this time without a notification, because a broken
    /// connection looks the same as a quiet one.
    private static final Duration QUIET_MAX = Duration.ofSeconds(10);

    private static final Duration BEFORE_RECONNECT = Duration.ofSeconds(1);

    private final JdbcClient jdbc;
    private final DataSource database;
    private final ObjectProvider<NotificationListener> listeners;

    PostgresNotifications(
            JdbcClient jdbc, DataSource database, ObjectProvider<NotificationListener> listeners) {
        super("notices");
        this.jdbc = jdbc;
        this.database = database;
        this.listeners = listeners;
    }

    /// Sends the notifications when the current transaction commits.
    ///
    /// @param notifications without line breaks
    public void send(String channel, Collection<String> notifications) {
        if (notifications.isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        select pg_notify(:channel, payload)
                        from unnest(:payloads::text[]) as payload
                        """)
                .param("channel", channel)
                .param("payloads", payloads(notifications).toArray(String[]::new))
                .query((_, _) -> true)
                .list();
    }

    /// Joins them into as few notifications as possible: PostgreSQL serialises commits that notify.
    private static List<String> payloads(Collection<String> notifications) {
        List<String> payloads = new ArrayList<>();
        var payload = new StringBuilder();
        int bytes = 0;
        for (var notice : notifications) {
            int more = notice.getBytes(UTF_8).length + SEPARATOR.length();
            if (bytes > 0 && bytes + more > PAYLOAD_BYTES_MAX) {
                payloads.add(payload.toString());
                payload.setLength(0);
                bytes = 0;
            }
            payload.append(bytes == 0 ? "" : SEPARATOR).append(notice);
            bytes += more;
        }
        payloads.add(payload.toString());
        return payloads;
    }

    @Override
    protected void work() {
        var byChannel =
                listeners.stream()
                        .collect(
                                Collectors.toMap(
                                        NotificationListener::channel, Function.identity()));
        while (isRunning()) {
            try {
                listen(byChannel);
            } catch (SQLException | RuntimeException e) {
                log.atWarn().setCause(e).log("LISTEN connection lost; reconnecting");
                LockSupport.parkNanos(BEFORE_RECONNECT.toNanos());
            }
        }
    }

    private void listen(Map<String, NotificationListener> byChannel) throws SQLException {
        var listen = "listen " + String.join(";listen ", byChannel.keySet());
        try (var connection = database.getConnection();
                var statement = connection.createStatement()) {
            var notifications = connection.unwrap(PGConnection.class);
            statement.execute(listen);
            // Notifications sent before this moment were not received.
            byChannel.values().forEach(NotificationListener::resync);
            long quietSince = System.nanoTime();
            while (isRunning()) {
                var received = notifications.getNotifications((int) LISTENING.toMillis());
                for (var notification : received) {
                    var listener = Objects.requireNonNull(byChannel.get(notification.getName()));
                    notification.getParameter().lines().forEach(listener::received);
                }
                if (received.length > 0) {
                    quietSince = System.nanoTime();
                } else if (System.nanoTime() - quietSince > QUIET_MAX.toNanos()) {
                    // Repeating `listen` changes nothing, but it fails if the connection is broken.
                    statement.execute(listen);
                    quietSince = System.nanoTime();
                }
            }
            statement.execute("unlisten *");
        }
    }

    /// Waits only for a limited time, so that a database that does not answer cannot block the
    /// shutdown.
    @Override
    public void stop() {
        stopWithin(LISTENING.multipliedBy(4));
    }

    /// Runs before the web server takes requests and until it has answered the last one: a request
    /// may wait for a change made by another instance.
    @Override
    public int getPhase() {
        return 1;
    }
}
