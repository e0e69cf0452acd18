package com.winemall.starter.database.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;

/// A table whose rows are records, mapped by name with a [RecordMapper]. Its statements write any
/// number of rows through `unnest`, and it is the `RowMapper` for its own queries.
///
/// ```
/// static final SqlTable<Refund> TABLE = SqlTable.of("refund", "id", Refund.class);
///
/// TABLE.store(jdbc, refunds);
/// jdbc.sql(TABLE.select() + "where id = :id").param("id", id).query(TABLE).optional();
/// ```
public final class SqlTable<T> implements RowMapper<T> {

    private final String table;
    private final String key;
    private final @Nullable RowMapper<T> mapper;
    private final List<Column<T>> columns;

    /// The columns that [#only] has left out.
    private final List<Column<T>> omitted;

    private final String names;
    private final String insert;
    private final String upsert;
    private final String update;

    /// Declares a table that is only written, column by column, for rows that are not records.
    public SqlTable(String table, String key, List<Column<T>> columns) {
        this(table, key, null, columns, List.of());
    }

    private SqlTable(
            String table,
            String key,
            @Nullable RowMapper<T> mapper,
            List<Column<T>> columns,
            List<Column<T>> omitted) {
        this.table = table;
        this.key = key;
        this.mapper = mapper;
        this.columns = List.copyOf(columns);
        this.omitted = omitted;
        this.names = join(columns.stream().map(Column::name));
        if (columns.stream().map(Column::name).distinct().count() < columns.size()) {
            throw new IllegalArgumentException(table + " has a column twice: " + names);
        }
        var arrays = join(columns.stream().map(it -> ":" + parameter(it) + "::" + it.arrayType()));
        var keys = List.of(key.split(", ", -1));
        var assignments =
                join(
                        columns.stream()
                                .filter(it -> !keys.contains(it.name))
                                .map(it -> it.name + " = " + it.valueIn("excluded")));
        this.insert =
                "insert into %1$s (%2$s) select %3$s from unnest(%4$s) as added (%2$s)"
                        .formatted(
                                table,
                                names,
                                join(columns.stream().map(it -> it.valueIn("added"))),
                                arrays);
        this.upsert = "%s on conflict (%s) do update set %s".formatted(insert, key, assignments);
        // The subquery hides the number of rows from the planner. Otherwise a custom plan for few
        // rows looks cheaper than the generic plan, and PostgreSQL plans each execution again.
        this.update =
                "update %s set %s from unnest(%s) as excluded (%s) where (%s) = (%s)"
                        .formatted(
                                table,
                                assignments,
                                arrays.replaceFirst("[^,]+", "(select $0)"),
                                names,
                                join(keys.stream().map(it -> table + "." + it)),
                                join(keys.stream().map(it -> "excluded." + it)));
    }

    /// @param key the columns of the primary key, separated by ", "
    public static <R extends Record> SqlTable<R> of(String table, String key, Class<R> type) {
        return of(table, key, RecordMapper.of(type));
    }

    public static <R extends Record> SqlTable<R> of(
            String table, String key, RecordMapper<R> mapper) {
        return new SqlTable<>(table, key, mapper, mapper.columns(), List.of());
    }

    /// @param value the accessor for the column value, which is bound as a string and cast to the
    ///   type
    public static <T> Column<T> column(
            String name, String type, Function<T, @Nullable Object> value) {
        return new Column<>(name, type, value, value, Object::toString);
    }

    /// Adds a column that is computed for writing, or replaces what is written to one.
    public SqlTable<T> derive(String name, String type, Function<T, @Nullable Object> value) {
        var others = columns.stream().filter(it -> !it.name.equals(name));
        var all = Stream.concat(others, Stream.of(column(name, type, value))).toList();
        return new SqlTable<>(table, key, mapper, all, omitted);
    }

    /// Returns a mapping of the key and these columns, for an update that leaves the others alone.
    public SqlTable<T> only(String... kept) {
        var all = (key + ", " + String.join(", ", kept)).split(", ", -1);
        var written = Stream.of(all).map(this::columnNamed).toList();
        var others = columns.stream().filter(it -> !written.contains(it));
        return new SqlTable<>(
                table, key, mapper, written, Stream.concat(omitted.stream(), others).toList());
    }

    /// Returns whether [#update] stores all differences between the rows, in spite of [#only].
    public boolean covers(T before, T after) {
        Function<T, @Nullable Object> equalPart = null;
        for (var column : omitted) {
            if (column.part.equals(equalPart)) {
                continue;
            }
            if (Objects.equals(column.part.apply(before), column.part.apply(after))) {
                equalPart = column.part;
            } else if (!Objects.equals(column.value.apply(before), column.value.apply(after))) {
                return false;
            }
        }
        return true;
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

    /// Returns `select … from …`, with a space at its end.
    public String select() {
        return "select " + names + " from " + table + " ";
    }

    public String insert() {
        return insert;
    }

    /// Inserts rows, and replaces those that have the same key.
    public String upsert() {
        return upsert;
    }

    public String update() {
        return update;
    }

    /// The parameters of the statements. Their names begin with the table's, so that one statement
    /// can write several tables.
    public Map<String, Object> parameters(Collection<T> rows) {
        Map<String, Object> parameters = HashMap.newHashMap(columns.size());
        columns.forEach(it -> parameters.put(parameter(it), SqlArrays.texts(rows, it::textOf)));
        return parameters;
    }

    private String parameter(Column<?> column) {
        return table + "_" + column.name;
    }

    /// Runs [#insert()], unless there are no rows.
    public void insert(JdbcClient jdbc, Collection<T> rows) {
        run(jdbc, insert, rows);
    }

    /// Runs [#update()], unless there are no rows, and returns the number of updated rows.
    public int update(JdbcClient jdbc, Collection<T> rows) {
        return run(jdbc, update, rows);
    }

    /// Runs [#upsert], unless there are no rows.
    public void store(JdbcClient jdbc, Collection<T> rows) {
        run(jdbc, upsert, rows);
    }

    private int run(JdbcClient jdbc, String sql, Collection<T> rows) {
        return rows.isEmpty() ? 0 : jdbc.sql(sql).params(parameters(rows)).update();
    }

    @Override
    public T mapRow(ResultSet row, int rowNumber) throws SQLException {
        return Objects.requireNonNull(mapper, "not declared from a record").mapRow(row, rowNumber);
    }

    private static String join(Stream<String> parts) {
        return parts.collect(Collectors.joining(", "));
    }

    /// @param part gets the row's component that contains the value. Neighbouring columns share it,
    ///   so that [#covers] compares an unchanged nested record only once
    /// @param text converts a value to the text that PostgreSQL casts to the type
    public record Column<T>(
            String name,
            String type,
            Function<T, @Nullable Object> part,
            Function<T, @Nullable Object> value,
            Function<Object, @Nullable String> text) {

        private @Nullable String textOf(T row) {
            var it = value.apply(row);
            return it == null ? null : text.apply(it);
        }

        /// `unnest` would flatten an array of arrays, so each array travels as its literal.
        private String arrayType() {
            return type.endsWith("[]") ? "text[]" : type + "[]";
        }

        private String valueIn(String relation) {
            return relation + "." + name + (type.endsWith("[]") ? "::" + type : "");
        }
    }
}
