package com.winemall.user.domain;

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

    /// Returns the address without its `+tag`, because many providers deliver `a+x@` to `a@`.
    public String mailbox() {
        return key().replaceFirst("\\+[^@]*", "");
    }

    /// Returns the mailbox without dots in its local part, which Gmail also ignores. Other
    /// providers do not, so a match is only a hint, and no reason to reject an account.
    public String probableMailbox() {
        var parts = mailbox().split("@", 2);
        return parts[0].replace(".", "")
                + "@"
                + (parts[1].equals("googlemail.com") ? "gmail.com" : parts[1]);
    }

    @Override
    public String toString() {
        return "(email address)";
    }
}
