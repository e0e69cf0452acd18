package com.winemall.contracts.user;

import java.util.Locale;
import java.util.Set;

/// The inbox that an email address reaches. Limits count mailboxes, because anyone can create more
/// aliases of one mailbox (ADR 113).
public final class Mailbox {

    private static final Set<String> GMAIL = Set.of("gmail.com", "googlemail.com");

    private Mailbox() {}

    /// Returns the address in lower case and without its `+tag`. Dots are removed only for Gmail,
    /// which ignores them; at other providers they distinguish people.
    ///
    /// @param address a valid email address
    public static String of(String address) {
        var parts = address.toLowerCase(Locale.ROOT).split("@", 2);
        var name = parts[0].replaceFirst("\\+.*", "");
        return GMAIL.contains(parts[1])
                ? name.replace(".", "") + "@gmail.com"
                : name + "@" + parts[1];
    }
}
