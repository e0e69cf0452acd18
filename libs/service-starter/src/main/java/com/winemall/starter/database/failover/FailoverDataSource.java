package com.winemall.starter.database.failover;

import com.winemall.starter.database.jdbc.SqlTimes;
import com.zaxxer.hikari.HikariConfig;
import java.io.IOException;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;

/// Opens the connections of a pool, and records which server each of them leads to.
final class FailoverDataSource extends AbstractDriverBasedDataSource {

    private static final Logger log = LoggerFactory.getLogger(FailoverDataSource.class);

    /// A machine that loses its power or its network closes no connection, and PostgreSQL would
    /// keep the row locks of its transactions for more than two hours. With these TCP keepalive
    /// settings it drops a client after 30 s of silence. The kernel of a busy client still
    /// acknowledges the probes.
    private static final String DETECT_VANISHED_CLIENT =
            """
            set tcp_keepalives_idle = '10s';
            set tcp_keepalives_interval = '5s';
            set tcp_keepalives_count = 4;
            set tcp_user_timeout = '30s'
            """;

    private final HikariConfig pool;

    /// A server is known by the microsecond at which it started. Its address and its system
    /// identifier would be the same after a failover.
    private final Map<Socket, Instant> servers = new ConcurrentHashMap<>();

    private volatile Instant lastServer = Instant.EPOCH;
    private volatile int loginTimeoutSeconds;

    FailoverDataSource(HikariConfig pool) {
        this.pool = pool;
        setUsername(pool.getUsername());
        setPassword(pool.getPassword());
        setConnectionProperties(pool.getDataSourceProperties());
    }

    /// A pool that shuts down waits this long for the connections that are being opened.
    @Override
    public int getLoginTimeout() {
        return loginTimeoutSeconds;
    }

    @Override
    public void setLoginTimeout(int seconds) {
        loginTimeoutSeconds = seconds;
    }

    @Override
    protected Connection getConnectionFromDriver(Properties settings) throws SQLException {
        return open(settings).connection();
    }

    /// Opens a connection outside the pool, and closes all older ones that lead to another server
    /// than it does. Their statements fail as in any outage.
    Connection openAndCloseReplaced(int timeoutSeconds) throws SQLException, IOException {
        var settings = new Properties();
        settings.putAll(pool.getDataSourceProperties());
        settings.setProperty("user", pool.getUsername());
        settings.setProperty("password", Objects.requireNonNullElse(pool.getPassword(), ""));
        settings.setProperty("socketTimeout", Integer.toString(timeoutSeconds));
        var older = List.copyOf(servers.keySet());
        var opened = open(settings);
        var present = opened.server();
        var replaced =
                older.stream()
                        .filter(it ->
                                !it.isClosed()
                                        && !servers.getOrDefault(it, present).equals(present))
                        .toList();
        for (var socket : replaced) {
            socket.close();
        }
        if (!replaced.isEmpty()) {
            log.atWarn()
                    .addKeyValue("connections", replaced.size())
                    .log("database failover or restart detected; stale connections closed");
        }
        return opened.connection();
    }

    private Opened open(Properties settings) throws SQLException {
        servers.keySet().removeIf(Socket::isClosed);
        List<Socket> sockets = new CopyOnWriteArrayList<>();
        var connection =
                PostgresSocketFactory.connect(
                        pool.getJdbcUrl(),
                        settings,
                        socket -> {
                            sockets.add(socket);
                            // The pool opens one connection at a time, so a login that hangs at the
                            // old server has to be ended, too.
                            servers.put(socket, lastServer);
                        });
        try (var statement = connection.createStatement();
                var row = statement.executeQuery("select pg_postmaster_start_time() as started")) {
            row.next();
            var server = SqlTimes.instant(row, "started");
            sockets.forEach(socket -> servers.put(socket, server));
            lastServer = server;
            statement.execute(DETECT_VANISHED_CLIENT);
            return new Opened(connection, server);
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    private record Opened(Connection connection, Instant server) {}
}
