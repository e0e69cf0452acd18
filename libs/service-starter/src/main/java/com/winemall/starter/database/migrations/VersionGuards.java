package com.winemall.starter.database.migrations;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import org.flywaydb.core.api.MigrationInfo;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Downgrade guard: prevents this version from starting on data that only a newer one can handle. A
/// newer schema alone is fine, because both versions run during a rolling update. The newer
/// version's migrations describe such data in the table `version_guard` (ADR 68).
final class VersionGuards {

    private VersionGuards() {}

    /// @throws InvalidSettingException if such data exists; the message names the data and the
    ///   backup to restore
    static void requireKnownData(JdbcClient jdbc, List<MigrationInfo> migrations) {
        var unknown =
                guards(jdbc).stream()
                        .filter(guard ->
                                findsData(jdbc, guard) && !has(migrations, guard.migration()))
                        .toList();
        if (!unknown.isEmpty()) {
            throw new InvalidSettingException(
                    "The database has data of a newer version, which this version cannot handle: "
                            + unknown.stream()
                                    .map(it ->
                                            it.description()
                                                    + " (migration "
                                                    + it.migration()
                                                    + ")")
                                    .collect(Collectors.joining(", ")),
                    "Start the newer version again, or restore a time before %s. With Compose, ./update notes the time of each update in .env"
                            .formatted(
                                    unknown.getFirst().addedAt().truncatedTo(ChronoUnit.SECONDS)));
        }
    }

    /// Returns the oldest first, and none before the first migration.
    private static List<Guard> guards(JdbcClient jdbc) {
        if (jdbc.sql("select to_regclass('version_guard') is null").query(Boolean.class).single()) {
            return List.of();
        }
        return jdbc.sql(
                        "select migration, description, query, added_at from version_guard order by added_at")
                .query(RecordMapper.of(Guard.class))
                .list();
    }

    /// Every version runs every query, so a migration that breaks one fails its own tests.
    private static boolean findsData(JdbcClient jdbc, Guard guard) {
        return jdbc.sql("select exists (" + guard.query() + ")").query(Boolean.class).single();
    }

    private static boolean has(List<MigrationInfo> migrations, String file) {
        return migrations.stream()
                .anyMatch(it -> file.equals(it.getScript()) && it.getState().isResolved());
    }

    private record Guard(String migration, String description, String query, Instant addedAt) {}
}
