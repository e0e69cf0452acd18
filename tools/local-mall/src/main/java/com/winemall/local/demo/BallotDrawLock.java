package com.winemall.local.demo;

import com.winemall.local.ports.Ports;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/// Locks the table of the published files, so that a draw stops in the transaction that stores its
/// first winners. A small draw would otherwise be over before a kill could hit it.
final class BallotDrawLock implements AutoCloseable {

    private final Connection connection;

    BallotDrawLock(Ports ports) throws SQLException {
        connection = DriverManager.getConnection(ports.jdbcUrl("orders"), "orders", "orders");
        connection.setAutoCommit(false);
        try (var statement = connection.createStatement()) {
            statement.execute("lock table ballot_file in share mode");
        }
    }

    boolean isWaiting() {
        var waiting =
                """
                select 1 from pg_locks
                where relation = 'ballot_file'::regclass and mode = 'RowExclusiveLock' and not granted
                """;
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(waiting)) {
            return rows.next();
        } catch (SQLException e) {
            throw new IllegalStateException("the locks cannot be read", e);
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
