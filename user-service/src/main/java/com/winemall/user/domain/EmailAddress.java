package com.winemall.user.domain;

import com.winemall.contracts.Mailbox;
import java.util.Locale;
import java.util.regex.Pattern;

/// An email address as the user wrote it. It must be ASCII, as Amazon SES requires.
public record EmailAddress(String value) {

    private static final int LENGTH_MAX = 254;
    private static final int LOCAL_PART_LENGTH_MAX = 64;
    private static final Pattern SYNTAX =
            Pattern.compile(
                    """
                    [a-z0-9!#$%&'*+/=?^_`{|}~-]+(?:\\.[a-z0-9!#$%&'*+/=?^_`{|}~-]+)*\
                    @(?:[a-z0-9](?:[a-z0-9-]*[a-z0-9])?\\.)+[a-z][a-z0-9-]*[a-z0-9]\
                    """,
                    Pattern.CASE_INSENSITIVE);

    public EmailAddress {
        if (!isValid(value)) {
            throw new IllegalArgumentException("not an email address");
        }
    }

    public static boolean isValid(String text) {
        return text.length() <= LENGTH_MAX
                && text.indexOf('@') <= LOCAL_PART_LENGTH_MAX
                && SYNTAX.matcher(text).matches();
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
