package com.winemall.starter.database.format1;

import com.winemall.settings.installation.InvalidSettingException;
import java.util.List;
import java.util.Objects;
import org.springframework.jdbc.core.JdbcTemplate;

/// Tells whether a database has format 1, and whether it can be converted. It changes nothing.
record Format1Database(JdbcTemplate jdbc) {

    /// Waits until the last heartbeat is five times older than the interval between two.
    private static final String AWAIT_NEXT_HEARTBEAT =
            """
            select pg_sleep_until(least(max(marked_at), clock_timestamp()) + interval '5 seconds')
            from database_mark having count(*) > 0
            """;

    /// Reads only the catalogue, because a running conversion locks the tables. Every version 1.x
    /// has this table, and no later one.
    boolean exists() {
        return !texts(
                        "select tablename from pg_tables where schemaname = current_schema() and tablename = 'database_mark'")
                .isEmpty();
    }

    String name() {
        return texts("select current_database()").getFirst();
    }

    /// @throws InvalidSettingException if it is older than 1.2.0, is in use, or has work in flight
    void requireConvertible(List<Format1Folder> folders) {
        if (!folders.stream().allMatch(this::isComplete)) {
            throw rejection(
                    "was not fully migrated by version 1.2.0",
                    "Versions 1.0.0 and 1.1.0 upgrade through 1.2.0: start that version first, then upgrade again");
        }
        if (isInUse()) {
            throw rejection(
                    "is still used by version 1.2.0",
                    "Stop all instances of version 1.2.0, then upgrade again");
        }
        var inFlight =
                folders.stream()
                        .flatMap(it -> it.check().stream())
                        .flatMap(query -> texts(query).stream())
                        .toList();
        if (!inFlight.isEmpty()) {
            throw rejection(
                    "has unfinished work of version 1.2.0: " + String.join("; ", inFlight),
                    "Start version 1.2.0 until this work is finished, stop it, then upgrade again");
        }
    }

    private boolean isComplete(Format1Folder folder) {
        var last =
                texts(
                        "select case when success then version else '' end from %s order by installed_rank desc limit 1"
                                .formatted(folder.historyTable()));
        return last.contains(folder.lastMigration());
    }

    /// Connections do not tell, because new instances that wait have some, too.
    private boolean isInUse() {
        var before = lastHeartbeat();
        jdbc.execute(AWAIT_NEXT_HEARTBEAT);
        return !before.equals(lastHeartbeat());
    }

    private List<String> lastHeartbeat() {
        return texts(
                "select sum(number) || ' ' || max(marked_at) from database_mark having count(*) > 0");
    }

    private InvalidSettingException rejection(String reason, String action) {
        return new InvalidSettingException(
                "The database %s %s. Nothing was changed".formatted(name(), reason), action);
    }

    private List<String> texts(String query) {
        return jdbc.query(query, (row, _) -> Objects.requireNonNull(row.getString(1)));
    }
}
