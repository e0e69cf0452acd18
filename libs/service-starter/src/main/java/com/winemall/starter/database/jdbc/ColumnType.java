package com.winemall.starter.database.jdbc;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PGobject;
import org.springframework.beans.BeanUtils;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.converter.Converter;
import org.springframework.core.convert.converter.ConverterFactory;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;

/// Converts one Java type from and to SQL. [RecordMapper] lists the conversions.
final class ColumnType {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final ConversionService CONVERSIONS = conversions();

    private static final Map<Class<?>, String> SCALARS =
            Map.ofEntries(
                    Map.entry(String.class, "text"),
                    Map.entry(UUID.class, "uuid"),
                    Map.entry(Boolean.class, "boolean"),
                    Map.entry(Short.class, "smallint"),
                    Map.entry(Integer.class, "integer"),
                    Map.entry(Long.class, "bigint"),
                    Map.entry(Double.class, "float8"),
                    Map.entry(BigDecimal.class, "numeric"),
                    Map.entry(Instant.class, "timestamptz"),
                    Map.entry(LocalDate.class, "date"),
                    Map.entry(LocalTime.class, "time"));

    private final TypeDescriptor type;
    private final JavaType jsonType;
    private final boolean isSimple;
    private final Function<Object, @Nullable Object> converter;

    ColumnType(Type javaType) {
        type = new TypeDescriptor(ResolvableType.forType(javaType), null, null);
        jsonType = JSON.constructType(javaType);
        isSimple = BeanUtils.isSimpleValueType(type.getType());
        converter = converterTo(type);
    }

    /// Reads whatever the query returns, which need not be the type that [#writer] writes.
    @Nullable Object read(ResultSet row, String column) throws SQLException {
        if (type.getType() == Instant.class) {
            return SqlTimes.instantOrNull(row, column);
        }
        var value =
                isSimple
                        ? JdbcUtils.getResultSetValue(row, row.findColumn(column), type.getType())
                        : row.getObject(column);
        return switch (value) {
            case null -> type.isPrimitive() ? CONVERSIONS.convert(null, type) : null;
            case Array array -> CONVERSIONS.convert(array.getArray(), type);
            case PGobject json -> JSON.readValue(json.getValue(), jsonType);
            default -> type.getObjectType().isInstance(value) ? value : converter.apply(value);
        };
    }

    /// IDs and enums skip Spring's lookup of a converter, because most rows have several.
    private static Function<Object, @Nullable Object> converterTo(TypeDescriptor type) {
        Function<Object, @Nullable Object> bySpring = it -> CONVERSIONS.convert(it, type);
        if (type.getType().isEnum()) {
            var constants = constantsOf(type.getType());
            return it -> constants.containsKey(it) ? constants.get(it) : bySpring.apply(it);
        }
        var wrapped = valueAccessorOf(type.getType());
        if (wrapped == null) {
            return bySpring;
        }
        Constructor<?> constructor =
                Objects.requireNonNull(BeanUtils.findPrimaryConstructor(type.getType()));
        return it ->
                wrapped.getReturnType().isInstance(it)
                        ? BeanUtils.instantiateClass(constructor, it)
                        : bySpring.apply(it);
    }

    Writer writer() {
        var scalar = scalarWriter(type);
        if (scalar != null) {
            return scalar;
        }
        var elementType = type.isCollection() ? type.getElementTypeDescriptor() : null;
        var element = elementType == null ? null : scalarWriter(elementType);
        if (element != null) {
            return new Writer(element.sqlType + "[]", it -> literal((Collection<?>) it, element));
        }
        if (type.isArray()) {
            throw new IllegalArgumentException("declare a List instead of " + type);
        }
        return jsonWriter();
    }

    /// A `String` is already JSON.
    Writer jsonWriter() {
        return new Writer(
                "jsonb",
                type.getType() == String.class ? Object::toString : JSON::writeValueAsString);
    }

    private static @Nullable Writer scalarWriter(TypeDescriptor type) {
        var javaType = type.getObjectType();
        if (javaType.isEnum()) {
            return new Writer("text", Object::toString);
        }
        if (javaType == Duration.class) {
            return new Writer("bigint", it -> Long.toString(((Duration) it).toSeconds()));
        }
        var accessor = valueAccessorOf(javaType);
        if (accessor == null) {
            var sqlType = SCALARS.get(javaType);
            return sqlType == null ? null : new Writer(sqlType, Object::toString);
        }
        // A wrapper's own toString may hide a secret.
        var wrapped = scalarWriter(TypeDescriptor.valueOf(accessor.getReturnType()));
        return wrapped == null
                ? null
                : new Writer(
                        wrapped.sqlType,
                        it ->
                                wrapped.text.apply(
                                        Objects.requireNonNull(
                                                ReflectionUtils.invokeMethod(accessor, it))));
    }

    /// Returns null unless the type is a record whose only component is `value`.
    private static @Nullable Method valueAccessorOf(Class<?> type) {
        var components = type.getRecordComponents();
        if (components == null
                || components.length != 1
                || !components[0].getName().equals("value")) {
            return null;
        }
        var accessor = components[0].getAccessor();
        ReflectionUtils.makeAccessible(accessor);
        return accessor;
    }

    private static String literal(Collection<?> elements, Writer element) {
        return elements.stream()
                .map(it -> element.text.apply(it).replace("\\", "\\\\").replace("\"", "\\\""))
                .map(it -> '"' + it + '"')
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static <E> Map<Object, E> constantsOf(Class<E> type) {
        Map<Object, E> constants = new HashMap<>();
        for (E constant : type.getEnumConstants()) {
            constants.putIfAbsent(constant.toString(), constant);
            constants.putIfAbsent(((Enum<?>) constant).name(), constant);
        }
        return constants;
    }

    private static ConversionService conversions() {
        var conversions = new DefaultConversionService();
        conversions.addConverterFactory(new EnumConverterFactory());
        conversions.addConverter(
                Number.class, Duration.class, it -> Duration.ofSeconds(it.longValue()));
        return conversions;
    }

    /// @param text converts a value to the text that PostgreSQL casts to the type
    record Writer(String sqlType, Function<Object, String> text) {}

    private static final class EnumConverterFactory implements ConverterFactory<String, Enum<?>> {

        @Override
        public <E extends Enum<?>> Converter<String, E> getConverter(Class<E> type) {
            var constants = constantsOf(type);
            return text -> {
                var constant = constants.get(text);
                if (constant == null) {
                    throw new IllegalArgumentException("unknown constant " + text);
                }
                return constant;
            };
        }
    }
}
