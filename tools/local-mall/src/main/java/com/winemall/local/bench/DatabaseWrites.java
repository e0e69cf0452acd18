package com.winemall.local.bench;

import com.winemall.local.ports.Ports;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/// The write counters of the PostgreSQL server at one moment, for all databases.
///
/// @param walBytes the position in the write-ahead log (WAL)
/// @param transactions the number of transactions that have written or locked a row
record DatabaseWrites(long walBytes, long transactions) {

    private static final String QUERY =
            "select pg_current_wal_insert_lsn() - '0/0', pg_snapshot_xmax(pg_current_snapshot())";

    private static final Duration IDLE_PERIOD = Duration.ofSeconds(3);
    private static final int IDLE_BYTES_MAX = 20_000;
    private static final int PERIODS_MAX = 200;

    /// Waits until background work, such as sending emails, has finished.
    static DatabaseWrites whenIdle(Ports ports) {
        try (var connection =
                DriverManager.getConnection(ports.jdbcUrl("coupons"), "coupons", "coupons")) {
            var earlier = read(connection);
            for (int period = 0; period < PERIODS_MAX; period++) {
                boolean wasOutboxEmpty = isOutboxEmpty(connection);
                LockSupport.parkNanos(IDLE_PERIOD.toNanos());
                var now = read(connection);
                if (now.walBytes - earlier.walBytes < IDLE_BYTES_MAX && wasOutboxEmpty) {
                    return now;
                }
                earlier = now;
            }
            throw new IllegalStateException("PostgreSQL is still busy; stop other load and retry");
        } catch (SQLException e) {
            throw new IllegalStateException("could not read PostgreSQL's write counters", e);
        }
    }

    /// Claiming the benchmark's coupons is a burst, so their events wait in the outbox for some
    /// seconds without any writes.
    private static boolean isOutboxEmpty(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery("select id from outbox limit 1")) {
            return !rows.next();
        }
    }

    private static DatabaseWrites read(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery(QUERY)) {
            row.next();
            return new DatabaseWrites(row.getLong(1), row.getLong(2));
        }
    }

    /// Returns the log sequence number in the format that `pg_waldump` accepts.
    String lsn() {
        return "%X/%X".formatted(walBytes >>> Integer.SIZE, (int) walBytes);
    }
}
