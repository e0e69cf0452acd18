package com.winemall.starter.migrations;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.Configuration;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.core.retry.RetryException;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.dao.DataAccessResourceFailureException;

/// Refuses a database that this version cannot work with, before anything is written to it.
///
/// @param migration runs if all checks pass
record CheckedMigration(FlywayMigrationStrategy migration) implements FlywayMigrationStrategy {

    /// @throws com.winemall.settings.InvalidSetting if a check fails
    @Override
    public void migrate(Flyway flyway) {
        var settings = flyway.getConfiguration();
        try (var first = awaitConnection(settings);
                var second = settings.getDataSource().getConnection()) {
            PoolerCheck.requireOwnSessions(first, second);
        } catch (SQLException e) {
            throw new DataAccessResourceFailureException("database not checked for a pooler", e);
        }
        VersionGuards.requireKnownData(flyway);
        migration.migrate(flyway);
    }

    /// Waits for a database that is still starting as often as Flyway would.
    private static Connection awaitConnection(Configuration settings) {
        var retries =
                RetryPolicy.builder()
                        .maxRetries(settings.getConnectRetries())
                        .delay(Duration.ofSeconds(settings.getConnectRetriesInterval()))
                        .build();
        try {
            return new RetryTemplate(retries).execute(settings.getDataSource()::getConnection);
        } catch (RetryException e) {
            throw new DataAccessResourceFailureException(
                    "no connection to the database", e.getCause());
        }
    }
}
