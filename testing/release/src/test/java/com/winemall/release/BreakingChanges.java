package com.winemall.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the changes of an OpenAPI document that would break a client of the released one. The shop
/// has to accept all that it accepted, and to send all that it sent. It may send further fields,
/// and further values of an enum.
///
/// The library openapi-diff 2.1.7 does not do this for OpenAPI 3.1: it notices neither a changed
/// type nor a removed webhook.
final class BreakingChanges {

    private enum Direction {
        TO_SHOP,
        FROM_SHOP
    }

    private static final List<String> UPPER_BOUNDS =
            List.of("maximum", "exclusiveMaximum", "maxLength", "maxItems");
    private static final List<String> LOWER_BOUNDS =
            List.of("minimum", "exclusiveMinimum", "minLength", "minItems");

    /// Which values these allow cannot be compared, so each change of them counts.
    private static final List<String> UNCOMPARED =
            List.of("format", "const", "allOf", "anyOf", "not", "multipleOf");

    private final JsonNode released;
    private final JsonNode current;
    private final Set<List<Object>> compared = new HashSet<>();
    private final List<String> found = new ArrayList<>();

    private BreakingChanges(JsonNode released, JsonNode current) {
        this.released = released;
        this.current = current;
    }

    /// Returns a sentence for each change. A shared schema is named only where it is met first.
    static List<String> between(JsonNode released, JsonNode current) {
        var changes = new BreakingChanges(released, current);
        changes.operations("paths", Direction.TO_SHOP, Direction.FROM_SHOP);
        changes.operations("webhooks", Direction.FROM_SHOP, Direction.TO_SHOP);
        return changes.found;
    }

    private void operations(String section, Direction request, Direction response) {
        for (var path : released.path(section).properties()) {
            for (var method : path.getValue().properties()) {
                var where = method.getKey() + " " + path.getKey();
                var before = method.getValue();
                var after = current.path(section).path(path.getKey()).path(method.getKey());
                if (stillExists(where, after)) {
                    boolean needsToken = needsToken(after, current);
                    report(needsToken && !needsToken(before, released), where, "needs a token");
                    request(where, before, after, request);
                    responses(where, before.path("responses"), after.path("responses"), response);
                }
            }
        }
    }

    private void request(String where, JsonNode before, JsonNode after, Direction direction) {
        schema(where + " parameters", parametersOf(before), parametersOf(after), direction);
        var bodyBefore = before.path("requestBody");
        var bodyAfter = after.path("requestBody");
        report(
                bodyAfter.path("required").asBoolean() && !bodyBefore.path("required").asBoolean(),
                where,
                "needs a body");
        content(where + " body", bodyBefore, bodyAfter, direction);
    }

    private void responses(String where, JsonNode before, JsonNode after, Direction direction) {
        before.forEachEntry((status, response) -> {
            if (stillExists(where + " " + status, after.path(status))) {
                content(
                        where + " " + status,
                        resolve(response, released),
                        resolve(after.get(status), current),
                        direction);
            }
        });
    }

    private void content(String where, JsonNode before, JsonNode after, Direction direction) {
        for (var type : before.path("content").properties()) {
            var now = after.path("content").path(type.getKey());
            if (stillExists(where + " as " + type.getKey(), now)) {
                schema(where, type.getValue().path("schema"), now.path("schema"), direction);
            }
        }
    }

    private void schema(String where, JsonNode one, JsonNode other, Direction direction) {
        // Schemas may contain themselves.
        if (one.has("$ref") && !compared.add(List.of(one, other, direction))) {
            return;
        }
        var before = resolve(one, released);
        var after = resolve(other, current);
        var sent = direction == Direction.TO_SHOP ? before : after;
        var accepted = direction == Direction.TO_SHOP ? after : before;

        report(!allows("type", accepted, sent), where, "has another type");
        for (var keyword : UNCOMPARED) {
            boolean differs = !before.path(keyword).equals(after.path(keyword));
            report(differs, where, "has another " + keyword);
        }
        for (var field : values(accepted.path("required"))) {
            report(
                    !values(sent.path("required")).contains(field),
                    where + "." + field,
                    direction == Direction.TO_SHOP ? "is now required" : "may now be absent");
        }
        if (direction == Direction.TO_SHOP) {
            limits(where, before, after);
        } else if (after.has("enum")) {
            var isKept = values(after.get("enum")).containsAll(values(before.path("enum")));
            report(!isKept, where, "has lost a value");
        }
        parts(where, before, after, direction);
    }

