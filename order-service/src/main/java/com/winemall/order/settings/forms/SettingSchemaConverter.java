package com.winemall.order.settings.forms;

import static io.swagger.v3.oas.models.Components.COMPONENTS_SCHEMAS_REF;

import com.winemall.settings.sections.SettingDefinition;
import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.converter.ModelConverterContext;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.Schema;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Iterator;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.stereotype.Component;

/// Adds each [Setting] of a section to the schema of its [SectionForm]. The console takes the
/// limits of its inputs from there. Response schemas have no bounds, because a property may have
/// set a value outside them.
@Component
public class SettingSchemaConverter implements ModelConverter {

    @Override
    public @Nullable Schema<?> resolve(
            AnnotatedType type, ModelConverterContext context, Iterator<ModelConverter> chain) {
        Schema<?> resolved = chain.next().resolve(type, context, chain);
        var raw = Json31.mapper().constructType(type.getType()).getRawClass();
        if (resolved != null && SectionForm.class.isAssignableFrom(raw)) {
            var ref = resolved.get$ref();
            Schema<?> form =
                    ref == null
                            ? resolved
                            : Objects.requireNonNull(
                                    context.getDefinedModels()
                                            .get(ref.substring(COMPONENTS_SCHEMAS_REF.length())));
            var section = ResolvableType.forClass(raw).as(SectionForm.class).getGeneric().toClass();
            form.addType("object");
            SettingDefinition.allOf(section).forEach(setting -> add(setting, form));
        }
        return resolved;
    }

    private static void add(SettingDefinition setting, Schema<?> form) {
        var name = setting.name();
        form.addProperty(name, schemaOf(setting));
        if (setting.declared().required()
                && (form.getRequired() == null || !form.getRequired().contains(name))) {
            form.addRequiredItem(name);
        }
    }

    private static Schema<?> schemaOf(SettingDefinition setting) {
        var type = setting.type();
        var schema = new JsonSchema();
        if (type == Boolean.class) {
            schema.addType("boolean");
        } else if (type.isEnum()) {
            schema.addType("string");
            Stream.of(type.getEnumConstants())
                    .forEach(it -> schema.addEnumItemObject(it.toString()));
        } else if (type == String.class) {
            schema.typesItem("string")
                    .minLength(setting.min().intValue())
                    .maxLength(setting.max().intValue());
        } else if (type == Duration.class) {
            // JSON Schema has no keywords for the bounds of a duration.
            schema.typesItem("string").format("duration");
            schema.addExtension("x-minimum", setting.shortest().toString());
            schema.addExtension("x-maximum", setting.longest().toString());
        } else if (type == BigDecimal.class) {
            schema.typesItem("number").minimum(setting.min()).maximum(setting.max());
        } else {
            schema.typesItem("integer")
                    .format(type == Long.class ? "int64" : "int32")
                    .minimum(setting.min())
                    .maximum(setting.max());
        }
        if (setting.declared().money()) {
            schema.addExtension("x-money", true);
        }
        return schema;
    }
}
