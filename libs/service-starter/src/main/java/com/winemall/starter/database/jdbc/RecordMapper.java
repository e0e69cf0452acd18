package com.winemall.starter.database.jdbc;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PGobject;
import org.springframework.beans.BeanUtils;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.converter.Converter;
import org.springframework.core.convert.converter.ConverterFactory;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.support.JdbcUtils;
import tools.jackson.databind.json.JsonMapper;

/// Maps a row to a record by name: the component `placedAt` comes from the column `placed_at`.
/// Other columns are ignored. A missing column, or null for a primitive, throws.
///
/// | Column | Component |
/// |---|---|
/// | `json`, `jsonb` (not cast to text) | any type that Jackson reads, or the JSON as a `String` |
/// | array | `List` or `Set`, with converted elements |
/// | text | enum, by its `toString()` or else its name |
/// | any | what JDBC or Spring converts it to, such as an `Instant` or a public ID record |
///
/// `JdbcClient.query(Class)` reads neither JSON nor arrays, catches a driver exception for every
/// `Instant` and ID, and declares its rows nullable.
public final class RecordMapper<R extends Record> implements RowMapper<R> {

    private static final Map<Class<?>, RecordMapper<?>> MAPPERS = new ConcurrentHashMap<>();
    private static final ConversionService CONVERSIONS = conversions();

    private final Constructor<R> constructor;
    private final List<Column> columns;

    private RecordMapper(Class<R> type) {
        constructor = Objects.requireNonNull(BeanUtils.findPrimaryConstructor(type));
        columns = Stream.of(type.getRecordComponents()).map(Column::of).toList();
    }

    @SuppressWarnings("unchecked") // Each mapper is cached under its own type.
    public static <R extends Record> RecordMapper<R> of(Class<R> type) {
        return (RecordMapper<R>) MAPPERS.computeIfAbsent(type, _ -> new RecordMapper<>(type));
    }

    /// Reads the current row, for a record that is one part of a larger result.
    public static <R extends Record> R read(ResultSet row, Class<R> type) throws SQLException {
        return of(type).mapRow(row, 0);
    }

    @Override
    public R mapRow(ResultSet row, int rowNumber) throws SQLException {
        var values = new @Nullable Object[columns.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = columns.get(i).read(row);
        }
        return BeanUtils.instantiateClass(constructor, values);
    }

    private static ConversionService conversions() {
        var conversions = new DefaultConversionService();
        conversions.addConverterFactory(new EnumConverterFactory());
        return conversions;
    }

    private record Column(String name, TypeDescriptor type) {

        static Column of(RecordComponent component) {
            return new Column(
                    JdbcUtils.convertPropertyNameToUnderscoreName(component.getName()),
                    new TypeDescriptor(
                            ResolvableType.forType(component.getGenericType()), null, null));
        }

        @Nullable Object read(ResultSet row) throws SQLException {
            if (type.getType() == Instant.class) {
                return SqlTimes.instantOrNull(row, name);
            }
            if (BeanUtils.isSimpleValueType(type.getType())) {
                return convert(
                        JdbcUtils.getResultSetValue(row, row.findColumn(name), type.getType()));
            }
            var value = row.getObject(name);
            return switch (value) {
                case Array array -> convert(array.getArray());
                case PGobject json -> parse(json);
                case null, default -> convert(value);
            };
        }

        private @Nullable Object convert(@Nullable Object value) {
            return CONVERSIONS.convert(value, type);
        }

        private @Nullable Object parse(PGobject json) {
            var mapper = JsonMapper.shared();
            return mapper.readValue(
                    json.getValue(), mapper.constructType(type.getResolvableType().getType()));
        }
    }

    private static final class EnumConverterFactory implements ConverterFactory<String, Enum<?>> {

        @Override
        public <E extends Enum<?>> Converter<String, E> getConverter(Class<E> type) {
            return text ->
                    Stream.of(type.getEnumConstants())
                            .filter(it -> it.toString().equals(text) || it.name().equals(text))
                            .findFirst()
                            .orElseThrow(
                                    () -> new IllegalArgumentException("unknown constant " + text));
        }
    }
}
