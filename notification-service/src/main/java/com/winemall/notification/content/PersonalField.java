package com.winemall.notification.content;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The place of a [Personal] text in an email's stored JSON.
///
/// @param path the property names that lead to the text
/// @param replacement what replaces the text when it is erased; null if the property is removed
public record PersonalField(List<String> path, @Nullable String replacement) {

    public static List<PersonalField> of(EmailKind kind) {
        return in(kind.contentType(), List.of()).toList();
    }

    private static Stream<PersonalField> in(Class<?> type, List<String> parent) {
        return type.isRecord()
                ? Stream.of(type.getRecordComponents()).flatMap(it -> at(it, parent))
                : Stream.empty();
    }

    private static Stream<PersonalField> at(RecordComponent component, List<String> parent) {
        var path = Stream.concat(parent.stream(), Stream.of(component.getName())).toList();
        var personal = component.getAnnotation(Personal.class);
        if (personal == null) {
            return in(component.getType(), path);
        }
        boolean isRemoved =
                personal.placeholder().isEmpty()
                        && component.getAnnotatedType().isAnnotationPresent(Nullable.class);
        return Stream.of(new PersonalField(path, isRemoved ? null : personal.placeholder()));
    }
}
