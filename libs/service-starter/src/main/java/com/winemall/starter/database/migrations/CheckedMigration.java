package com.winemall.starter.database.migrations;

import com.winemall.settings.installation.InvalidSettingException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.Location;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.configuration.Configuration;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.core.retry.RetryException;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Fails fast on an incompatible database, before anything is written to it.
///
/// @param conversion brings a database of an earlier format to the first migration of each schema
/// @param migration the strategy that runs for each library and for the service, if all checks pass
record CheckedMigration(Consumer<List<Flyway>> conversion, FlywayMigrationStrategy migration)
        implements FlywayMigrationStrategy {

    private static final String HISTORY = "flyway_schema_history";

    /// @throws InvalidSettingException if a check fails
    @Override
    public void migrate(Flyway flyway) {
        var settings = flyway.getConfiguration();
        try (var first = awaitConnection(settings);
                var second = awaitConnection(settings)) {
            PoolerCheck.requireOwnSessions(first, second);
        } catch (SQLException e) {
            throw new DataAccessResourceFailureException("database not checked for a pooler", e);
        }
        var jdbc = JdbcClient.create(settings.getDataSource());
        LocaleCheck.requireUnicode(jdbc);
        var schemas = schemasOf(settings);
        conversion.accept(schemas);
        var migrations = schemas.stream().flatMap(it -> Stream.of(it.info().all())).toList();
        requireUnchanged(migrations);
        VersionGuards.requireKnownData(jdbc, migrations);
        schemas.forEach(migration::migrate);
    }

    /// The service and each of its libraries number their migrations by themselves, so each
    /// location has a history table of its own. The libraries come first, and the service keeps
    /// Flyway's usual table.
    private static List<Flyway> schemasOf(Configuration settings) {
        var locations =
                Stream.of(settings.getLocations())
                        .map(Location::getDescriptor)
                        .sorted(Comparator.comparing(CheckedMigration::isOfService))
                        .toList();
        return locations.stream()
                .map(location ->
                        Flyway.configure(settings.getClassLoader())
                                .configuration(settings)
                                .locations(location)
                                .table(historyOf(location))
                                // All but the first find the tables of the others, which Flyway
                                // accepts only with a baseline.
                                .baselineOnMigrate(!location.equals(locations.getFirst()))
                                .baselineVersion("0")
                                .load())
                .toList();
    }

    private static boolean isOfService(String location) {
        return location.endsWith("db/migration");
    }

    private static String historyOf(String location) {
        var library = location.substring(location.lastIndexOf('/') + 1).replace('-', '_');
        return isOfService(location) ? HISTORY : HISTORY + "_" + library;
    }

    /// A database that began with another baseline has another checksum for it.
    private static void requireUnchanged(List<MigrationInfo> migrations) {
        if (!migrations.stream()
                .filter(it -> !it.getState().isFailed())
                .allMatch(MigrationInfo::isChecksumMatching)) {
            throw new InvalidSettingException(
                    "The database was created by an incompatible version, such as an unreleased build. This version cannot migrate it, and has changed nothing",
                    "Use an empty database, or the version that created this one. For the local mall, run ./mall up --fresh, which deletes all data");
        }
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
