package com.winemall.starter.database.jdbc;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.util.ReflectionUtils;

/// A node in the tree that maps a record to columns. All reflective lookups happen when it is
/// built.
sealed interface RecordPart {

    @Nullable Object read(ResultSet row) throws SQLException;

    Stream<Leaf> leaves();

    RecordPart replaceLeaves(Function<Leaf, RecordPart> replacement);

    /// A record whose components have their own columns.
    ///
    /// @param nullIfAllNull the columns that are all null if the record is; empty if it never is
    record Group(Constructor<?> constructor, List<RecordPart> parts, List<String> nullIfAllNull)
            implements RecordPart {

        /// @param getter gets this record from the outermost one
        static Group of(
                Class<?> type,
                String path,
                Function<Object, @Nullable Object> getter,
                boolean isNullable) {
            return of(
                    Objects.requireNonNull(BeanUtils.findPrimaryConstructor(type)),
                    Stream.of(type.getRecordComponents())
                            .<RecordPart>map(it -> Leaf.of(it, path, getter))
                            .toList(),
                    isNullable);
        }

        private static Group of(
                Constructor<?> constructor, List<RecordPart> parts, boolean isNullable) {
            var columns = parts.stream().flatMap(RecordPart::leaves).map(Leaf::column);
            return new Group(constructor, parts, isNullable ? columns.toList() : List.of());
        }

        @Override
        public @Nullable Object read(ResultSet row) throws SQLException {
            if (isNull(row)) {
                return null;
            }
            var values = new @Nullable Object[parts.size()];
            for (int i = 0; i < values.length; i++) {
                values[i] = parts.get(i).read(row);
            }
            return BeanUtils.instantiateClass(constructor, values);
        }

        private boolean isNull(ResultSet row) throws SQLException {
            for (var column : nullIfAllNull) {
                if (row.getObject(column) != null) {
                    return false;
                }
            }
            return !nullIfAllNull.isEmpty();
        }

        @Override
        public Stream<Leaf> leaves() {
            return parts.stream().flatMap(RecordPart::leaves);
        }

        @Override
        public Group replaceLeaves(Function<Leaf, RecordPart> replacement) {
            return of(
                    constructor,
                    parts.stream().map(it -> it.replaceLeaves(replacement)).toList(),
                    !nullIfAllNull.isEmpty());
        }
    }

    /// A component that has one column.
    ///
    /// @param path the names of the components that lead here, each after a dot
    /// @param getter gets the component from the outermost record
    /// @param whenNull the value for which the column is null
    @RecordBuilder
    record Leaf(
            RecordComponent component,
            String path,
            Function<Object, @Nullable Object> getter,
            ColumnType type,
            String column,
            boolean isJson,
            @Nullable Object whenNull)
            implements RecordPart, RecordPartLeafBuilder.With {

        static Leaf of(
                RecordComponent component, String path, Function<Object, @Nullable Object> owner) {
            var accessor = component.getAccessor();
            ReflectionUtils.makeAccessible(accessor);
            return new Leaf(
                    component,
                    path + "." + component.getName(),
                    root -> {
                        var record = owner.apply(root);
                        return record == null
                                ? null
                                : ReflectionUtils.invokeMethod(accessor, record);
                    },
                    new ColumnType(component.getGenericType()),
                    JdbcUtils.convertPropertyNameToUnderscoreName(component.getName()),
                    false,
                    null);
        }

        Group flattened() {
            return Group.of(
                    component.getType(),
                    path,
                    getter,
                    component.getAnnotatedType().isAnnotationPresent(Nullable.class));
        }

        <T extends Record> SqlTable.Column<T> toColumn(Function<T, @Nullable Object> part) {
            var writer = isJson ? type.jsonWriter() : type.writer();
            return new SqlTable.Column<>(
                    column,
                    writer.sqlType(),
                    part,
                    getter::apply,
                    it -> it.equals(whenNull) ? null : writer.text().apply(it));
        }

        @Override
        public @Nullable Object read(ResultSet row) throws SQLException {
            var value = type.read(row, column);
            return value == null ? whenNull : value;
        }

        @Override
        public Stream<Leaf> leaves() {
            return Stream.of(this);
        }

        @Override
        public RecordPart replaceLeaves(Function<Leaf, RecordPart> replacement) {
            return replacement.apply(this);
        }
    }
}
