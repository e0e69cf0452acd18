package com.winemall.release;

import static com.winemall.release.Project.ROOT;
import static com.winemall.release.Project.find;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Migrations must not block orders while they build an index.
class IndexMigrationsTest {

    /// It runs on an empty database.
    private static final String BASELINE = "V1__schema.sql";

    private static final String CONCURRENT_STEP =
            "drop index concurrently if exists (\\w+); ?(create (unique )?index concurrently \\1 [^;]+; ?)?";
    private static final String BLOCKING_INDEX =
            "create (?:unique )?index (?:if not exists )?(?:\\w+ )?on (\\w+)";
    private static final String BLOCKING_KEY =
            "alter table (\\w+) [^;]*\\b(?:unique|primary key|exclude)\\b(?! using index)";

    @Test
    void existing_tables_are_indexed_only_concurrently() {
        var migrations =
                Project.MODULES.stream()
                        .flatMap(it -> Project.files(ROOT.resolve(it + "/src/main/resources/db")));

        assertThat(migrations)
                .isNotEmpty()
                .filteredOn(it -> !it.endsWith(BASELINE) && !isOnline(Project.read(it)))
                .as("see \"Flyway migrations\" in docs/reference/conventions.md")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "create index i on sale (id);",
                "drop index i;",
                "alter table sale add constraint u unique (id);",
                "create index concurrently i on sale (id);",
                "drop index concurrently if exists i; alter table sale add column c int;"
            })
    void a_migration_that_blocks_or_cannot_be_retried_is_rejected(String sql) {
        assertThat(isOnline(sql)).isFalse();
    }

    private static boolean isOnline(String script) {
        var sql = script.replaceAll("--.*", "").replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
        if (sql.contains("index concurrently")) {
            return sql.replaceAll(CONCURRENT_STEP, "").isBlank();
        }
        var newTables = find("create (?:unlogged )?table (\\w+)", sql);
        return !sql.contains("drop index")
                && newTables.containsAll(find(BLOCKING_INDEX, sql))
                && newTables.containsAll(find(BLOCKING_KEY, sql));
    }
}
