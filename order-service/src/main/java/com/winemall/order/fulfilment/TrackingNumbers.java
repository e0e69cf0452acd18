package com.winemall.order.fulfilment;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Reads tracking numbers as people type them, and as files print them.
final class TrackingNumbers {

    /// A shorter run of characters is a group of one number, as in `6812 3456 7890`.
    private static final int LENGTH_MIN = 9;

    private TrackingNumbers() {}

    /// Splits a cell or a field that has several numbers. Commas, semicolons, slashes, bars and
    /// line breaks separate them, and so do spaces between whole numbers. Any other text is
    /// returned as it is.
    static List<String> split(String text) {
        var parts =
                Stream.of(text.split("[,;/|\\r\\n]"))
                        .map(String::strip)
                        .filter(it -> !it.isEmpty())
                        .flatMap(TrackingNumbers::splitAtSpaces)
                        .toList();
        return areComplete(parts) ? parts : List.of(text.strip());
    }

    private static Stream<String> splitAtSpaces(String text) {
        var words = List.of(text.split("\\s+"));
        return areComplete(words) ? words.stream() : Stream.of(text);
    }

    private static boolean areComplete(List<String> numbers) {
        return !numbers.isEmpty()
                && numbers.stream().allMatch(it -> normalize(it).length() >= LENGTH_MIN);
    }

    /// Returns the form in which numbers are compared: in capitals, without spaces and hyphens.
    static String normalize(String number) {
        return number.replaceAll("[ -]", "").toUpperCase(Locale.ROOT);
    }
}
