package com.winemall.user.member;

import com.winemall.contracts.Language;
import com.winemall.tokens.Role;

/// A sign-up whose password is hashed.
///
/// @param verified whether address and age need no check
/// @param localeChosen whether the member has chosen the language
public record NewMember(
        EmailAddress email,
        String name,
        String passwordHash,
        Language locale,
        Role role,
        boolean verified,
        boolean localeChosen) {

    /// A member who has chosen the language.
    public NewMember(
            EmailAddress email,
            String name,
            String passwordHash,
            Language locale,
            Role role,
            boolean verified) {
        this(email, name, passwordHash, locale, role, verified, true);
    }

    /// Returns the same member with a language that is only a default. Mails use it, but the pages
    /// do not change to it.
    public NewMember withLocaleAsDefault() {
        return new NewMember(email, name, passwordHash, locale, role, verified, false);
    }
}
