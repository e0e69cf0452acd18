package com.winemall.starter.audit;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The result of an [Invariant] or a [Comparison].
///
/// @param detail the first violations, or why the check could not run; empty if it holds
/// @param offenders absent if the check holds or could not run
public record Check(String name, boolean holds, String detail, @Nullable Offenders offenders) {

    static final int OFFENDERS_NAMED_MAX = 1_000;

    private static final int OFFENDERS_SHOWN_MAX = 100;
    private static final Pattern ID =
            Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /// Creates a check that names no violation.
    public Check(String name, boolean holds, String detail) {
        this(name, holds, detail, null);
    }

    /// @param offenders the first violations; each begins with the id of what it is about
    /// @param total number of violations; it holds if there are none
    public static Check of(String name, List<String> offenders, long total) {
        var shown = offenders.stream().limit(OFFENDERS_SHOWN_MAX).toList();
        long more = total - shown.size();
        return new Check(
                name,
                total == 0,
                String.join("; ", shown) + (more == 0 ? "" : "; and " + more + " more"),
                total == 0 ? null : new Offenders(offenders, total));
    }

    /// Returns what a violation is about: the first id that it names, or else its whole text.
    public static String subjectOf(String offender) {
        return firstIdIn(offender).map(UUID::toString).orElse(offender);
    }

    /// Returns the ids that a violation names, in their order.
    public static Stream<UUID> idsIn(String offender) {
        return ID.matcher(offender).results().map(it -> UUID.fromString(it.group()));
    }

    public static Optional<UUID> firstIdIn(String text) {
        return idsIn(text).findFirst();
    }

    /// @param named the first violations
    /// @param total the number of all violations
    public record Offenders(List<String> named, long total) {}
}
