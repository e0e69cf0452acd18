package com.winemall.allinone;

import static io.swagger.v3.oas.models.Components.COMPONENTS_SCHEMAS_REF;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.Language;
import com.winemall.javadoc.JavadocReader;
import com.winemall.settings.language.Languages;
import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.converter.ModelConverterContext;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.parameters.Parameter;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springdoc.core.customizers.ParameterCustomizer;
import org.springdoc.core.extractor.DelegatingMethodParameter;
import org.springframework.beans.BeanUtils;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

/// Describes schemas, fields and parameters by their Javadoc, unless an annotation describes them
/// (ADR 43).
final class JavadocDescriptions implements ModelConverter, OpenApiCustomizer, ParameterCustomizer {

    private final JavadocReader javadoc;
    private final Map<String, Class<?>> typesByRef = new HashMap<>();

    JavadocDescriptions(JavadocReader javadoc) {
        this.javadoc = javadoc;
    }

    @Override
    public @Nullable Schema<?> resolve(
            AnnotatedType type, ModelConverterContext context, Iterator<ModelConverter> chain) {
        Schema<?> schema = chain.next().resolve(type, context, chain);
        var raw = Json31.mapper().constructType(type.getType()).getRawClass();
        if (schema != null && raw.getName().startsWith("com.winemall.")) {
            typesByRef.putIfAbsent(
                    Objects.requireNonNullElse(
                            schema.get$ref(), COMPONENTS_SCHEMAS_REF + schema.getName()),
                    raw);
        }
        return schema;
    }

    @Override
    public void customise(OpenAPI document) {
        document.getComponents()
                .getSchemas()
                .forEach((name, schema) -> {
                    var type = typesByRef.get(COMPONENTS_SCHEMAS_REF + name);
                    if (type != null) {
                        describe(schema, type);
                    }
                });
    }

    @Override
    public @Nullable Parameter customize(@Nullable Parameter parameter, MethodParameter source) {
        if (parameter != null && parameter.getDescription() == null) {
            var text =
                    source instanceof DelegatingMethodParameter flattened
                                    && flattened.isParameterObject()
                            ? ofProperty(source.getDeclaringClass(), parameter.getName())
                            : javadoc.of(source.getMethod()).param(source.getParameter().getName());
            text.ifPresent(parameter::setDescription);
        }
        return parameter;
    }

    private void describe(Schema<?> schema, Class<?> type) {
        if (schema.getDescription() == null) {
            javadoc.of(type).summary().ifPresent(schema::setDescription);
        }
        if (schema.getProperties() != null) {
            schema.getProperties().replaceAll((name, field) -> described(field, type, name));
        }
    }

    private Schema<?> described(Schema<?> field, Class<?> type, String name) {
        if (field.getDescription() != null) {
            return field;
        }
        var text =
                ofProperty(type, name)
                        .or(() -> ofTranslation(type, name))
                        .or(() -> ofSetting(type, name));
        return copyOf(field).description(text.orElse(null));
    }

    private Optional<String> ofProperty(Class<?> type, String name) {
        return javadoc.of(type).param(name).or(() -> ofJacksonProperty(type, name));
    }

    /// Finds a property that is renamed, unwrapped, or not a record component.
    private Optional<String> ofJacksonProperty(Class<?> type, String name) {
        var mapper = Json31.mapper();
        var javaType = mapper.constructType(type);
        var introspector = mapper.serializationConfig().classIntrospectorInstance();
        var annotations = introspector.introspectClassAnnotations(javaType);
        var bean = introspector.introspectForSerialization(javaType, annotations);
        return bean.findProperties().stream()
                .flatMap(it -> ofProperty(type, name, it).stream())
                .findFirst();
    }

    private Optional<String> ofProperty(
            Class<?> type, String name, BeanPropertyDefinition candidate) {
        if (candidate.getPrimaryMember().hasAnnotation(JsonUnwrapped.class)) {
            return ofProperty(candidate.getRawPrimaryType(), name);
        }
        if (!candidate.getName().equals(name)) {
            return Optional.empty();
        }
        return javadoc.of(type)
                .param(candidate.getInternalName())
                .or(() ->
                        Optional.ofNullable(candidate.getGetter())
                                .flatMap(it -> javadoc.of(it.getAnnotated()).summary()))
                .or(() ->
                        Optional.ofNullable(candidate.getField())
                                .flatMap(it -> javadoc.of(it.getAnnotated()).summary()));
    }

    /// A `SectionForm` takes its undeclared fields from the settings section in its type argument.
    private Optional<String> ofSetting(Class<?> form, String name) {
        return Stream.of(ResolvableType.forClass(form).getInterfaces())
                .map(it -> it.getGeneric().toClass())
                .flatMap(section -> javadoc.of(section).param(name).stream())
                .findFirst();
    }

    /// Only the Korean translation of a field is declared in Java.
    private Optional<String> ofTranslation(Class<?> type, String name) {
        for (var language : Languages.further()) {
            var korean =
                    name.equals(language.code())
                            ? Language.KOREAN.code()
                            : name.replaceFirst(
                                    language.field("") + "$", Language.KOREAN.field(""));
            if (!korean.equals(name)) {
                var languageName = language.locale().getDisplayLanguage(Locale.ENGLISH);
                return ofProperty(type, korean).map(it -> it.replace("Korean", languageName));
            }
        }
        return Optional.empty();
    }

    /// Several fields can share one schema instance.
    private static Schema<?> copyOf(Schema<?> schema) {
        Schema<?> copy = BeanUtils.instantiateClass(schema.getClass());
        ReflectionUtils.shallowCopyFieldState(schema, copy);
        return copy;
    }
}
