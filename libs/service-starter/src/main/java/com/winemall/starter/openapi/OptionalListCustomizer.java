package com.winemall.starter.openapi;

import static io.swagger.v3.oas.models.Components.COMPONENTS_SCHEMAS_REF;
import static java.util.Objects.requireNonNullElse;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.media.Schema;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.customizers.OpenApiCustomizer;

/// Marks each optional list of a request body with `x-nullable`. Without the mark, a Java client of
/// openapi-generator sends a list that the caller never set as `[]`, which empties the stored list
/// or is rejected. The type `null` would have the same effect, but a `PATCH` rejects that value.
///
/// Response lists stay unmarked, so that such a client reads an absent one as empty.
final class OptionalListCustomizer implements OpenApiCustomizer {

    @Override
    public void customise(OpenAPI document) {
        Set<String> visited = new HashSet<>();
        OpenApiAutoConfiguration.operations(document)
                .flatMap(operation -> Stream.ofNullable(operation.getRequestBody()))
                .flatMap(body -> body.getContent().values().stream())
                .forEach(content -> mark(content.getSchema(), document, visited));
    }

    private static void mark(@Nullable Schema<?> schema, OpenAPI document, Set<String> visited) {
        if (schema == null) {
            return;
        }
        if (schema.get$ref() != null && visited.add(schema.get$ref())) {
            var name = schema.get$ref().substring(COMPONENTS_SCHEMAS_REF.length());
            mark(document.getComponents().getSchemas().get(name), document, visited);
        }
        mark(schema.getItems(), document, visited);
        if (schema.getOneOf() != null) {
            schema.getOneOf().forEach(alternative -> mark(alternative, document, visited));
        }
        if (schema.getProperties() != null) {
            List<String> required = requireNonNullElse(schema.getRequired(), List.of());
            schema.getProperties()
                    .forEach((name, field) -> {
                        if (field.getItems() != null && !required.contains(name)) {
                            field.addExtension("x-nullable", true);
                        }
                        mark(field, document, visited);
                    });
        }
    }
}
