package com.winemall.starter.search;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.starter.jobs.PollingJob;
import java.time.Duration;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Fills a table's column `search_text` for [NameSearch] wherever it is null, because SQL cannot
/// fold names as [SearchText] does. The table needs a partial index on the key of those rows.
public abstract class NameFoldingJob implements PollingJob {

    private final JdbcClient jdbc;
    private final String table;
    private final String key;
    private final String names;

    /// @param key the table's primary key, a UUID
    /// @param names the SQL expressions of a row's names, separated by commas
    protected NameFoldingJob(JdbcClient jdbc, String table, String key, String names) {
        this.jdbc = jdbc;
        this.table = table;
        this.key = key;
        this.names = names;
    }

    @Override
    public String jobName() {
        return table.replace('_', '-') + "-folding";
    }

    @Override
    public String dueCondition() {
        return "(select true from %s where search_text is null order by %s limit 1)"
                .formatted(table, key);
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(1);
    }

    @Override
    public int handleDue(int max) {
        var rows =
                jdbc.sql(
                                """
                                select %2$s, array[%3$s] from %1$s where search_text is null
                                order by %2$s limit :max for no key update skip locked
                                """
                                        .formatted(table, key, names))
                        .param("max", max)
                        .query((row, _) ->
                                new Folded(
                                        row.getObject(1, UUID.class),
                                        NameSearch.textOf((String[]) row.getArray(2).getArray())))
                        .list();
        return jdbc.sql(
                        """
                        update %1$s set search_text = folded.text
                        from unnest(:keys::uuid[], :texts::text[]) as folded (key, text)
                        where %1$s.%2$s = folded.key and %1$s.%2$s = any(:keys::uuid[])
                        """
                                .formatted(table, key))
                .param("keys", texts(rows, Folded::key))
                .param("texts", texts(rows, Folded::text))
                .update();
    }

    private record Folded(UUID key, String text) {}
}
