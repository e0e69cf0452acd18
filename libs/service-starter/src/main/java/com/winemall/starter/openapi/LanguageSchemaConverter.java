package com.winemall.starter.openapi;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.settings.language.Languages;
import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.converter.ModelConverterContext;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.Schema;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/// Describes [Language] and [LocalizedText] as the HTTP API shows them.
final class LanguageSchemaConverter implements ModelConverter {

    @Override
    public @Nullable Schema<?> resolve(
            AnnotatedType type, ModelConverterContext context, Iterator<ModelConverter> chain) {
        var raw = Json31.mapper().constructType(type.getType()).getRawClass();
        if (raw == Language.class) {
            return language();
        }
        if (raw == LocalizedText.class) {
            context.defineModel("LocalizedText", text());
            return new JsonSchema().$ref("LocalizedText");
        }
        Schema<?> resolved = chain.next().resolve(type, context, chain);
        var model = resolved == null ? null : RecordSchemaConverter.definitionOf(resolved, context);
        if (model != null && model.getProperties() != null && hasUndeclaredFields(raw)) {
            addFurtherLanguages(model);
        }
        return resolved;
    }

    private static boolean hasUndeclaredFields(Class<?> type) {
        return Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
                .anyMatch(it ->
                        it.isAnnotationPresent(JsonAnyGetter.class)
                                || it.isAnnotationPresent(JsonAnySetter.class));
    }

    /// Adds an optional field for each further language beside each Korean one. They are listed,
    /// because `additionalProperties` would change the class that generators write.
    private static void addFurtherLanguages(Schema<?> model) {
        var code = Language.KOREAN.code();
        var suffix = Language.KOREAN.field("");
        for (var name : List.copyOf(model.getProperties().keySet())) {
            Schema<?> field = model.getProperties().get(name);
            for (var language : Languages.further()) {
                if (name.equals(code)) {
                    model.addProperty(language.code(), field);
                } else if (name.endsWith(suffix)) {
                    var stem = name.substring(0, name.length() - suffix.length());
                    model.addProperty(language.field(stem), field);
                }
            }
        }
    }

    /// The default language comes first.
    private static Schema<?> language() {
        var schema = new JsonSchema();
        schema.addType("string");
        Languages.all().stream()
                .sorted(Comparator.comparing(language -> !language.equals(Languages.DEFAULT)))
                .forEach(language -> schema.addEnumItemObject(language.code()));
        return schema;
    }

    private static Schema<?> text() {
        Schema<?> text =
                new JsonSchema()
                        .typesItem("object")
                        .description(
                                "A localised text, by language code. For a missing language, use English, or else the first one.");
        for (var language : Languages.all()) {
            var name = language.locale().getDisplayLanguage(Locale.ENGLISH);
            text.addProperty(
                    language.code(),
                    new JsonSchema().typesItem("string").description("The text in " + name + "."));
        }
        return text;
    }
}
