package com.winemall.settings.installation;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// A line of `known-settings.txt`.
///
/// @param name the property name, as in configuration files. `[]` stands for an index of a list,
///   and `*` for a key of a map
/// @param secretOf the only services that may get its value; empty if it is not a secret
public record KnownSetting(String name, List<String> secretOf) {

    private static final String SECRET = "secret of";

    static KnownSetting parse(String line) {
        var parts = line.split(SECRET, 2);
        return new KnownSetting(
                parts[0].strip(),
                parts.length == 1 ? List.of() : List.of(parts[1].strip().split(", ", -1)));
    }

    public boolean isSecret() {
        return !secretOf.isEmpty();
    }

    /// Returns the name of its environment variable, with `0` for an index and `KEY` for a key. A
    /// list of plain values has no index, because one variable takes them all, separated by commas.
    public String variable() {
        return spelled().replaceFirst("\\[]$", "").replace("[]", "_0").replace("*", "KEY");
    }

    /// Matches its environment variable with any index and any key.
    Pattern variables() {
        return Pattern.compile(
                spelled()
                        .replaceFirst("\\[]$", "(_[0-9]+)?")
                        .replace("[]", "_[0-9]+")
                        .replace("*", "[A-Z0-9]+"));
    }

    /// Spring Boot's relaxed binding: dots become underscores, and dashes are removed.
    private String spelled() {
        return name.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT);
    }
}
