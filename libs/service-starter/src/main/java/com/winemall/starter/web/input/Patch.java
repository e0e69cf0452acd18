package com.winemall.starter.web.input;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.exc.InvalidNullException;
import tools.jackson.databind.ext.jdk8.Jdk8OptionalDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.module.SimpleDeserializers;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.ReferenceType;

/// The body of a JSON Merge Patch request (RFC 7396). Unknown fields are rejected. The value `null`
/// is rejected, too, unless the record's component is an [Optional]. Such a component is null if
/// the field is absent, and empty if the field is `null`.
public interface Patch {

    /// Makes the converter apply these rules to all records that implement this interface.
    static void register(JacksonJsonHttpMessageConverter converter) {
        JsonMapper mapper =
                converter
                        .getMapper()
                        .rebuild()
                        .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                        .addModule(
                                new SimpleModule("patch")
                                        .setDeserializers(new AbsentAsNull.Factory())
                                        .setDeserializerModifier(
                                                new NullRejectingDeserializer.Modifier()))
                        .build();
        converter.registerMappersForType(
                Patch.class,
                mappers ->
                        List.of(
                                        MediaType.APPLICATION_JSON,
                                        MediaType.valueOf("application/merge-patch+json"))
                                .forEach(type -> mappers.put(type, mapper)));
    }

    /// Rejects fields that are `null`. Jackson's own setting (`Nulls.FAIL`) cannot be used, because
    /// it also rejects absent components of records.
    final class NullRejectingDeserializer extends DelegatingDeserializer {

        private NullRejectingDeserializer(ValueDeserializer<?> record) {
            super(record);
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> record) {
            return new NullRejectingDeserializer(record);
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            var body = context.readTree(parser);
            for (var field : body.properties()) {
                if (field.getValue().isNull() && !canBeEmptied(field.getKey())) {
                    throw InvalidNullException.from(
                                    context,
                                    PropertyName.construct(field.getKey()),
                                    context.constructType(handledType()))
                            .prependPath(handledType(), field.getKey());
                }
            }
            var fields = body.traverse(context);
            fields.nextToken();
            return super.deserialize(fields, context);
        }

        private boolean canBeEmptied(String field) {
            return Arrays.stream(handledType().getRecordComponents())
                    .anyMatch(component ->
                            component.getName().equals(field)
                                    && component.getType() == Optional.class);
        }

        private static final class Modifier extends ValueDeserializerModifier {

            private static final long serialVersionUID = 1;

            @Override
            public ValueDeserializer<?> modifyDeserializer(
                    DeserializationConfig config,
                    BeanDescription.Supplier type,
                    ValueDeserializer<?> deserializer) {
                return Patch.class.isAssignableFrom(type.getBeanClass())
                        ? new NullRejectingDeserializer(deserializer)
                        : deserializer;
            }
        }
    }

    /// Reads an absent [Optional] as null. By default, Jackson does not distinguish an absent field
    /// from one that is `null`.
    final class AbsentAsNull extends Jdk8OptionalDeserializer {

        private AbsentAsNull(
                JavaType optional,
                @Nullable TypeDeserializer typeReader,
                @Nullable ValueDeserializer<?> reader) {
            super(optional, null, typeReader, reader);
        }

        @Override
        public AbsentAsNull withResolved(
                @Nullable TypeDeserializer typeReader, @Nullable ValueDeserializer<?> reader) {
            return new AbsentAsNull(_fullType, typeReader, reader);
        }

        @Override
        public @Nullable Object getAbsentValue(DeserializationContext context) {
            return null;
        }

        private static final class Factory extends SimpleDeserializers {

            private static final long serialVersionUID = 1;

            @Override
            public @Nullable ValueDeserializer<?> findReferenceDeserializer(
                    ReferenceType type,
                    DeserializationConfig config,
                    BeanDescription.Supplier description,
                    @Nullable TypeDeserializer typeReader,
                    @Nullable ValueDeserializer<?> reader) {
                return type.hasRawClass(Optional.class)
                        ? new AbsentAsNull(type, typeReader, reader)
                        : null;
            }
        }
    }
}
