package com.winemall.settings.sections;

import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.util.ReflectionUtils;

/// Builds a section by the names of its fields. Code that uses it instead of the constructor stays
/// as it is when the section gets another [Setting]. Not thread-safe.
public final class SectionBuilder<S extends Section> {

    private final Class<S> type;
    private final Map<String, @Nullable Object> values = new HashMap<>();

    private SectionBuilder(Class<S> type) {
        this.type = type;
        Stream.of(type.getRecordComponents()).forEach(field -> values.put(field.getName(), null));
    }

    /// Begins with the values of a section.
    @SuppressWarnings("unchecked") // A section is a record, so S has no subtypes.
    public static <S extends Section> SectionBuilder<S> from(S section) {
        var builder = new SectionBuilder<>((Class<S>) section.getClass());
        for (var field : section.getClass().getRecordComponents()) {
            builder.set(
                    field.getName(), ReflectionUtils.invokeMethod(field.getAccessor(), section));
        }
        return builder;
    }

    /// Begins with the default of each [Setting].
    public static <S extends Section> SectionBuilder<S> initial(Class<S> type, Binder properties) {
        var builder = new SectionBuilder<>(type);
        SettingDefinition.allOf(type)
                .forEach(it -> builder.set(it.name(), it.initialValue(properties)));
        return builder;
    }

    /// @throws IllegalArgumentException if the section has no such field
    public SectionBuilder<S> set(String field, @Nullable Object value) {
        if (!values.containsKey(field)) {
            throw new IllegalArgumentException(type.getSimpleName() + " has no field " + field);
        }
        values.put(field, value);
        return this;
    }

    /// @throws IllegalStateException if a field that is not `@Nullable` has no value
    public S build() {
        var arguments = Stream.of(type.getRecordComponents()).map(this::valueOf).toArray();
        return BeanUtils.instantiateClass(BeanUtils.getResolvableConstructor(type), arguments);
    }

    private @Nullable Object valueOf(RecordComponent field) {
        var value = values.get(field.getName());
        if (value == null && !SettingDefinition.isNullable(field)) {
            throw new IllegalStateException(
                    type.getSimpleName() + " needs a value for " + field.getName());
        }
        return value;
    }
}
