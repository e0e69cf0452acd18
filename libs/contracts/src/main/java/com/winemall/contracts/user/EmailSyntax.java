package com.winemall.contracts.user;

import java.net.IDN;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// The one rule for every email address in the shop. Amazon SES and many SMTP servers accept only
/// ASCII, so an international domain is converted to Punycode, and anything else is rejected.
public final class EmailSyntax {

    public static final int LENGTH_MAX = 254;

    private static final int LOCAL_PART_LENGTH_MAX = 64;

    private static final Pattern SYNTAX =
            Pattern.compile(
                    """
                    [a-z0-9!#$%&'*+/=?^_`{|}~-]+(?:\\.[a-z0-9!#$%&'*+/=?^_`{|}~-]+)*\
                    @(?:[a-z0-9](?:[a-z0-9-]*[a-z0-9])?\\.)+[a-z][a-z0-9-]*[a-z0-9]\
                    """,
                    Pattern.CASE_INSENSITIVE);

    private static final Pattern ASCII = Pattern.compile("\\p{ASCII}*");

    /// The JDK implements IDNA 2003, which replaces or drops these characters, whereas registries
    /// keep them: `straße.de` would become `strasse.de`, which may be a stranger's domain.
    private static final Pattern AMBIGUOUS = Pattern.compile("[ßς\\u200c\\u200d]");

    private EmailSyntax() {}

    /// Returns the address as it is stored and sent, or empty if the text is not a valid address.
    public static Optional<String> normalize(String text) {
        int at = text.indexOf('@');
        if (at > LOCAL_PART_LENGTH_MAX || text.length() > LENGTH_MAX) {
            return Optional.empty();
        }
        return asciiDomain(text.substring(at + 1))
                .map(domain -> text.substring(0, at + 1) + domain)
                .filter(it -> it.length() <= LENGTH_MAX && SYNTAX.matcher(it).matches());
    }

    /// Like [#normalize], but returns an invalid address unchanged.
    public static String normalizeIfValid(String text) {
        return normalize(text).orElse(text);
    }

    /// Returns what all spellings of an address have in common, for comparisons and limits.
    public static String keyOf(String text) {
        return normalizeIfValid(text).toLowerCase(Locale.ROOT);
    }

    public static boolean isValid(String text) {
        return normalize(text).isPresent();
    }

    private static Optional<String> asciiDomain(String domain) {
        if (ASCII.matcher(domain).matches()) {
            return Optional.of(domain);
        }
        try {
            return AMBIGUOUS.matcher(domain).find()
                    ? Optional.empty()
                    : Optional.of(IDN.toASCII(domain));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
