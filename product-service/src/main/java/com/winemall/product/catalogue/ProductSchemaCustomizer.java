package com.winemall.product.catalogue;

import static java.util.Objects.requireNonNull;

import com.winemall.contracts.Language;
import com.winemall.product.wine.ProductField;
import com.winemall.product.wine.Translations;
import com.winemall.product.wine.Wine;
import io.swagger.v3.core.util.AnnotationsUtils;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.SpecVersion;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.Schema;
import jakarta.validation.constraints.NotBlank;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springframework.stereotype.Component;

/// Describes each [ProductField] in the OpenAPI document. springdoc gives a record one schema, but
/// a field of a wine is required, nullable and constrained differently in a new product, a change
/// and a response.
///
/// The translations into additional languages are optional in responses, because an installation
/// may have other languages.
@Component
public class ProductSchemaCustomizer implements OpenApiCustomizer {

    static final String CHANGE = "ProductChange";

    private static final String NOT_BLANK = "^(?:" + Wine.NOT_BLANK + ")$";

    @Override
    public void customise(OpenAPI document) {
        var declared = schema(document, "NewProduct");
        Schema<?> added =
                new JsonSchema().typesItem("object").description("A request to create a product.");
        Schema<?> change =
                new JsonSchema()
                        .typesItem("object")
                        .description(
                                "A JSON Merge Patch (RFC 7396) of a product. Omitted fields are unchanged.");
        var responses = List.of(schema(document, "Product"), schema(document, "ChangedProduct"));
        for (var field : ProductField.ALL) {
            Schema<?> value = declaredSchema(declared, field);
            add(
                    added,
                    field.name(),
                    field.isRequired() ? value : optional(field, value),
                    field.isRequired());
            if (field.isChangeable()) {
                add(change, field.name(), changed(field, value), false);
            }
            if (field.isInResponses()) {
                responses.forEach(it ->
                        add(
                                it,
                                field.name(),
                                unconstrained(value, field.isNullable()),
                                !isInFurtherLanguage(field)));
            }
        }
        add(
                change,
                ProductChange.PRICE_BEFORE,
                new JsonSchema()
                        .typesItem("integer")
                        .typesItem("null")
                        .format("int64")
                        .description("Accepts only `null`, which stops showing a price cut."),
                false);
        for (var language : Translations.LANGUAGES) {
            var title =
                    new JsonSchema()
                            .typesItem("string")
                            .description(translationOf("title", language));
            responses.forEach(it -> add(it, language.field("title"), title, !language.isFurther()));
        }
        document.schema("NewProduct", added).schema(CHANGE, change);
        schema(document, "ProductsChange")
                .addProperty(
                        "change",
                        new JsonSchema()
                                .$ref(CHANGE)
                                .description("The fields to update on every product."));
    }

    /// A translation shares the schema of its field, but has its own description.
    private static Schema<?> declaredSchema(Schema<?> product, ProductField field) {
        var name = field.declaration().getName();
        Schema<?> value = requireNonNull(product.getProperties().get(name));
        for (var language : Translations.LANGUAGES) {
            if (field.name().equals(language.field(name))) {
                Schema<?> copy = AnnotationsUtils.clone(value, true);
                copy.setTypes(value.getTypes());
                return copy.description(translationOf(name, language));
            }
        }
        return value;
    }

    private static String translationOf(String field, Language language) {
        return "The `%s` in %s."
                .formatted(field, language.locale().getDisplayLanguage(Locale.ENGLISH));
    }

    private static boolean isInFurtherLanguage(ProductField field) {
        return field.isTranslation()
                && !field.name().equals(Language.KOREAN.field(field.declaration().getName()));
    }

    private static Schema<?> schema(OpenAPI document, String name) {
        return requireNonNull(document.getComponents().getSchemas().get(name));
    }

    private static void add(Schema<?> object, String name, Schema<?> value, boolean isRequired) {
        object.addProperty(name, value);
        if (isRequired && (object.getRequired() == null || !object.getRequired().contains(name))) {
            object.addRequiredItem(name);
        }
    }

    private static Schema<?> changed(ProductField field, Schema<?> value) {
        Schema<?> changed =
                field.isRemovable() ? unconstrained(value, true) : optional(field, value);
        if (field.hasItemsWith(NotBlank.class)) {
            changed.getItems().setPattern(NOT_BLANK);
        }
        return changed;
    }

    /// Describes a value that a request may leave out.
    private static Schema<?> optional(ProductField field, Schema<?> value) {
        Schema<?> copy = AnnotationsUtils.clone(value, true);
        copy.setTypes(types(value, false));
        return field.has(NotBlank.class) ? copy.minLength(0).pattern(NOT_BLANK) : copy;
    }

    private static <T> Schema<?> unconstrained(Schema<T> value, boolean isNullable) {
        if (value.get$ref() != null) {
            return value;
        }
        var plain = new Schema<T>(SpecVersion.V31);
        plain.setTypes(types(value, isNullable));
        plain.setDescription(value.getDescription());
        plain.setEnum(value.getEnum());
        plain.setFormat(plain.getTypes().contains("string") ? null : value.getFormat());
        return value.getItems() == null
                ? plain
                : plain.items(unconstrained(value.getItems(), false));
    }

    private static Set<String> types(Schema<?> value, boolean isNullable) {
        Set<String> types = new LinkedHashSet<>(value.getTypes());
        if (isNullable) {
            types.add("null");
        } else {
            types.remove("null");
        }
        return types;
    }
}
