package com.winemall.starter.database.format1;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationVersion;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/// The conversion scripts of a service or library, which lie beside its migrations: `db/format-1`
/// for `db/migration`, and `db/format-1-starter` for `db/starter`.
///
/// @param flyway the configuration of those migrations
record Format1Folder(Flyway flyway) {

    String historyTable() {
        return flyway.getConfiguration().getTable();
    }

    /// Returns the version of the last migration in a complete history of format 1.
    String lastMigration() {
        return Script.of(file("last-migration.txt")).text().strip();
    }

    /// Returns the query that lists the work in flight, or empty if every state converts.
    Optional<String> check() {
        return Optional.of(file("check.sql"))
                .filter(Resource::exists)
                .map(it -> Script.of(it).text());
    }

    /// Returns the migration that creates the schema into which the rows are copied.
    MigrationInfo baseline() {
        return Stream.of(flyway.info().all())
                .filter(it -> MigrationVersion.fromVersion("1").equals(it.getVersion()))
                .findFirst()
                .orElseThrow();
    }

    Script migration(MigrationInfo migration) {
        return Script.of(resources().getResource(migrations() + "/" + migration.getScript()));
    }

    /// Returns the scripts that copy the rows, in the order in which they run.
    List<Script> copyScripts() {
        try {
            var found = resources().getResources(folder() + "/convert*.sql");
            // The old tables would be dropped with their rows.
            if (found.length == 0) {
                throw new IllegalStateException(folder() + " has no convert*.sql");
            }
            return Stream.of(found)
                    .map(Script::of)
                    .sorted(Comparator.comparing(Script::name))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Resource file(String name) {
        return resources().getResource(folder() + "/" + name);
    }

    private String migrations() {
        return flyway.getConfiguration().getLocations()[0].getDescriptor();
    }

    private String folder() {
        return migrations().endsWith("/migration")
                ? migrations().replaceFirst("migration$", "format-1")
                : migrations().replaceFirst("[^/]+$", "format-1-$0");
    }

    private PathMatchingResourcePatternResolver resources() {
        return new PathMatchingResourcePatternResolver(flyway.getConfiguration().getClassLoader());
    }

    record Script(String name, String text) {

        static Script of(Resource file) {
            try {
                return new Script(file.getURL().toString(), file.getContentAsString(UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
