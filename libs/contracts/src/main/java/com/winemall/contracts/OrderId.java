package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;

/// Identifies an order and its saga.
public record OrderId(@JsonValue UUID value) implements Id<OrderId> {

    private static final Pattern NUMBER_AHEAD = Pattern.compile("(?=([0-9a-f]{8}))");

    /// Returns the order number shown to customers and staff: the last eight characters of the ID,
    /// as in `7F50 D1A6`.
    public String number() {
        var digits =
                HexFormat.of().withUpperCase().toHexDigits((int) value.getLeastSignificantBits());
        return digits.substring(0, 4) + " " + digits.substring(4);
    }

    /// Returns each [number][#number] that a text may contain, in lower case and without its space.
    /// Separators are ignored and any eight hexadecimal digits in a row count, because a bank
    /// prints the number with a hyphen, or directly after a name: `LEE6D81-0917`.
    public static List<String> numbersIn(String text) {
        var plain = Alphanumerics.of(text).toLowerCase(Locale.ROOT);
        return NUMBER_AHEAD.matcher(plain).results().map(it -> it.group(1)).toList();
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
