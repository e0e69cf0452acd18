package com.winemall.order.sales.management;

import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.Nullable;

/// A new sale without `items` needs `productId` and `quantity`. This is a constraint, so that one
/// response lists these fields together with the other invalid ones.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Constraint(validatedBy = WineOrItems.Validator.class)
@interface WineOrItems {

    String message() default "must not be null";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};

    final class Validator implements ConstraintValidator<WineOrItems, NewSale> {

        @Override
        public boolean isValid(NewSale sale, ConstraintValidatorContext context) {
            if (sale.items() != null) {
                return true;
            }
            context.disableDefaultConstraintViolation();
            reportIfAbsent("productId", sale.productId(), context);
            reportIfAbsent("quantity", sale.quantity(), context);
            return sale.productId() != null && sale.quantity() != null;
        }

        private static void reportIfAbsent(
                String field, @Nullable Object value, ConstraintValidatorContext context) {
            if (value == null) {
                context.buildConstraintViolationWithTemplate(
                                context.getDefaultConstraintMessageTemplate())
                        .addPropertyNode(field)
                        .addConstraintViolation();
            }
        }
    }
}
