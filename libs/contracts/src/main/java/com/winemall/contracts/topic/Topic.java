package com.winemall.contracts.topic;

import com.winemall.contracts.Message;
import com.winemall.contracts.WireName;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/// A Kafka topic and the types of its messages.
///
/// @param name the Kafka topic name: `<owner>.<kind>`
/// @param family the sealed interface that all its messages implement
/// @param types the message classes by their [WireName]
public record Topic<M extends Message>(
        String name, Class<M> family, Map<String, Class<? extends M>> types) {

    public Topic {
        types = Map.copyOf(types);
    }

    static <M extends Message> Topic<M> of(String name, Class<M> family) {
        Map<String, Class<? extends M>> types = new LinkedHashMap<>();
        records(family).forEach(type -> types.put(nameOf(type), type.asSubclass(family)));
        return new Topic<>(name, family, types);
    }

    /// The [WireName] of a message class.
    ///
    /// @throws IllegalStateException if the class has no [WireName]
    public static String nameOf(Class<?> type) {
        var name = type.getAnnotation(WireName.class);
        if (name == null) {
            throw new IllegalStateException(type + " has no @WireName");
        }
        return name.value();
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Stream.of(type.getPermittedSubclasses()).flatMap(Topic::records);
    }
}
