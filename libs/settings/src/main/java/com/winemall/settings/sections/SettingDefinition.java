package com.winemall.settings.sections;

import com.winemall.settings.installation.InvalidSettingException;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.util.ClassUtils;

/// A field of a section with its [Setting].
///
/// @param type the field type, which is never primitive
public record SettingDefinition(String name, Class<?> type, boolean isNullable, Setting declared) {

    private static final int DECIMALS_MAX = 2;

    /// @throws IllegalArgumentException if a number, a duration or a text has no `max`
    public SettingDefinition {
        if (type != Boolean.class && !type.isEnum() && declared.max().isEmpty()) {
            throw new IllegalArgumentException("the setting " + name + " needs a max");
        }
    }

    /// Returns the settings of a record that implements [Section], in the order of its fields.
    public static List<SettingDefinition> allOf(Class<?> section) {
        return Stream.of(section.getRecordComponents())
                .filter(field -> field.isAnnotationPresent(Setting.class))
                .map(field ->
                        new SettingDefinition(
                                field.getName(),
                                ClassUtils.resolvePrimitiveIfNecessary(field.getType()),
                                isNullable(field),
                                field.getAnnotation(Setting.class)))
                .toList();
    }

    static boolean isNullable(RecordComponent field) {
        return field.getAnnotatedType().isAnnotationPresent(Nullable.class);
    }

    /// Returns the lower bound of a duration.
    public Duration shortest() {
        return DurationStyle.detectAndParse(declared.min());
    }

    /// Returns the upper bound of a duration.
    public Duration longest() {
        return DurationStyle.detectAndParse(declared.max());
    }

    /// Returns the lower bound of a number, or of the length of a text.
    public BigDecimal min() {
        return new BigDecimal(declared.min());
    }

    /// Returns the upper bound of a number, or of the length of a text.
    public BigDecimal max() {
        return new BigDecimal(declared.max());
    }

    /// Returns a Bean Validation style error message, or empty if the value is valid.
    public Optional<String> violation(@Nullable Object value) {
        return Optional.ofNullable(
                switch (value) {
                    case null -> declared.required() ? "must not be null" : null;
                    case Duration time
                            when time.compareTo(shortest()) < 0 || time.compareTo(longest()) > 0 ->
                            "must be between %s and %s".formatted(shortest(), longest());
                    case String text when isBelowMin(text.length()) || isAboveMax(text.length()) ->
                            "size must be between %s and %s".formatted(min(), max());
                    case Number number when isBelowMin(number) ->
                            "must be greater than or equal to " + min();
                    case Number number when isAboveMax(number) ->
                            "must be less than or equal to " + max();
                    case BigDecimal number when number.scale() > DECIMALS_MAX ->
                            "must have at most " + DECIMALS_MAX + " decimals";
                    default -> null;
                });
    }

    /// Returns the value of the property if it is set, and otherwise the declared one. A property
    /// may lie outside the other bounds, as the short payment windows of a demo do.
    ///
    /// @throws InvalidSettingException if the property is a number below its `min`
    @Nullable Object initialValue(Binder properties) {
        var property = declared.property();
        Object value = property.isEmpty() ? null : properties.bind(property, type).orElse(null);
        if (value instanceof Number number && isBelowMin(number)) {
            throw new InvalidSettingException(property, "is too small", "Set at least " + min());
        }
        return value != null || declared.initial().isEmpty()
                ? value
                : ApplicationConversionService.getSharedInstance()
                        .convert(declared.initial(), type);
    }

    private boolean isBelowMin(Number number) {
        return new BigDecimal(number.toString()).compareTo(min()) < 0;
    }

    private boolean isAboveMax(Number number) {
        return new BigDecimal(number.toString()).compareTo(max()) > 0;
    }
}
