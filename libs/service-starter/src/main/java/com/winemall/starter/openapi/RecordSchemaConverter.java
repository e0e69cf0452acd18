package com.winemall.starter.openapi;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.winemall.contracts.user.EmailSyntax;
import com.winemall.starter.web.input.ValidEmailAddress;
import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.converter.ModelConverterContext;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.Schema;
import jakarta.validation.constraints.NotBlank;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Declares in a record's schema which fields are required and which may be `null`. springdoc does
/// not read that from JSpecify's annotations or from [JsonInclude], and would make every response
/// field optional.
final class RecordSchemaConverter implements ModelConverter {

    @Override
    public @Nullable Schema<?> resolve(
            AnnotatedType type, ModelConverterContext context, Iterator<ModelConverter> chain) {
        Schema<?> resolved = chain.next().resolve(type, context, chain);
        var record = Json31.mapper().constructType(type.getType()).getRawClass();
        if (resolved == null || !record.isRecord()) {
            return resolved;
        }
        var schema = definitionOf(resolved, context);
        if (schema != null && schema.getProperties() != null) {
            for (var component : record.getRecordComponents()) {
                describe(component, schema);
            }
        }
        return resolved;
    }

    /// Returns the schema itself, or the one that it refers to.
    static @Nullable Schema<?> definitionOf(Schema<?> schema, ModelConverterContext context) {
        var ref = schema.get$ref();
        return ref == null
                ? schema
                : context.getDefinedModels()
                        .get(ref.substring(Components.COMPONENTS_SCHEMAS_REF.length()));
    }

    private static void describe(RecordComponent component, Schema<?> schema) {
        var renamed = component.getAccessor().getAnnotation(JsonProperty.class);
        var name = renamed == null ? component.getName() : renamed.value();
        Schema<?> field = schema.getProperties().get(name);
        if (field == null) {
            return;
        }
        if (component.getAccessor().isAnnotationPresent(JsonAnyGetter.class)) {
            schema.getProperties().remove(name);
            schema.setAdditionalProperties(field.getAdditionalProperties());
            return;
        }
        // In swagger-core, a @Size overwrites the minimum length of a @NotBlank, and the schema
        // allows a text of only white space. Both are corrected here.
        if (component.getAccessor().isAnnotationPresent(NotBlank.class)) {
            field.setMinLength(Math.max(1, Objects.requireNonNullElse(field.getMinLength(), 1)));
            field.setPattern(Objects.requireNonNullElse(field.getPattern(), "^\\s*\\S"));
        }
        describeEmailAddresses(component.getAnnotatedType(), field);
        boolean isNullable = component.getAnnotatedType().isAnnotationPresent(Nullable.class);
        var inclusion = inclusion(component);
        // An Optional is a field that a Patch can empty.
        if (component.getType() == Optional.class || (isNullable && inclusion == Include.ALWAYS)) {
            allowNull(field);
        }
        boolean isRequired =
                inclusion == Include.ALWAYS || (!isNullable && inclusion != Include.NON_EMPTY);
        if (isRequired && (schema.getRequired() == null || !schema.getRequired().contains(name))) {
            schema.addRequiredItem(name);
        }
    }

    private static void describeEmailAddresses(
            java.lang.reflect.AnnotatedType type, Schema<?> field) {
        if (type.isAnnotationPresent(ValidEmailAddress.class)) {
            field.format("email").maxLength(EmailSyntax.LENGTH_MAX);
        } else if (type instanceof AnnotatedParameterizedType list && field.getItems() != null) {
            describeEmailAddresses(list.getAnnotatedActualTypeArguments()[0], field.getItems());
        }
    }

    /// A reference is wrapped in `oneOf`. In JSON Schema, a type next to a `$ref` is a further
    /// condition, not an alternative.
    private static void allowNull(Schema<?> field) {
        if (field.get$ref() != null) {
            field.addOneOfItem(new JsonSchema().$ref(field.get$ref()))
                    .addOneOfItem(new JsonSchema().typesItem("null"))
                    .set$ref(null);
        } else if (field.getOneOf() == null) {
            field.addType("null");
        }
    }

    /// The default is that of `service-defaults.yaml`.
    private static Include inclusion(RecordComponent component) {
        return Optional.ofNullable(component.getAccessor().getAnnotation(JsonInclude.class))
                .or(() ->
                        Optional.ofNullable(
                                component.getDeclaringRecord().getAnnotation(JsonInclude.class)))
                .map(JsonInclude::value)
                .orElse(Include.NON_NULL);
    }
}
