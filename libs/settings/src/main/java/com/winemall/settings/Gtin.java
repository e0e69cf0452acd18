package com.winemall.settings;

import java.util.Optional;
import org.apache.commons.validator.routines.checkdigit.CheckDigit;
import org.apache.commons.validator.routines.checkdigit.ModulusTenCheckDigit;

/// A Global Trade Item Number with the right check digit: an EAN of 8 or 13 digits, a UPC of 12, or
/// a code of 14 (GS1 General Specifications, section 7.9).
public record Gtin(String digits) {

    /// Matches the digits of each GTIN, whatever its check digit is.
    public static final String PATTERN = "\\d{8}|\\d{12,14}";

    /// From the right, the digits have alternating weights of 1 and 3. The library's routine for
    /// EANs takes only 13 digits.
    private static final CheckDigit CHECK_DIGIT = new ModulusTenCheckDigit(new int[] {1, 3}, true);

    /// @throws IllegalArgumentException if the length or the check digit is wrong
    public Gtin {
        if (!isValid(digits)) {
            throw new IllegalArgumentException(digits + " is not a GTIN");
        }
    }

    /// Returns empty if the length or the check digit is wrong.
    public static Optional<Gtin> of(String digits) {
        return Optional.of(digits).filter(Gtin::isValid).map(Gtin::new);
    }

    public static boolean isValid(String digits) {
        return digits.matches(PATTERN) && CHECK_DIGIT.isValid(digits);
    }
}
