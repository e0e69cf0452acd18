package com.winemall.user.validation;

import com.winemall.contracts.Language;
import com.winemall.settings.language.Languages;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.Nullable;

/// The value is one of the shop's [Languages], or null.
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
@Constraint(validatedBy = ShopLanguage.Validator.class)
public @interface ShopLanguage {

    String MESSAGE = "must be a language of the shop";

    String message() default MESSAGE;

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};

    final class Validator implements ConstraintValidator<ShopLanguage, Language> {

        @Override
        public boolean isValid(@Nullable Language language, ConstraintValidatorContext context) {
            return language == null || Languages.all().contains(language);
        }
    }
}
