package com.winemall.user.member;

import java.util.Locale;
import java.util.regex.Pattern;

/// An e-mail address as the member wrote it. ASCII only, like Amazon SES.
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
            throw new IllegalArgumentException("not an e-mail address");
        }
    }

    public static boolean isValid(String text) {
        return text.length() <= LENGTH_MAX
                && text.indexOf('@') <= LOCAL_PART_LENGTH_MAX
                && SYNTAX.matcher(text).matches();
    }

    /// For comparing addresses, which ignores case.
    public String key() {
        return value.toLowerCase(Locale.ROOT);
    }

    /// Where the mails arrive: many providers deliver `a+x@` to `a@`.
    public String mailbox() {
        return key().replaceFirst("\\+[^@]*", "");
    }

    /// Where the mails probably arrive: Gmail ignores dots, too. Other providers do not, so this is
    /// a reason to look, and none to refuse an account.
    public String probableMailbox() {
        var parts = mailbox().split("@", 2);
        return parts[0].replace(".", "")
                + "@"
                + (parts[1].equals("googlemail.com") ? "gmail.com" : parts[1]);
    }

    @Override
    public String toString() {
        return "(e-mail address)";
    }
}
