package com.winemall.notification.template;

import static com.winemall.notification.email.SomeEmails.DUE;
import static com.winemall.notification.email.SomeEmails.ORDER;

import com.winemall.contracts.LocalizedText;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.EmailContent;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Makes the content of any kind of email from the types of its components.
///
/// @param count the value of each whole number that is no amount of money
/// @param flag the value of each boolean
/// @param hasOptional whether the components that may be null have a value
record SampleEmails(int count, int listSize, boolean flag, boolean hasOptional) {

    private static final Map<Class<?>, Object> VALUES =
            Map.of(
                    Amount.class,
                    new Amount(1_250),
                    String.class,
                    "text",
                    LocalizedText.class,
                    LocalizedText.of("text"),
                    UUID.class,
                    ORDER.value(),
                    Instant.class,
                    DUE,
                    BigDecimal.class,
                    BigDecimal.TEN);

    EmailContent of(Class<? extends EmailContent> type) throws ReflectiveOperationException {
        return type.cast(sample(type));
    }

    private Object sample(Type type) throws ReflectiveOperationException {
        return switch (type) {
            case ParameterizedType list ->
                    Collections.nCopies(listSize, sample(list.getActualTypeArguments()[0]));
            case Class<?> it when it == int.class || it == Integer.class -> count;
            case Class<?> it when it == long.class || it == Long.class -> (long) count;
            case Class<?> it when it == boolean.class || it == Boolean.class -> flag;
            case Class<?> it when it.isEnum() -> it.getEnumConstants()[0];
            case Class<?> it when it.isRecord() && !VALUES.containsKey(it) -> record(it);
            default -> VALUES.get(type);
        };
    }

    private Object record(Class<?> type) throws ReflectiveOperationException {
        var components = type.getRecordComponents();
        var values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = isLeftOut(components[i]) ? null : sample(components[i].getGenericType());
        }
        var types = Arrays.stream(components).map(RecordComponent::getType);
        return type.getDeclaredConstructor(types.toArray(Class<?>[]::new)).newInstance(values);
    }

    /// The email about a replacement would leave the contract out.
    private boolean isLeftOut(RecordComponent component) {
        return component.getName().equals("replaces")
                || (!hasOptional
                        && component.getAnnotatedType().isAnnotationPresent(Nullable.class));
    }
}
