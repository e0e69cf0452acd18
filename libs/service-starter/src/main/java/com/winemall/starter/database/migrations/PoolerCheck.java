package com.winemall.starter.database.migrations;

import com.winemall.settings.installation.InvalidSettingException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.postgresql.PGConnection;

/// Detects a connection pooler in transaction or statement mode, behind which commits are lost
/// without an error.
///
/// The JDBC driver prepares COMMIT and ROLLBACK under names that each connection counts from `S_1`.
/// If the pooler hands the next transaction to another session, the name of COMMIT can mean
/// ROLLBACK there. `PoolerIT` shows this, and names the versions. Turning prepared statements off
/// would not be enough, because the services also need LISTEN.
final class PoolerCheck {

    /// Only a failing check waits this long.
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private PoolerCheck() {}

    /// Sends a notification from one connection to the other. It arrives only if the listener keeps
    /// its session between statements. One connection would not do, because a pooler returns the
    /// notification together with the result of the statement that sent it.
    ///
    /// @throws InvalidSettingException if it does not arrive
    static void requireOwnSessions(Connection listener, Connection sender) throws SQLException {
        var notifications = listener.unwrap(PGConnection.class);
        // A pooler makes up this number, but it still differs between instances that start
        // together.
        var channel = "pooler_check_" + Integer.toUnsignedString(notifications.getBackendPID());
        execute(listener, "listen " + channel);
        execute(sender, "notify " + channel);
        boolean hasArrived = notifications.getNotifications((int) TIMEOUT.toMillis()).length > 0;
        execute(listener, "unlisten " + channel);
        if (!hasArrived) {
            throw new InvalidSettingException(
                    "The database is behind a connection pooler that shares sessions between connections. Commits and notifications would be lost without an error",
                    "Set winemall.postgres.address to PostgreSQL itself, or set pool_mode = session in the pooler");
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
