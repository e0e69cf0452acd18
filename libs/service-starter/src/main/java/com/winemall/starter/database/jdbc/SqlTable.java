package com.winemall.starter.database.jdbc;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/// A table mapping that declares each column's type and value in one place. Generates bulk
/// statements that write any number of rows through `unnest`.
public final class SqlTable<T> {

    private final String table;
    private final String key;
    private final List<Column<T>> columns;
    private final String names;
    private final String arrays;
    private final String assignments;

    /// @param key the columns of the primary key, separated by ", "
    public SqlTable(String table, String key, List<Column<T>> columns) {
        this.table = table;
        this.key = key;
        this.columns = List.copyOf(columns);
        this.names = columns.stream().map(Column::name).collect(Collectors.joining(", "));
        this.arrays =
                columns.stream()
                        .map(it -> ":" + parameter(table, it) + "::" + it.type + "[]")
                        .collect(Collectors.joining(", "));
        var keys = List.of(key.split(", ", -1));
        this.assignments =
                columns.stream()
                        .map(Column::name)
                        .filter(name -> !keys.contains(name))
                        .map(name -> name + " = excluded." + name)
                        .collect(Collectors.joining(", "));
    }

    /// @param value the accessor for the column value, which is bound as a string and cast to the
    ///   type
    public static <T> Column<T> column(
            String name, String type, Function<T, @Nullable Object> value) {
        return new Column<>(name, type, value);
    }

    /// Returns a mapping of the key and these columns, for an update that leaves the others alone.
    public SqlTable<T> only(String... kept) {
        var all = (key + ", " + String.join(", ", kept)).split(", ", -1);
        return new SqlTable<>(table, key, Stream.of(all).map(this::columnNamed).toList());
    }

    private Column<T> columnNamed(String name) {
        return columns.stream()
                .filter(it -> it.name.equals(name))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException(table + " has no column " + name));
    }

    /// Returns the names of the columns, separated by commas, for a `select` or `returning`.
    public String names() {
        return names;
    }

    public String insert() {
        return "insert into %s (%s) select * from unnest(%s)".formatted(table, names, arrays);
    }

    /// Inserts rows, and replaces those that have the same key.
    public String upsert() {
        return "%s on conflict (%s) do update set %s".formatted(insert(), key, assignments);
    }

    /// The subquery hides the number of rows from the planner. Otherwise a custom plan for few rows
    /// looks cheaper than the generic plan, and PostgreSQL plans each execution again.
    public String update() {
        var hidden = arrays.replaceFirst("[^,]+", "(select $0)");
        return "update %1$s set %2$s from unnest(%3$s) as excluded (%4$s) where (%5$s) = (%6$s)"
                .formatted(table, assignments, hidden, names, keyOf(table), keyOf("excluded"));
    }

    private String keyOf(String relation) {
        return relation + "." + key.replace(", ", ", " + relation + ".");
    }

    /// The parameters of the statements. Their names begin with the table's, so that one statement
    /// can write several tables.
    public Map<String, Object> parameters(Collection<T> rows) {
        Map<String, Object> parameters = new HashMap<>();
        columns.forEach(
                it -> parameters.put(parameter(table, it), SqlArrays.texts(rows, it.value)));
        return parameters;
    }

    private static String parameter(String table, Column<?> column) {
        return table + "_" + column.name;
    }

    /// Runs [#upsert], unless there are no rows.
    public void store(JdbcClient jdbc, Collection<T> rows) {
        if (!rows.isEmpty()) {
            jdbc.sql(upsert()).params(parameters(rows)).update();
        }
    }

    public record Column<T>(String name, String type, Function<T, @Nullable Object> value) {}
}
