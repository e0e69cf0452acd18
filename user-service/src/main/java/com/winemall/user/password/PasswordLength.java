package com.winemall.user.password;

import com.winemall.starter.secret.Secret;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Limits the number of characters of a password. The default minimum is for new passwords. A
/// password that is only compared may be shorter, and is then treated like any other wrong
/// password.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
@Constraint(validatedBy = PasswordLength.Validator.class)
public @interface PasswordLength {

    int MIN = 10;
    int MAX = 128;

    int min() default MIN;

    int max() default MAX;

    String message() default "must have {min} to {max} characters";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};

    /// Counts Unicode code points. Half of a surrogate pair is no character, and cannot be hashed.
    final class Validator implements ConstraintValidator<PasswordLength, Secret> {

        private int min;
        private int max;

        @Override
        public void initialize(PasswordLength bounds) {
            min = bounds.min();
            max = bounds.max();
        }

        @Override
        public boolean isValid(@Nullable Secret password, ConstraintValidatorContext context) {
            return password == null || fits(password, min, max);
        }

        public static boolean isValidNew(Secret password) {
            return fits(password, MIN, MAX);
        }

        private static boolean fits(Secret password, int min, int max) {
            var text = password.value();
            int length = text.codePointCount(0, text.length());
            return min <= length
                    && length <= max
                    && StandardCharsets.UTF_8.newEncoder().canEncode(text);
        }
    }
}
