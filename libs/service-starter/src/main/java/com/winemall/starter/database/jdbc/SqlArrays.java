package com.winemall.starter.database.jdbc;

import java.util.Collection;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Converts rows to one array for each column, for PostgreSQL's `unnest`. So one prepared statement
/// writes any number of rows.
public final class SqlArrays {

    private SqlArrays() {}

    /// Returns the values as strings. This also works for IDs, instants, enums and JSON if the
    /// statement casts the array, as in `:ids::uuid[]`.
    public static <T> @Nullable String[] texts(
            Collection<T> rows, Function<? super T, ? extends @Nullable Object> column) {
        var values = new @Nullable String[rows.size()];
        int i = 0;
        for (T row : rows) {
            values[i++] = Objects.toString(column.apply(row), null);
        }
        return values;
    }

    public static <T> int[] ints(Collection<T> rows, ToIntFunction<? super T> column) {
        return rows.stream().mapToInt(column).toArray();
    }

    public static <T> long[] longs(Collection<T> rows, ToLongFunction<? super T> column) {
        return rows.stream().mapToLong(column).toArray();
    }

    public static <T> boolean[] booleans(Collection<T> rows, Function<? super T, Boolean> column) {
        var values = new boolean[rows.size()];
        int i = 0;
        for (T row : rows) {
            values[i++] = column.apply(row);
        }
        return values;
    }

    public static <T> byte[] @Nullable [] bytes(
            Collection<T> rows, Function<? super T, byte @Nullable []> column) {
        return rows.stream().map(column).toArray(byte[][]::new);
    }
}