    private void parts(String where, JsonNode before, JsonNode after, Direction direction) {
        for (var field : before.path("properties").properties()) {
            var now = after.path("properties").path(field.getKey());
            if (stillExists(where + "." + field.getKey(), now)) {
                schema(where + "." + field.getKey(), field.getValue(), now, direction);
            }
        }
        for (var keyword : List.of("items", "additionalProperties")) {
            if (before.has(keyword)) {
                schema(where + "[]", before.get(keyword), after.path(keyword), direction);
            }
        }
        for (int i = 0; i < before.path("oneOf").size(); i++) {
            var now = after.path("oneOf").path(i);
            if (stillExists(where + " alternative " + i, now)) {
                schema(where, before.get("oneOf").get(i), now, direction);
            }
        }
    }

    private void limits(String where, JsonNode before, JsonNode after) {
        report(!allows("enum", after, before), where, "has lost a value");
        for (var bound : UPPER_BOUNDS) {
            double none = Double.POSITIVE_INFINITY;
            boolean isLower = after.path(bound).asDouble(none) < before.path(bound).asDouble(none);
            report(isLower, where, "has a lower " + bound);
        }
        for (var bound : LOWER_BOUNDS) {
            double none = bound.endsWith("imum") ? Double.NEGATIVE_INFINITY : 0;
            boolean isHigher = after.path(bound).asDouble(none) > before.path(bound).asDouble(none);
            report(isHigher, where, "has a higher " + bound);
        }
        for (var rule : List.of("pattern", "uniqueItems")) {
            boolean isNew = after.has(rule) && !after.get(rule).equals(before.path(rule));
            report(isNew, where, "has a new " + rule);
        }
    }

    /// Describes the parameters as the fields of an object, because the same rules hold for them.
    private static ObjectNode parametersOf(JsonNode operation) {
        var object = JsonNodeFactory.instance.objectNode();
        var fields = object.putObject("properties");
        var required = object.putArray("required");
        for (var parameter : operation.path("parameters")) {
            var name = parameter.get("in").asText() + "." + parameter.get("name").asText();
            fields.set(name, parameter.path("schema"));
            if (parameter.path("required").asBoolean()) {
                required.add(name);
            }
        }
        return object;
    }

    /// A schema without the keyword allows every value.
    private static boolean allows(String keyword, JsonNode accepted, JsonNode sent) {
        return !accepted.has(keyword)
                || (sent.has(keyword)
                        && values(accepted.get(keyword)).containsAll(values(sent.get(keyword))));
    }

    private static Set<String> values(JsonNode oneOrMany) {
        return oneOrMany.isTextual()
                ? Set.of(oneOrMany.asText())
                : oneOrMany.valueStream().map(JsonNode::asText).collect(Collectors.toSet());
    }

    private static boolean needsToken(JsonNode operation, JsonNode document) {
        var choices = (operation.has("security") ? operation : document).path("security");
        return !choices.isEmpty() && choices.valueStream().noneMatch(JsonNode::isEmpty);
    }

    private static JsonNode resolve(JsonNode node, JsonNode document) {
        return node.has("$ref")
                ? document.requiredAt(node.get("$ref").asText().substring(1))
                : node;
    }

    private boolean stillExists(String where, JsonNode node) {
        report(node.isMissingNode(), where, "was removed");
        return !node.isMissingNode();
    }

    private void report(boolean isBroken, String where, String change) {
        if (isBroken) {
            found.add(where + " " + change);
        }
    }
}
