package com.winemall.user.domain;

import com.winemall.contracts.user.EmailSyntax;
import com.winemall.contracts.user.Mailbox;
import java.util.Locale;

/// An email address as the user wrote it, except that its domain is in ASCII (see [EmailSyntax]).
public record EmailAddress(String value) {

    public EmailAddress {
        value =
                EmailSyntax.normalize(value)
                        .orElseThrow(() -> new IllegalArgumentException("not an email address"));
    }

    public static boolean isValid(String text) {
        return EmailSyntax.isValid(text);
    }

    /// Returns the address in lower case, for case-insensitive comparisons.
    public String key() {
        return value.toLowerCase(Locale.ROOT);
    }

    /// See [Mailbox].
    public String mailbox() {
        return Mailbox.of(value);
    }

    @Override
    public String toString() {
        return "(email address)";
    }
}
