package com.winemall.user.validation;

import com.winemall.user.password.PasswordLength;
import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.oas.models.media.Schema;
import java.lang.annotation.Annotation;
import java.util.stream.Stream;
import org.springdoc.core.customizers.PropertyCustomizer;
import org.springframework.stereotype.Component;

/// Describes this service's own constraints in the OpenAPI document.
@Component
public class ConstraintSchemaCustomizer implements PropertyCustomizer {

    @Override
    @SuppressWarnings("rawtypes") // springdoc's signature
    public Schema customize(Schema schema, AnnotatedType type) {
        Stream.ofNullable(type.getCtxAnnotations())
                .flatMap(Stream::of)
                .forEach(annotation -> describe(annotation, schema));
        return schema;
    }

    private static void describe(Annotation constraint, Schema<?> schema) {
        switch (constraint) {
            case PersonName _ -> schema.minLength(1).maxLength(100);
            case PasswordLength length -> schema.minLength(length.min()).maxLength(length.max());
            default -> {}
        }
    }
}
