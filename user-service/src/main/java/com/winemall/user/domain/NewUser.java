package com.winemall.user.domain;

import com.winemall.contracts.Language;
import com.winemall.tokens.Role;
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

    /// Returns the same user with a language that is only a default. Emails use it, but the
    /// frontend does not switch to it.
    public NewUser withLocaleAsDefault() {
        return withLocaleChosen(false);
    }
}
