package com.winemall.contracts.topic;

import com.winemall.contracts.Message;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/// A Kafka topic and the types of its messages.
///
/// @param name the Kafka topic name: `<owner>.<kind>`
/// @param family the sealed interface that all its messages implement
/// @param types the message classes by their [name][#nameOf]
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

    /// Returns the message type for the header `ce_type`, which is the class's simple name.
    public static String nameOf(Class<?> type) {
        return type.getSimpleName();
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Stream.of(type.getPermittedSubclasses()).flatMap(Topic::records);
    }
}
