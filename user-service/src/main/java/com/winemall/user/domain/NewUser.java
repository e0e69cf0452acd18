package com.winemall.user.domain;

import com.winemall.contracts.Language;
import com.winemall.tokens.Role;
import com.winemall.user.password.PasswordHasher;
import io.soabase.recordbuilder.core.RecordBuilder;

/// A sign-up whose password is hashed.
///
/// @param verified whether address and age need no check
/// @param localeChosen whether the user has chosen the language
@RecordBuilder
public record NewUser(
        EmailAddress email,
        String name,
        String passwordHash,
        Language locale,
        Role role,
        boolean verified,
        boolean localeChosen)
        implements NewUserBuilder.With {

    /// A user who has chosen the language.
    public NewUser(
            EmailAddress email,
            String name,
            String passwordHash,
            Language locale,
            Role role,
            boolean verified) {
        this(email, name, passwordHash, locale, role, verified, true);
    }

    /// A customer who has chosen the language, and whose address and age are yet to be checked.
    public static NewUser withoutPassword(
            EmailAddress email, String name, Language locale, PasswordHasher passwords) {
        return new NewUser(email, name, passwords.none(), locale, Role.CUSTOMER, false);
    }

    /// Returns the same user with a language that is only a default. Emails use it, but the
    /// frontend does not switch to it.
    public NewUser withLocaleAsDefault() {
        return withLocaleChosen(false);
    }
}
