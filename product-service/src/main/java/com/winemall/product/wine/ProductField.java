package com.winemall.product.wine;

import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A field of requests and a column of files, as a record of [NewProduct] declares it.
///
/// @param name the name of the declaration or of one of its [Translations]
public record ProductField(String name, RecordComponent declaration) {

    public static final List<ProductField> ALL =
            Stream.of(Wine.class, StockPolicy.class, NewProduct.Availability.class)
                    .flatMap(type -> Stream.of(type.getRecordComponents()))
                    .flatMap(it ->
                            Translations.namesOf(it.getName()).stream()
                                    .map(name -> new ProductField(name, it)))
                    .toList();

    public static Optional<ProductField> named(String name) {
        return ALL.stream().filter(field -> field.name.equals(name)).findFirst();
    }

    public boolean isList() {
        return declaration.getType() == List.class;
    }

    public boolean isTranslation() {
        return !name.equals(declaration.getName());
    }

    public boolean isInResponses() {
        return declaration.getDeclaringRecord() == Wine.class;
    }

    public boolean isRequired() {
        return !isTranslation() && (has(NotNull.class) || has(NotBlank.class));
    }

    public boolean isNullable() {
        return isTranslation()
                || declaration.getAnnotatedType().isAnnotationPresent(Nullable.class);
    }

    /// Receipts and corrections change the stock.
    public boolean isChangeable() {
        return !name.equals("initialStock");
    }

    /// Whether a change accepts `null`. A text that is not nullable then becomes empty.
    public boolean isRemovable() {
        return isNullable() || (declaration.getType() == String.class && !isRequired());
    }

    public boolean hasItemsWith(Class<? extends Annotation> constraint) {
        return declaration.getAnnotatedType() instanceof AnnotatedParameterizedType list
                && list.getAnnotatedActualTypeArguments()[0].isAnnotationPresent(constraint);
    }

    public boolean has(Class<? extends Annotation> constraint) {
        return declaration.getAccessor().isAnnotationPresent(constraint);
    }
}
