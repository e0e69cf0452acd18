package com.winemall.wholeshop;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Makes values that are valid by a schema of the OpenAPI document, and often at its limits.
final class RandomValues {

    private static final List<String> TEXTS =
            List.of(
                    "",
                    " ",
                    "a",
                    "0",
                    "KR",
                    "1234567",
                    "2020",
                    "2020-02",
                    "en",
                    "#7b1e3a",
                    "4006381333931",
                    "0123456789abcdef",
                    "-1",
                    "Château 샤토",
                    "100% o'clock_\\",
                    "two\nlines",
                    "anna@example.test",
                    "x".repeat(300));
    private static final List<String> TIMES =
            List.of("0001-01-01T00:00:00Z", "1969-12-31T23:59:59Z", "9999-12-31T23:59:59Z");
    private static final List<String> DURATIONS = List.of("PT0S", "PT0.5S", "PT5M", "P400D");
    private static final int ITEMS_MAX = 3;

    private final JsonNode document;
    private final Random random;

    RandomValues(JsonNode document, Random random) {
        this.document = document;
        this.random = random;
    }

    /// @param ids the IDs of existing resources
    Object of(JsonNode reference, List<String> ids) {
        var schema =
                reference.has("$ref")
                        ? document.at(reference.get("$ref").asString().substring(1))
                        : reference;
        if (schema.has("oneOf")) {
            return of(schema.at("/oneOf/0"), ids);
        }
        if (schema.has("enum")) {
            return oneOf(
                    schema.get("enum")
                            .valueStream()
                            .filter(JsonNode::isString)
                            .map(JsonNode::asString)
                            .toList());
        }
        var type = schema.path("type").isArray() ? schema.get("type").get(0) : schema.path("type");
        return switch (type.asString("object")) {
            case "boolean" -> random.nextBoolean();
            case "integer", "number" -> number(schema);
            case "string" -> text(schema, ids);
            case "array" ->
                    IntStream.range(0, size(schema))
                            .mapToObj(_ -> of(schema.get("items"), ids))
                            .toList();
            default -> object(schema, ids);
        };
    }

    private Map<String, Object> object(JsonNode schema, List<String> ids) {
        var required = schema.path("required").valueStream().map(JsonNode::asString).toList();
        Map<String, Object> fields = new LinkedHashMap<>();
        schema.path("properties")
                .forEachEntry((name, field) -> {
                    if (required.contains(name) || random.nextInt(3) == 0) {
                        fields.put(name, of(field, ids));
                    }
                });
        return fields;
    }

    private int size(JsonNode schema) {
        int least = schema.path("minItems").asInt(0);
        return random.nextInt(
                least,
                Math.max(least, Math.min(ITEMS_MAX, schema.path("maxItems").asInt(ITEMS_MAX))) + 1);
    }

    private long number(JsonNode schema) {
        long limit =
                schema.path("format").asString("").equals("int32")
                        ? Integer.MAX_VALUE
                        : Long.MAX_VALUE;
        long least = schema.path("minimum").asLong(-limit);
        long most = schema.path("maximum").asLong(limit);
        return Math.clamp(oneOf(List.of(least, most, 0L, 1L, 2L, 2020L)).longValue(), least, most);
    }

    private String text(JsonNode schema, List<String> ids) {
        return switch (schema.path("format").asString("")) {
            case "uuid" ->
                    random.nextInt(6) == 0
                            ? new UUID(random.nextLong(), random.nextLong()).toString()
                            : oneOf(ids);
            case "date-time" -> time();
            case "date" -> time().substring(0, "2026-12-31".length());
            case "duration" -> oneOf(DURATIONS);
            case "email" -> "random-" + Long.toHexString(random.nextLong()) + "@example.test";
            default -> plainText(schema);
        };
    }

    private String time() {
        return random.nextBoolean()
                ? oneOf(TIMES)
                : Instant.now().plusSeconds(random.nextInt(86_400)).toString();
    }

    private String plainText(JsonNode schema) {
        int least = schema.path("minLength").asInt(0);
        int most = schema.path("maxLength").asInt(1_000);
        var pattern = Pattern.compile(schema.path("pattern").asString(""));
        return oneOf(
                Stream.concat(
                                TEXTS.stream(),
                                Stream.of("y".repeat(least), "z".repeat(Math.min(most, 1_000))))
                        .filter(text ->
                                text.length() >= least
                                        && text.length() <= most
                                        && pattern.matcher(text).find())
                        .toList());
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
