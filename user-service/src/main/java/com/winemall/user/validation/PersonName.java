package com.winemall.user.validation;

import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A name of 1 to 100 characters in any script. Stored as written; whatever displays it has to
/// escape it.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
@Constraint(validatedBy = PersonName.Validator.class)
public @interface PersonName {

    String message() default "must have 1 to 100 printable characters";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};

    final class Validator implements ConstraintValidator<PersonName, String> {

        /// Joiners are allowed because scripts and emoji need them. Other invisible characters
        /// could rearrange the text around the name.
        private static final Pattern PRINTABLE =
                Pattern.compile(
                        "(?=.*\\P{Z})"
                                + "[[^\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]\\x{200C}\\x{200D}]{1,100}");

        @Override
        public boolean isValid(@Nullable String name, ConstraintValidatorContext context) {
            return name == null || isPrintable(name);
        }

        public static boolean isPrintable(String name) {
            return PRINTABLE.matcher(name).matches();
        }
    }
}
