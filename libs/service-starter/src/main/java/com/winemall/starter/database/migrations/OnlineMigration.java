package com.winemall.starter.database.migrations;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.Configuration;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/// Runs migrations so that they can use `create index concurrently`, which does not block writes
/// but cannot run in a transaction.
///
/// An index build waits for older transactions, such as a running `pg_dump`, and so delays the
/// upgrade. An interrupted build leaves an invalid index, so each script first drops its index.
public final class OnlineMigration {

    /// Flyway's default lock keeps a transaction open, for which an index build would wait forever.
    private static final Map<String, String> SESSION_LOCK =
            Map.of("flyway.postgresql.transactional.lock", "false");

    /// Flyway keeps the meaning of -1 in a static field, which any other `Flyway` of the JVM
    /// resets. A wait for the lock would then fail at once.
    private static final int UNLIMITED = Integer.MAX_VALUE;

    private OnlineMigration() {}

    /// Applies the pending migrations, or waits while another instance does.
    public static void migrate(Flyway flyway) {
        var settings = flyway.getConfiguration();
        deleteFailedMigrations(settings);
        try (var connection = settings.getDataSource().getConnection();
                var _ = suspendTimeouts(connection)) {
            Flyway.configure(settings.getClassLoader())
                    .configuration(settings)
                    .configuration(SESSION_LOCK)
                    .dataSource(new SingleConnectionDataSource(connection, true))
                    .lockRetryCount(UNLIMITED)
                    .load()
                    .migrate();
        } catch (SQLException e) {
            throw new DataAccessResourceFailureException("database not migrated", e);
        }
    }

    /// Flyway records a failure only outside a transaction, and such migrations are idempotent.
    /// `Flyway.repair` would also overwrite checksums.
    private static void deleteFailedMigrations(Configuration settings) {
        var jdbc = JdbcClient.create(settings.getDataSource());
        var history = settings.getTable();
        if (jdbc.sql("select to_regclass(?) is not null")
                .param(history)
                .query(Boolean.class)
                .single()) {
            jdbc.sql("delete from %s where not success".formatted(history)).update();
        }
    }

    /// An index build can take hours. The pool restores the socket timeout by itself.
    private static Suspension suspendTimeouts(Connection connection) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, 0);
        var jdbc = JdbcClient.create(new SingleConnectionDataSource(connection, true));
        var timeout = jdbc.sql("show statement_timeout").query(String.class).single();
        jdbc.sql("set statement_timeout = 0").update();
        return () -> jdbc.sql("set statement_timeout = '%s'".formatted(timeout)).update();
    }

    private interface Suspension extends AutoCloseable {
        @Override
        void close();
    }
}
