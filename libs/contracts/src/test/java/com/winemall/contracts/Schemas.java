package com.winemall.contracts;

import com.winemall.contracts.topic.Topic;
import com.winemall.javadoc.JavadocReader;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// JSON schemas of the messages and of the types they contain.
final class Schemas {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final JavadocReader JAVADOC = new JavadocReader(Path.of("../.."));

    /// As `type` or `type:format`.
    private static final Map<Class<?>, String> PLAIN =
            Map.ofEntries(
                    Map.entry(boolean.class, "boolean"),
                    Map.entry(Boolean.class, "boolean"),
                    Map.entry(int.class, "integer:int32"),
                    Map.entry(Integer.class, "integer:int32"),
                    Map.entry(long.class, "integer:int64"),
                    Map.entry(Long.class, "integer:int64"),
                    Map.entry(String.class, "string"),
                    Map.entry(UUID.class, "string:uuid"),
                    Map.entry(Instant.class, "string:date-time"),
                    Map.entry(Duration.class, "string:duration"),
                    Map.entry(BigDecimal.class, "number"));

    private Schemas() {}

    static String descriptionOf(Class<?> type) {
        return JAVADOC.of(type)
                .description()
                .orElseThrow(() -> new IllegalStateException(type + " has no doc comment"));
    }

    static ObjectNode ofPayload(Class<?> type) {
        return titled(Topic.nameOf(type)).setAll(ofRecord(type));
    }

    /// An object with a property for each record component.
    private static ObjectNode ofRecord(Class<?> type) {
        var schema = JSON.createObjectNode().put("type", "object");
        var required = JSON.createArrayNode();
        var properties = JSON.createObjectNode();
        var javadoc = JAVADOC.of(type);
        for (var component : type.getRecordComponents()) {
            var name = component.getName();
            if (!Vocabulary.isOptional(component)) {
                required.add(name);
            }
            var description = javadoc.param(name).orElse(null);
            properties.set(name, described(component.getGenericType(), description));
        }
        if (!required.isEmpty()) {
            schema.set("required", required);
        }
        schema.set("properties", properties);
        return schema;
    }

    /// A named schema: of an id, an enum, or a record inside messages.
    static ObjectNode ofPart(Class<?> type) {
        if (type == LocalizedText.class) {
            var schema = JSON.createObjectNode().put("type", "object");
            schema.putArray("required").add("en");
            schema.putObject("properties").set("en", ofValue(String.class));
            schema.set("additionalProperties", ofValue(String.class));
            return describedBy(type, schema);
        }
        if (type.isEnum()) {
            var schema = JSON.createObjectNode().put("type", "string");
            var words = schema.putArray("enum");
            Arrays.stream(type.getEnumConstants()).forEach(word -> words.add(word.toString()));
            return describedBy(type, schema);
        }
        return describedBy(
                type,
                Vocabulary.isId(type)
                        ? ofValue(type.getRecordComponents()[0].getType())
                        : ofRecord(type));
    }

    static ObjectNode reference(String section, String name) {
        return JSON.createObjectNode().put("$ref", "#/" + section + "/" + name);
    }

    private static ObjectNode ofValue(Type type) {
        if (type instanceof ParameterizedType list && list.getRawType() == List.class) {
            var schema = JSON.createObjectNode().put("type", "array");
            schema.set("items", ofValue(list.getActualTypeArguments()[0]));
            return schema;
        }
        var plain = PLAIN.get(type);
        if (plain == null) {
            return reference("components/schemas", ((Class<?>) type).getSimpleName());
        }
        var words = plain.split(":", 2);
        var schema = JSON.createObjectNode().put("type", words[0]);
        return words.length == 1 ? schema : schema.put("format", words[1]);
    }

    /// JSON Schema ignores properties next to a `$ref`, so the reference is wrapped. The wrapper is
    /// a schema of its own, and has the title of the type so that it becomes the same class.
    private static ObjectNode described(Type type, String description) {
        var schema = ofValue(type);
        if (description == null) {
            return schema;
        }
        if (!schema.has("$ref")) {
            return schema.put("description", description);
        }
        var wrapped = titled(((Class<?>) type).getSimpleName());
        wrapped.putArray("allOf").add(schema);
        return wrapped.put("description", description);
    }

    private static ObjectNode describedBy(Class<?> type, ObjectNode schema) {
        return titled(type.getSimpleName()).setAll(schema).put("description", descriptionOf(type));
    }

    /// Generators name a class after the title of its schema, and number those without one.
    private static ObjectNode titled(String title) {
        return JSON.createObjectNode().put("title", title);
    }
}
